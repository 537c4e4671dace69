# SPDX-License-Identifier: MIT
"""The generator writes every step of the language, and all its designs compile."""
import re
import tempfile
from pathlib import Path

from commands import execute
from generate import FAMILIES
from trials import conclude, expect, option_parser, seeds_of

WORDS = Path(__file__).resolve().parents[3] / "scenarios/src/language/syntax/words.h"

# The steps that no generated design can have. Each has the complaint that a program with that step gets.
IMPOSSIBLE = {"native": "runs your own C code"}

HEADING_OF_STEPS = re.compile(r"( *)(to \w+|[\w.]+(, [\w.]+)*):")


def steps_of_language():
    table = re.search(r"#define STEP_WORDS\(X\)(.*\\\n)+", WORDS.read_text()).group()
    return set(re.findall(r'^ +X\("([^"]+)"', table, re.MULTILINE))


def steps_in(text):
    """The first words of the lines in programs, and in the actions of locks and protocols."""
    words, heading = set(), None
    for line in text.splitlines():
        if heading and line.startswith(heading.group(1) + " "):
            words.update(re.findall(r"(?:^ +|: )([a-z-]+)", line))
        else:
            heading = HEADING_OF_STEPS.fullmatch(line)
    return words


def compile_text(folder, program, text):
    Path(folder, "design.fence").write_text(text)
    return execute(folder, program, "run", "--dry", "design.fence")


def main(folder):
    options = option_parser(__doc__, list(FAMILIES)).parse_args()
    written = set()
    for family in options.family:
        for seed in seeds_of(options, family):
            text = FAMILIES[family].write(seed)
            result = compile_text(folder, options.program, text)
            expect(result.status == 0, f"{family} design {seed} does not compile",
                   *(line for line in result.err.splitlines() if "error:" in line))
            if result.status == 0 and family == "natural":  # these go to every command
                written |= steps_in(text)

    if "natural" in options.family:
        compare_with_language(folder, options, written)


def compare_with_language(folder, options, written):
    steps = steps_of_language()
    expect("acquire" in steps, f"{WORDS} has no table STEP_WORDS")
    for step in sorted(steps - IMPOSSIBLE.keys()):
        expect(step in written, f"no natural design has the step `{step}`: give it a maker in steps.py")
    for step, complaint in IMPOSSIBLE.items():
        result = compile_text(folder, options.program, f"fencepost 2\nnode a\na:\n  {step}\n")
        expect(step in steps and result.status == 2 and complaint in result.err,
               f"the reason to leave out `{step}` is gone: take it out of IMPOSSIBLE")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as work:
        main(work)
    conclude()
