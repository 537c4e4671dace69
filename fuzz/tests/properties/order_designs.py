# SPDX-License-Identifier: MIT
"""Random designs for metamorphic.py. Each kind has a bug in some of its designs that only one order of the nodes shows.

Each function takes a random.Random, and returns the lines of a file behind `fencepost 2`.
"""


def narrow_faults(r, victim):
    """With every fault allowed, a pause or a late message would stand in for any order."""
    return r.choice([
        [f"may crash {victim}", "may not restart"],
        [f"may crash {victim}"],
        [f"may pause {victim} up to {r.choice(['300ms', '5s'])}"],
        ["may duplicate"],
    ]) + ["at most 1 fault"]


def links(r, nodes, peer):
    """Equal delays tie, also if the file states them."""
    return r.choice([[], [], ["net delay 2ms"], [f"net {node} - {peer} delay 5ms" for node in nodes]])


def slow_worker(r):
    """Workers share a block, and one of them may work for longer than the lease."""
    nodes = ["ann", "bob", "cyd"][:r.choice([2, 2, 3])]
    return [r.choice(["case one", "case one", "case one with store-token"]), "lock job central ttl 10s", "store db",
            f"node {' '.join(nodes)}", "may crash", "may not restart", "at most 1 fault",
            f"{', '.join(nodes)}:",
            "  acquire job",
            f'  if me = "{r.choice(nodes)}": work {r.choice([3, 12, 15])}s',
            "  else: work 1s",
            "  write db/out me",
            "  release job"]


def race_without_lock(r):
    """Workers share a block, and one of them begins later. They read and then write."""
    return ["store db total 0", "node ann bob", "ignore rule one-request",
            f"may pause up to {r.choice([100, 500])}ms", "at most 1 pause",
            "ann, bob:",
            f'  if me = "{r.choice(["ann", "bob"])}": wait {r.choice([1, 2])}s',
            "  read db/total as sum",
            f"  work {r.choice([100, 200])}ms",
            "  write db/total sum + 1" + r.choice(["", "", " if unchanged"])]


def tied_writes(r):
    """Two or three programs write at one instant: from the start, after a broadcast, or after a common timeout."""
    nodes = ["ann", "bob", "cyd"][:r.choice([2, 2, 3])]
    cause = r.choice(["start", "broadcast", "timeout"])
    lines = ["store db out 0", f"node boss {' '.join(nodes)}", *links(r, nodes, "db"), "boss:", "  wait 1s"]
    lines += ['  send others "go"'] if cause != "start" else []
    for number, node in enumerate(nodes, 1):
        lines += [f"{node}:"]
        lines += {"start": [f"  wait {r.choice([0, 0, 0, number])}s"],
                  "broadcast": ['  receive "go"'],
                  "timeout": ['  receive "go" within 2s', "  on ok: stop"]}[cause]
        lines += [f"  write db/out {number}"]
    return lines + ["may crash boss", "may not restart", "at most 1 fault",
                    f"at end: expect db/out != {r.randint(1, len(nodes) + 1)}"]


def tied_messages(r):
    """A node expects something of the order in which the messages of one instant come."""
    nodes = ["ann", "bob", "cyd"]
    first, second = r.sample(nodes, 2)
    lines = [f"node {' '.join(nodes)} sink", *links(r, nodes, "sink"), *narrow_faults(r, "sink")]
    for node in nodes:
        lines += [f"{node}:", f"  wait {r.choice([1, 1, 1, 1, 2])}s", f'  send sink "from-{node}"']
    return lines + ["sink:", "  receive as one", "  receive as two",
                    f'  expect not (one.kind = "from-{first}" and two.kind = "from-{second}")']


def tied_watchers(r):
    """A table answers its watchers at one instant."""
    lines = ["table flags", "  row only go 0 last 0", "node ann bob boss", *links(r, ["ann", "bob"], "flags"),
             "start boss at 3s", *narrow_faults(r, "boss"), "boss: update flags/only set go 1"]
    for number, node in enumerate(["ann", "bob"], 1):
        lines += [f"{node}:", "  wait for some flags where go = 1", f"  update flags/only set last {number}"]
    return lines + [f"at end: expect flags/only.last != {r.randint(1, 3)}"]


