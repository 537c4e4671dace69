# SPDX-License-Identifier: MIT
"""No unrelated edit masks harm: an unsafe design never becomes a plain SAFE for `check`.

The edits add an unread queue or a slow unrelated worker, end the run before a step's first execution, or allow only the
kind of fault that broke the design. They are applied to generated designs, in which that step comes late.
"""
import random
import re

from common import COUNT, SEED, ask, conclude, expect, seen


def half_transfer(rng, wait, between="", victim="w"):
    amount = rng.randint(1, 50)
    return f"""table accounts at db
  row a balance 100
  row b balance 100
node w
w:
  QUEUE
  wait {wait}s
  update accounts/a set balance balance - {amount}
{between}  update accounts/b set balance balance + {amount}
ignore rule one-request
may crash {victim}
may duplicate db -> w
"""


def transfer_with_audit(rng, wait):
    """The server of the audit log stays down, and the worker gives up."""
    return "store audit\nmay not restart\n" + half_transfer(rng, wait, "  write audit/last 1\n", "audit")


def repeated_mail(rng, wait):
    return f"""table orders at db
  row 1 sent 0
node w restart after {rng.randint(1, 3)}s
w:
  QUEUE
  wait {wait}s
  read orders/1 where sent = 0
  on refused: stop
  effect "mail" key "1"
  update orders/1 set sent 1
may crash w
may drop
"""


def due_refund(rng, wait):
    return f"""table orders at db
  row 1 state "open" due 12h{wait}m
node w
until {wait + 5}m
w:
  QUEUE
  repeat every {rng.randint(20, 60)}s:
    read first orders where state = "open" and due < now as order
    on failure: continue
    effect "refund" key order
    update order set state "closed"
may crash w
may duplicate db -> w
"""


def two_holders(rng, wait, work):
    ttl = rng.randint(8, 30)
    return f"""lock l central ttl {ttl}s
store db n 0
node w v
w, v:
  QUEUE
  wait {wait}s
  acquire l within 1s
  on timeout: stop
  read db/n as n
  work {work(ttl)}s
  write db/n n + 1
  release l
ignore rule no-skipped-work
ignore rule one-request
may pause w v
may duplicate l -> w
"""


def paused_holder(rng, wait):
    return two_holders(rng, wait, lambda ttl: 1).replace("within 1s", "within 1m")


def work_outlasts_lease(rng, wait):
    return two_holders(rng, wait, lambda ttl: ttl + rng.randint(2, 10))


def check(text):
    """The first line of the answer, and the first design."""
    answer = ask("check", "fencepost 2\n" + text.replace("  QUEUE\n", ""), "--no-fix", "--work", "5%", "-j", "1")[0]
    return answer.get("answer", answer.get("problem")), answer.get("designs", [{}])[0]


def narrowed(text, design):
    """Only the `may` line of the single fault that broke the design remains. If it needs no fault, the mildest does."""
    cell = next(c for c in design["cells"] if c["result"] in ("harm", "half-done"))
    kinds = re.findall(r": (\w+)", "\n".join(cell["faults"])) or ["duplicate"]
    return re.sub(rf"^may (?!{kinds[0]}|not).*\n", "", text, flags=re.M)


def edits(rng, text, design, wait):
    queue = "queue unread lease 30s\n"
    yield "an unread queue", queue + text.replace("QUEUE", 'enqueue unread "note"')
    yield "an unread queue of another worker", text + queue + 'node zz\nzz: enqueue unread "note"\n'
    end = "" if "\nuntil " in text else f"until {wait + 200}s\n"
    slow = f'node zz\nzz:\n  repeat 10:\n    wait {rng.randint(1, 5)}m\n    effect "zz"\n'
    yield "a slow unrelated worker", text + end + slow
    yield "an early end", re.sub(r"^until .*\n", "", text, flags=re.M) + f"until {rng.randint(1, wait - 1)}s\n"
    yield "fewer may lines", narrowed(text, design)


rng = random.Random(SEED)
kinds = [half_transfer, transfer_with_audit, repeated_mail, due_refund, paused_holder, work_outlasts_lease]
for i in range(COUNT):
    kind, wait = kinds[i % len(kinds)], rng.choice([5, 20, 50])
    text = kind(rng, wait)
    answer, design = check(text)
    if not expect(design.get("result") in ("harm", "half-done"), f"{kind.__name__} is unsafe: {answer}", text):
        continue
    for edit, edited in edits(rng, text, design, wait):
        answer = check(edited)[0]
        seen[edit] += 1
        expect(answer.startswith(("NOT SAFE", "UNDECIDED")),
               f"{kind.__name__} with {edit}: {answer}", edited)

loop = "store db\nnode w\nuntil 25s\nw:\n  repeat every 10s: write db/x 1\nat end: expect db/x = 1\nmay pause w\n"
expect(check(loop)[0].startswith("SAFE: "), "further rounds of a tested loop need no caveat", loop)
conclude("an unread queue", "a slow unrelated worker", "an early end", "fewer may lines")
