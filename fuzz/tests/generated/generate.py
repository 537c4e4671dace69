# SPDX-License-Identifier: MIT
"""Prints a generated design, as the tests of this folder get it.

    python3 fuzz/tests/generated/generate.py build/fencepost natural 46 >design.fence
"""
import argparse
import re
import tempfile
from pathlib import Path
from typing import Callable, NamedTuple

import faults
import late_harm
import small_jobs
import unlike_nodes
from commands import execute, illness, program_path
from random_designs import NATURAL, SMALL, random_design

FILE = "design.fence"


class Family(NamedTuple):
    write: Callable  # from a seed to the text of a design
    usual_count: int
    has_planted_harm: bool = False


FAMILIES = {
    "natural": Family(lambda seed: random_design(seed, NATURAL), 25),
    "small": Family(lambda seed: random_design(seed, SMALL), 40),
    "unlike-nodes": Family(unlike_nodes.design, unlike_nodes.PATTERNS, has_planted_harm=True),
    "late-harm": Family(late_harm.design, late_harm.PATTERNS, has_planted_harm=True),
    "probe": Family(faults.probe, faults.FORMS, has_planted_harm=True),
    "cut-short": Family(faults.cut_short, len(faults.CUT_SHORT), has_planted_harm=True),
    "faulty": Family(faults.faulty, 40),
    "small-jobs": Family(small_jobs.design, len(small_jobs.PATTERNS)),
}


def without_false_claims(text, case):
    """Takes out the requirements and rules that fail in `case`, the run without faults, as the design's author would.
    Otherwise most searches would end at their first run."""
    false_lines = {miss["line"] for miss in case["failed_expectations"]}
    text = "".join(line for n, line in enumerate(text.splitlines(True), 1) if n not in false_lines)
    for rule in sorted({violation["invariant"] for violation in case["violations"]}):
        if rule == "at-end":
            text = re.sub(r"(?m)^at end: .*\n", "", text)
        elif f"\nrule {rule} " in text:
            text = re.sub(rf"(?m)^rule {rule} .*\n.*\n", "", text)
        else:
            text += f"ignore rule {rule}\n"
    return text


def write_design(folder, program, family, seed):
    file = Path(folder, FILE)
    file.write_text(FAMILIES[family].write(seed))
    if FAMILIES[family].has_planted_harm:
        return file
    result = execute(folder, program, "run", FILE, "--json")
    if not illness(result):  # else the design stays as it is, so that a test meets the same trouble
        file.write_text(without_false_claims(file.read_text(), result.json()["cases"][0]))
    return file


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=program_path)
    parser.add_argument("family", choices=FAMILIES)
    parser.add_argument("seed", type=int)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        print(write_design(folder, options.program, options.family, options.seed).read_text(), end="")


if __name__ == "__main__":
    main()
