# SPDX-License-Identifier: MIT
"""random_designs.py FENCEPOST FIRST_SEED DESIGNS: holds the table of `check` against plain runs. Prints what is wrong.

Each seed gives a design. `run` plays it with random single faults, and notes wrong results and half-done work.
No cell may be better than such a run, and each cell with a finding must replay.
"""
import json
import random
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import cells

FAULTS = 60
RESULTS = ("right", "half-done", "wrong")  # by their rank
RANK = {"safe": 0, "no-harm-found": 0, "two-holders": 0, "half-done": 1, "undecided": 2, "harm": 2, "skipped": 2}
WORK = [
    ["read db/n as n", "work 1s", "write db/n n + 10"],
    ["read db/n as n", "work 1s", "write db/n n + 10 if unchanged"],
    ["update accounts/ann set balance balance + 10"],
    ["repeat 2:", "  update accounts/ann set balance balance + 10", "  on ok: break", "  on timeout: go on"],
    ["repeat 2:", "  write db/state 1", "  on ok: break", "  on timeout: go on"],
    ["read db/paid as paid", "if paid = 0:", '  effect "charge"', "  write db/paid 1"],
    ["read db/paid as paid", "if paid = 0:", '  effect "charge" key "k"', "  write db/paid 1"],
    ["read db/paid as paid", "if paid = 0:", "  write db/paid 1 if unchanged", '  effect "mail" key "k"'],
    ["if no seats:", "  work 1s", "  insert seats/[me] seat 12"],
    ["insert seats/12 seat 12", "on refused: go on"],
    ["write db/state 1"],
]
GUARDS: list[tuple[str, list[str], list[str]]] = [
    ("", [], []),
    ("lock l central ttl 6s", ["acquire l"], ["release l"]),
    ("lock l central ttl 6s", ["acquire l", "fence db"], ["release l"]),
    ("lock l central ttl 6s", ["acquire l try", "on refused: stop"], ["release l"]),
    ('queue l lease 6s\n  job "j"', ["claim l within 15s as job"], ["complete job"]),
]


def design(rng: random.Random) -> tuple[str, list[str]]:
    """The lines after the cases, and the servers that they use."""
    guard, before, after = rng.choice(GUARDS)
    steps = before + [step for work in rng.sample(WORK, rng.choice([1, 1, 2])) for step in work] + after
    text = "\n".join(steps)
    declared = {"db": "store db n 0 paid 0 state 0", "accounts": "table accounts\n  row ann balance 0",
                "seats": "table seats"}
    servers = [name for name in declared if name in text]
    lines = [guard, *(declared[name] for name in servers), "node a b", "a, b:", *("  " + step for step in steps)]
    return "\n".join(lines) + "\n", servers + ["l"] * bool(guard)


def fault(rng: random.Random, servers: list[str]) -> tuple[str, str]:
    """Its row, and its line."""
    worker, server = rng.choice("ab"), rng.choice(servers)
    link = rng.choice([f"{worker} -> {server}", f"{server} -> {worker}"]) + f" #{rng.randint(1, 3)}"
    when = f"at {rng.choice([0, 0, 1000]) * 1000 + rng.randint(0, 12000)}us"
    length = f"{rng.randint(1, 15000)}ms"
    return rng.choice([
        ("worker-pauses", f"{when}: pause {worker} for {length}"),
        ("worker-crashes", f"{when}: crash {worker} for {length}"),
        ("worker-crashes", f"{when}: crash {worker}"),
        ("message-late", f"at 0s: delay {link} by {length}"),
        ("message-lost", f"at 0s: drop {link}"),
        ("message-twice", f"at 0s: duplicate {link} after {length}"),
        ("link-cut", f"{when}: cut {worker} - {server} for {length}"),
        ("server-hangs", f"{when}: pause {server} for {length}"),
        ("server-restarts", f"{when}: crash {server} for {length}"),
    ])


def rank_of_run(run: Any) -> int:
    return 2 if cells.is_wrong(run) else 1 if cells.has_note(run, "half done") else 0


def try_design(seed: int, counts: dict[str, int]) -> None:
    rng = random.Random(seed)
    body, servers = design(rng)
    gates = " with effect-key" * (" key " in body) + (" with store-token" if "fence" in body else "")
    gates = gates.replace("effect-key with", "effect-key")
    faults = [fault(rng, servers) for _ in range(FAULTS)]
    table, runs = Path(f"design-{seed}.fence"), Path(f"runs-{seed}.fence")
    table.write_text(f"fencepost 2\ncase today{gates}\n{body}")
    runs.write_text("fencepost 2\n" + "".join(f"case c{i}{gates}\n" for i in range(FAULTS)) + body +
                    "".join(f"[c{i}] {line}\n" for i, (_, line) in enumerate(faults)))
    found = cells.output("check", str(table), "-j", "1")["designs"][0]["cells"]
    by_row = {cell["row"]: cell["result"] for cell in found}
    wrong = [problem for cell in found if cells.has_finding(cell)
             for problem in cells.problems(str(table), "today", cell)]
    for (row, line), run in zip(faults, cells.output("run", str(runs))["cases"], strict=True):
        counts[RESULTS[rank_of_run(run)]] += 1
        counts["in-safe-cells"] += by_row[row] == "safe"
        if rank_of_run(run) > RANK[by_row[row]]:
            wrong.append(f"{row} is {by_row[row]}, but `{line}` gives {json.dumps(run['notes'])}")
    for problem in wrong:
        print(f"seed {seed}: {problem}")


def try_seeds(try_seed: Callable[[int, dict[str, int]], None], *counted: str) -> None:
    """Tries the seeds of the command line, and prints what they have counted to standard error."""
    counts = dict.fromkeys(counted, 0)
    first = int(sys.argv[2])
    for seed in range(first, first + int(sys.argv[3])):
        try_seed(seed, counts)
    print(*(f"{name} {count}" for name, count in counts.items()), file=sys.stderr)


if __name__ == "__main__":
    try_seeds(try_design, *RESULTS, "in-safe-cells")
