# SPDX-License-Identifier: MIT
"""Designs without requirements, whose workers go through three rows. Each round is atomic, so few faults do harm.

Some designs end as without faults, whatever happens. Others keep a number in memory, stop between two rounds, or have a
handler that writes. A design is one row of each table below.
"""
from itertools import product
from typing import NamedTuple

from design import indent

UNTIL = 120  # seconds


class Work(NamedTuple):
    steps: list  # of one round. Its last step is refused when no row is left
    first: list = []  # before the loop
    after: list = []  # a round that has succeeded


WORKS = [
    Work(["update first orders set number 1 where number = 0"]),
    Work(["update all orders set number 1 where number = 0"]),
    Work(["update first orders set number n where number = 0"], ["let n = 1"], ["let n = n + 1"]),
    Work(["transaction db:", "  update totals/day set sum sum + 1 as t",
          "  update first orders set number t.sum where number = 0"]),
    Work(["transaction db:", "  update first orders set number 1 where number = 0",
          "  update totals/day set sum total + 10"], ["let total = 0"], ["let total = total + 10"]),
    Work(["transaction db:", "  update first orders set number 1 where number = 0",
          "  update totals/day set sum sum + 10"]),
]


class Loop(NamedTuple):
    head: str
    node_clause: str = ""


LOOPS = [Loop("repeat 3:"), Loop("repeat every 5s:", " restart after 1s")]
WORKERS = [["w1"], ["w1", "w2"]]
# What a worker does before its loop, and its handler.
STARTS = [
    [],
    ["work 1s", "on exception:", '  update totals/day set state "failed"', "  stop",
     'update totals/day set state "open"'],
    ['update totals/day set state "open"'],
]

PATTERNS = list(product(STARTS, WORKERS, LOOPS, WORKS))
STRIDE = 25  # has no factor in common with the number of patterns, so that a few seeds vary every table


def design(seed):
    start, workers, loop, work = PATTERNS[seed * STRIDE % len(PATTERNS)]
    one_round = [*work.steps, "on refused: continue", *work.after]
    program = [*start, *work.first, loop.head, *indent(one_round)]
    has_totals = any("totals" in step for step in program)
    lines = ["fencepost 2", "table orders at db", *(f"  row {key} number 0" for key in (1, 2, 3)),
             *(["table totals at db", '  row day sum 0 state "closed"'] if has_totals else []),
             f"node {' '.join(workers)}{loop.node_clause}", f"until {UNTIL}s",
             f"{', '.join(workers)}:", *indent(program),
             f"may crash {' '.join(workers)}"]
    if any("exception" in line for line in start):
        lines.append("may throw")
    return "\n".join(lines) + "\n"
