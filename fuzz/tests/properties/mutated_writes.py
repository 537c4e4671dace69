# SPDX-License-Identifier: MIT
"""If a fault doubles or drops one write of a SAFE design, and the final data changes, `check` no longer passes it.

This needs no labels. Each design has a few kinds of data, and each write stands in `repeat N`, with N = 1. A mutant
sets one N to 0 or 2 after an exception. Expectations read the data of its run, so the judge has no say in what changed.
"""
import random
import re
from collections import namedtuple

from common import COUNT, SEED, ask, conclude, execute, expect, seen

# `before` prepares the write, `after` reads it back, and `shown` has expressions that show the data.
Kind = namedtuple("Kind", "name declared before write after shown")


def kinds(rng):
    amount, hours = rng.randint(2, 90), rng.randint(1, 5)
    beside = rng.choice(["", ' kind "plain"'])  # a compared column must not vouch for the others
    return [
        Kind("key", "store a", [], [f"write a/x {amount}"], [], ["a/x"]),
        Kind("counter", 'table b at db\n  row x n 0 kind "plain"', [], [f"update b/x set n n + {amount}{beside}"], [],
             ["b/x.n"]),
        Kind("new row", "table c at db", [], [f"insert c/[next] n {amount}"], [], ["(count c) + 0"]),
        Kind("side effect", "", [], ['effect "mail"'], [], []),
        Kind("time", 'table d at db\n  row x ends 0s kind "plain"', [],
             [f"update d/x set ends now + {hours}h{beside}"], ["read d/x as d1", "if d1.ends = none: stop"],
             ["d/x.ends"]),
        Kind("sum of times", 'table e at db\n  row x paid 0s kind "plain"', [],
             ["read e/x as e1", f"update e/x set paid max(e1.paid, now) + {hours}h{beside}"], [], ["e/x.paid"]),
        Kind("generated value", 'table f at db\n  row x id none kind "plain"', [],
             [f"update f/x set id {rng.choice(['next', 'unique'])}{beside}"],
             ["read f/x as f1", "if f1.id = 0: stop"], ["f/x.id"]),
        Kind("link between rows", 'table h at db\n  row x id none kind "plain"\n  row y id none kind "plain"',
             ["update h/x set id unique", "update h/y set id unique"],
             ["read h/x as h1", f"update h/y set id h1.id{beside}"], [], ["h/x.id - h/y.id"]),
        Kind("row that expires", "table i at redis\n  expire at ends", [],
             [f"insert i/x n {amount} ends now + {hours}h", "on refused: go on"],
             ["read i/x as i1", "on refused: go on", "if i1.n = 0: stop"], ["i/x.n"]),
        Kind("delete of a row that expires", "table j at redis\n  expire at ends",
             [f"insert j/x ends now + {hours}h", "read j/x"], ["delete j/x", "on refused: go on"], [], ["j/x.ends"]),
        Kind("counter that expires", f"table k at redis\n  expire at ends\n  row x n 0 ends {12 + hours}h", [],
             ["update k/x set n n + 1"], [], ["k/x.n"]),
        Kind("saved variable", "", ["let my.total = 0"], [f"let my.total = my.total + {amount}", "save my.total"], [],
             ["w.my.total"]),
        Kind("counter beside a deadline", "table l at db\n  row x who none n 0 quiet 0s", [],
             ["update l/x set who me n n + 1 quiet now where quiet <= now"], [], ["l/x.n"]),
    ]


def design(parts, mutated=None, times=1):
    lines = ["fencepost 2", "store other", *(part.declared for part in parts), "node w", "w:"]
    steps = [f"let n{i} = 1" for i in range(len(parts))]
    steps += ["work 1s", "on exception: go on" if mutated is None else f"on exception: let n{mutated} = {times}"]
    for i, part in enumerate(parts):
        steps += [*part.before, f"repeat n{i}:", *(f"  {step}" for step in part.write), *part.after]
    steps.append("write other/done 1")
    return "\n".join([*lines, *(f"  {step}" for step in steps), "may throw", "ignore rule one-request", ""])


def final_data(parts, text, fault):
    """The values in a run. Times are cut to whole hours, and a value of `unique` shows only that there is one."""
    text += "".join(f"at 5m: expect {shown} = none\n" for part in parts for shown in part.shown)
    if any(part.name == "side effect" for part in parts):
        text += 'at 5m: expect effect "mail" 0 times\n'
    answer = ask("run", text + fault)[0]
    expect("problem" not in answer, "the design runs", f"{answer.get('problem')}\n{text}")
    found = [miss["found"] for case in answer.get("cases", []) for miss in case["failed_expectations"]]
    return [re.sub(r"\d{10}", "some value", re.sub(r"(?<=\dh)[\d.]+m?s", "", line)) for line in found]


def status(text):
    return execute("check", text, "-j", "1").returncode


def try_mutants(parts, i):
    unchanged = final_data(parts, design(parts), "")
    for what, times in ("dropped", 0), ("doubled", 2):
        mutant = design(parts, i, times)
        changed = final_data(parts, mutant, "at 0s: throw w\n")
        if parts[i].name == "generated value" and times == 2:  # the next number is as good as this one
            continue
        if changed != unchanged:
            seen[what] += 1
            got = status(mutant)
            expect(got in (1, 4), f"a {what} write of the kind '{parts[i].name}' gives status {got}",
                   f"{mutant}\nwithout the fault: {unchanged}\nwith it: {changed}")


for seed in range(SEED, SEED + COUNT):
    rng = random.Random(seed)
    every_kind = kinds(rng)
    safe = []
    for kind in every_kind:
        got = status(design([kind]))
        expect(got in (0, 4), f"the kind '{kind.name}' has no harm by itself, but gives status {got}", design([kind]))
        seen["asked about at once" if got == 4 else "safe"] += 1
        if got == 0:
            safe.append(kind)
    for kind in safe:
        parts = [kind, *rng.sample([other for other in safe if other != kind], rng.randint(0, 2))]
        rng.shuffle(parts)
        if expect(status(design(parts)) == 0, "safe parts make a safe design", design(parts)):
            try_mutants(parts, parts.index(kind))
conclude("safe", "dropped", "doubled")
