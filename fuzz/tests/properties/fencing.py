# SPDX-License-Identifier: MIT
"""no-stale-write reports an earlier holder that overwrites a later one, and nothing else.

In each generated design, a gets the lock or job first, and b gets it later. Each writes its name into one key.
A long pause holds the write of a back until b has written. So the construction alone says whether a write is stale.
It is not if it says `for none`, or if it comes from a thread that hears nothing from the holder and names no lock.
An `at end` line confirms that the run went as constructed.
"""
import random
from collections import namedtuple

from common import COUNT, SEED, ask, conclude, expect, seen

# `name` follows `for`, and `token` is the growing token. Either is None if there is no such thing.
Guard = namedtuple("Guard", "declare take release name token")


def lock(kind, has_token):
    return Guard(f"lock l {kind}", ["acquire l as g"], ["release l"], "l", "g.token" if has_token else None)


def job(kind, has_token):
    return Guard(f'queue q {kind}\n  job "j"', ["claim q as g"], ["complete g"], None, "g.token" if has_token else None)


GUARDS = [
    lock("central ttl 10s", True),
    lock("central ttl 10s token none", False),
    lock("quorum voters 3 ttl 10s", True),
    lock("redis-nx ttl 10s retry 5s", False),
    lock("redis-nx ttl 10s retry 5s\n  fencing counter", True),
    lock("redlock servers r1..r3 ttl 10s", False),
    lock("etcd ttl 10s retry 5s", True),
    lock("zookeeper ttl 10s retry 5s", True),
    job("lease 10s", True),
    job("sqs visibility 10s retry 5s", False),
    job("skip-locked lease 10s retry 5s", False),
    Guard("table locks\n  as lock owner who until ends\n  row l who none ends 0s",
          ["update locks/l set who me ends now + 10s where who = none or ends < now"],
          ["update locks/l set who none where who = me"], None, None),
    Guard("", ["lead until boottime + 10s"], ["resign"], None, None),
    Guard("", ["let t = 1", 'if me = "b": let t = 2', "lead term t"], ["resign"], None, "t"),
]
TABLE = "table data at db\n  row x v none"
UPDATE = "update data/x set v me"
STORES = {
    "store": ("store data", ["write data/x me"]),
    "fenced store": ("store data", ["write data/x me"]),
    "replicated store": ("server db replicas 2\nstore data at db", ["write data/x me"]),
    "table": (TABLE, [UPDATE]),
    "replicated table": ("server db replicas 2\n" + TABLE, [UPDATE]),
    "transaction": (TABLE, ["transaction db:", "  " + UPDATE]),
    "script": (TABLE, ["script db:", "  " + UPDATE]),
}


def design(rng):
    """Its text, the key, and what a late write is: "fenced", "stale", or "outside" the lock."""
    guard, store = rng.choice(GUARDS), rng.choice([*STORES, *["fenced store"] * 5])
    second = rng.choice(["none", "none", "inner", "outer", "released", "two inner"])
    by_thread = rng.random() < 0.3
    declare, write = STORES[store]
    is_linked = not by_thread or rng.random() < 0.6
    tokens = ["", "", " for none"] + [f" for {guard.name}"] * bool(guard.name)
    if store.endswith("store"):
        tokens += [" token 1"]
        tokens += [f" token {guard.token}"] * bool(guard.token and not by_thread)
    token = rng.choice(tokens)
    if token == "":  # it carries the token that its thread got last. All threads of a leader have its term
        sends_token = guard.token == "t" if by_thread else "inner" not in second
    else:
        sends_token = token not in (" token 1", " for none")
    work = ["wait 1s", *write[:-1], write[-1] + token]
    body = [*['send [me] "go"'] * is_linked, 'receive "done"'] if by_thread else work
    body = {"inner": ["acquire m/[me]", *body, "release m/[me]"],
            "two inner": ["acquire m/[me]", "acquire n/[me]", *body],
            "released": ["acquire m/[me]", "release m/[me]", *body]}.get(second, body)
    release = guard.release
    if "inner" in second and not by_thread and token == "" and guard.name and rng.random() < 0.5:
        first = body.index("wait 1s")  # a releases too early, so its write is late even without an expiry
        body = [*body[:first], f'if me = "a": {release[0]}', *body[first:]]
        release = [f'if me = "b": {release[0]}']
    main = ['if me = "b": wait 30s', *["acquire m/[me]"] * (second == "outer"), *guard.take, *body, *release]
    lines = ["fencepost 2", "case today" + " with store-token" * (store == "fenced store"), guard.declare, declare,
             "node a b", "until 2m", "a, b:", *("  " + step for step in main)]
    if by_thread:
        start = 'receive "go"' if is_linked else 'if me = "b": wait 40s'
        lines += ["a.job, b.job:", *("  " + step for step in [start, *work, 'send [me] "done"'])]
    lines += [f"lock {name} central ttl 1h" for name in "mn" if f"acquire {name}/[me]" in main]
    is_fenced = store == "fenced store" and sends_token and guard.token is not None
    is_outside = token == " for none" or not (is_linked or token == " for l" or guard.release == ["resign"])
    kind = "fenced" if is_fenced else "outside" if is_outside else "stale"
    return "\n".join(lines) + "\n", "data/x" if store.endswith("store") else "data/x.v", kind


def reports_stale_write(text):
    answer = ask("run", text)[0]
    if not expect("cases" in answer and not answer["cases"][0]["failed_expectations"], "it runs as constructed",
                  f"{text}{answer}"):
        return None
    return any(v["invariant"] == "no-stale-write" for v in answer["cases"][0]["violations"])


for seed in range(SEED, SEED + COUNT):
    text, key, kind = design(random.Random(seed))
    is_fenced = kind == "fenced"
    in_time = f"{text}at 500ms: pause a for 1s\n[today] at end: expect {key} != none\n"
    expect(not reports_stale_write(in_time), f"seed {seed}: no lease expires, so no write is stale", in_time)
    late = (f'{text}at 500ms: pause a for 1m\n[today] at 1m: expect {key} = "b"\n'
            f'[today] at end: expect {key} = "{"b" if is_fenced else "a"}"\n')
    seen[kind] += 1
    expect(reports_stale_write(late) is (kind == "stale"), f"seed {seed}: the late write is {kind}", late)
    if is_fenced:
        racing = text.replace("wait 30s", "wait 5s") + "may pause a b\nmay delay\n"
        answer = ask("fuzz", racing, "--find", "no-stale-write", "-n", "500", "-j", "1", "--seed", str(seed))[0]
        # No design handles a timeout, so some leave their work undone, or a leader that never resigns. The search shows
        # such harm only after it has used its whole budget for the rule that --find names.
        has_other_harm = answer.get("finding", {}).get("invariant") in ("right-result", "only-holder-works")
        expect(answer.get("end") == "nothing found" or has_other_harm,
               f"seed {seed}: no pause or delay gets past the token",
               answer.get("finding", {}).get("scenario", answer))
conclude("fenced", "outside", "stale")
