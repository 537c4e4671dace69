# SPDX-License-Identifier: MIT
"""What the tests of this folder share: their options, the loop over the designs, and the count of the results."""
import argparse
import multiprocessing
import shlex
import sys
import tempfile
from collections import Counter
from functools import partial
from pathlib import Path

from commands import Trouble, program_path
from generate import FAMILIES, FILE, write_design

totals = Counter()


def option_parser(description, families):
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=program_path, help="such as build/fencepost")
    parser.add_argument("--first", type=int, default=1, help="the first seed (default 1)")
    parser.add_argument("--count", type=int, help="designs of each family (default: its number in generate.py)")
    parser.add_argument("--jobs", type=int, default=1, help="designs that are tested at the same time (default 1)")
    parser.add_argument("--family", choices=FAMILIES, nargs="+", default=families,
                        help=f"(default: {' '.join(families)})")
    return parser


def seeds_of(options, family):
    return range(options.first, options.first + (options.count or FAMILIES[family].usual_count))


def expect(holds, what, *details):
    totals["passed" if holds else "failed"] += 1
    if not holds:
        print(f"FAIL  {what}", *(f"      {line}" for line in details), sep="\n", flush=True)


def try_design(test, options, family, seed):
    """What the test has seen, and the lines of its failure if it failed."""
    seen = Counter()
    with tempfile.TemporaryDirectory() as folder:
        write_design(folder, options.program, family, seed)
        try:
            test(folder, options, family, seen)
        except Trouble as trouble:
            generator = Path(__file__).resolve().with_name("generate.py")
            generate = shlex.join(["python3", "-B", str(generator), str(options.program), family, str(seed)])
            return seen, [f"{family} design {seed}: {trouble.what}", f"{generate} >{FILE}", *trouble.commands]
    return seen, []


def try_family(test, options, family):
    """Calls `test` for each design. It raises Trouble, or counts what it has seen. Returns the sum of these counts."""
    seen = Counter()
    seeds = seeds_of(options, family)
    with multiprocessing.Pool(options.jobs) as pool:
        for seen_here, failure in pool.imap(partial(try_design, test, options, family), seeds):
            seen += seen_here
            expect(not failure, *(failure or [""]))
    print(f"{len(seeds)} {family} designs;", ", ".join(f"{what}: {n}" for what, n in sorted(seen.items())))
    return seen


def conclude():
    print(f"{totals['passed']} passed, {totals['failed']} failed")
    sys.exit(1 if totals["failed"] else 0)
