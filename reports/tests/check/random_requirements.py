# SPDX-License-Identifier: MIT
"""random_requirements.py FENCEPOST FIRST_SEED DESIGNS: where `run` breaks a stated requirement with one fault, `check`
reports that requirement as broken. Prints what is wrong.

Both workers run the same program, so one always survives that could do the work, and no excuse applies.
"""
import random
from pathlib import Path

import cells
from random_designs import FAULTS, design, fault, try_seeds

# What a design must have, and the requirement.
REQUIREMENTS = [
    ("db/n", "at end: expect db/n <= 20"),
    ("db/n", "always: expect db/n <= 30"),
    ("accounts", "always: expect accounts/ann.balance <= 20"),
    ("accounts", "at end: expect accounts/ann.balance >= 10"),
    ("db/state", "at end: expect db/state = 1"),
    ('"charge"', 'always: expect effect "charge" at most once'),
    ('"charge"', 'at end: expect db/paid = 1 or effect "charge" 0 times'),
    ('"mail"', 'at end: expect effect "mail" at least once'),
    ("seats", "at end: expect count seats <= 1"),
    ('"mail"', 'always: expect effect "mail" at most once'),
    ('"charge"', 'at end: expect db/paid = 0 or effect "charge" at least once'),
]


def try_design(seed: int, counts: dict[str, int]) -> None:
    rng = random.Random(seed)
    body, servers = design(rng)
    lines = [line for needed, line in REQUIREMENTS if needed in body]
    body += "".join(f'rule r{i} "it holds"\n  {line}\n' for i, line in enumerate(lines))
    faults = [fault(rng, servers)[1] for _ in range(FAULTS)]
    table, runs = Path(f"stated-{seed}.fence"), Path(f"stated-runs-{seed}.fence")
    table.write_text(f"fencepost 2\n{body}")
    runs.write_text("fencepost 2\n" + "".join(f"case c{i}\n" for i in range(FAULTS)) + body +
                    "".join(f"[c{i}] {line}\n" for i, line in enumerate(faults)))
    answer = cells.output("check", str(table), "-j", "1")["designs"][0]
    states = {r["rule"]: r["state"] for r in answer["requirements"] if r["source"] == "stated"}
    counts["held"] += list(states.values()).count("holds")
    for line, run in zip(faults, cells.output("run", str(runs))["cases"], strict=True):
        for rule in states.keys() & {violation["invariant"] for violation in run["violations"]}:
            counts["broken"] += 1
            if states[rule] != "broken":
                print(f"seed {seed}: {rule} is '{states[rule]}', but `{line}` breaks it")


if __name__ == "__main__":
    try_seeds(try_design, "held", "broken")