def tied_steps(r):
    """One node gives up a role in the instant in which the other takes it."""
    return ["node ann bob", "may duplicate", "at most 1 fault",
            "ann:", "  let my.active = 1", "  wait 1s", "  let my.active = 0", '  send bob "over"',
            "bob:", "  let my.active = 0", f"  wait {r.choice([1, 1, 2])}s", "  let my.active = 1", '  receive "over"',
            "always: expect not (ann.my.active = 1 and bob.my.active = 1)"]


def broadcast(r):
    """One receiver fails if exactly some of them got the broadcast."""
    nodes = ["ann", "bob", "cyd"][:r.choice([2, 3])]
    send = r.choice(['send others "go"', 'send team "go"', 'for peer in others: send [peer] "go"'])
    judge, others = nodes[0], nodes[1:]
    missing = r.sample(others, r.randint(1, len(others)))
    lines = [f"node boss {' '.join(nodes)}", *([f"group team = {' '.join(nodes)}"] if "team" in send else []),
             *narrow_faults(r, "boss"), "boss:", f"  {send}"]
    for node in others:
        lines += [f"{node}:", '  receive "go" within 1s',
                  f'  on {"timeout" if node in missing else "ok"}: send {judge} "sign-{node}"']
    return lines + [f"{judge}:", '  receive "go" within 1s', "  on timeout: stop", "  let lacking = 0",
                    *(f'  receive "sign-{node}" within 2s\n  on timeout: let lacking = 1' for node in others),
                    "  expect lacking = 1"]


def random_draws(r):
    """Each node has its own fixed draws, and a third node tells the two apart."""
    return ["node ann bob sink", "may crash sink", "at most 1 fault",
            "ann, bob:", "  wait random 150ms..300ms", '  send sink "bid"',
            "sink:", "  if my.first = none:", '    receive "bid" as bid', "    let my.first = bid.from",
            "    save my.first", "    stop", f'  expect my.first != "{r.choice(["ann", "bob"])}"']


def lock_per_key(r, lock="central"):
    """Each worker takes a lock of its own, so they lose an update, unless they add to different keys."""
    return ["case one with store-token", f"lock account {lock}{' ttl 10s' if lock == 'central' else ''}",
            "store db total 0 ann 0 bob 0", "node ann bob", "may duplicate", "at most 1 fault",
            "ann, bob:",
            "  let slot = " + r.choice(['"total"', '"total"', "me"]),
            "  acquire account/[me]",
            "  read db/[slot] as sum",
            "  work 1s",
            "  write db/[slot] sum + 1 for account/[me]",
            "  release account/[me]"]


def plain_lock(r, lock):
    return [f"lock account {lock}", "store db total 0", "node ann bob", "may crash ann", "may not restart",
            "at most 1 fault", "ann, bob:", "  let slot = 1", "  acquire account", "  read db/total as sum",
            *r.choice([["  write db/total sum + slot", "  release account"],
                       ["  release account", "  work 1m", "  write db/total sum + slot"]])]


def job_queue(r, queue):
    return [f"queue orders {queue}", '  job "first"', "store db total 0", "node ann bob", "may duplicate db -> ann",
            "at most 1 fault", "ann, bob:", f"  let slot = {r.choice([1, 2])}", "  claim orders within 1m as sum",
            "  write db/total slot", "  complete sum", "at end: expect db/total = 1"]


def replicated_server(r, server):
    return [f"server db {server}", "table books at db", "  row total amount 0", "node ann bob", "until 30s",
            "may duplicate ann -> db", "at most 1 fault", "ann, bob:", f"  let slot = {r.choice([1, 2])}",
            "  update books/total set amount slot", "at end: expect books/total.amount = 1"]


# By the cause of the wrong verdicts that each kind of design can show.
KINDS = {
    "first worker": [slow_worker, race_without_lock],
    "tie": [tied_writes, tied_messages, tied_watchers, tied_steps, random_draws],
    "broadcast": [broadcast],
    "name": [lock_per_key],
}
WITH_PROTOCOL = [lock_per_key, plain_lock, job_queue, replicated_server]
