# SPDX-License-Identifier: MIT
"""The generator writes every form of fault, and the probe notices each scripted one."""
import re
import tempfile
from pathlib import Path

from commands import execute
from every_step import WORDS, compile_text
from faults import FORMS, PROBE, SCRIPTED, TIMED, form_of, probe
from trials import conclude, expect, option_parser

KINDS = WORDS.parents[4] / "sim/types/fault_table.h"

# The faults that only a node in C can have, each with a line that must be refused in the probe.
IMPOSSIBLE = {
    "fail": 'at 0s: fail w1 "alloc"',
    "lose-sector": "at 0s: lose-sector w1 16",
    "may fail": "may fail w1",
}

SYNTAX = re.compile(r'X\("[^"]+", WORDS_(?:FAULTS|MAY), 1, (?:\w+, )?[\s\\]*"((?:[^"\\]|\\.)+)"')
# What a form spells out. Capitals and braces stand for names and numbers.
LITERAL = re.compile(r'->|#|"|(?<= )-(?= )|(?<![\w{-])[a-z][a-z-]*(?![\w}])')


def forms_of_language():
    """The syntax of each word of the manual about faults, and the form of each kind of fault."""
    syntaxes = SYNTAX.findall(WORDS.read_text())
    kinds = re.findall(r'\.form = "([^"]+)"', KINDS.read_text())
    expect(syntaxes and kinds, f"{WORDS} or {KINDS} has no table of faults")
    return [form.replace('\\"', '"') for form in syntaxes + kinds]


def compare_with_language(lines):
    for form in forms_of_language():
        if form.startswith(tuple(f"{name} " for name in IMPOSSIBLE)):
            continue
        literals = LITERAL.findall(form.partition(", ")[0])
        name = " ".join(literals[:2]) if form.startswith("may ") and not form.startswith("may FAULT") else literals[0]
        written = {word for line in lines if f" {name} " in f" {line} " for word in LITERAL.findall(line)}
        missing = sorted(set(literals) - written)
        expect(not missing, f"no fault in faults.py has `{'`, `'.join(missing)}` of the form `{form}`")


def violations(folder, program, text):
    Path(folder, "probe.fence").write_text(text)
    case = execute(folder, program, "run", "--json", "probe.fence").json()["cases"][0]
    return [violation["invariant"] for violation in case["violations"]]


def main(folder):
    program = option_parser(__doc__, []).parse_args().program
    compare_with_language([line for seed in range(1, FORMS + 1) for line in form_of(seed).splitlines()])
    for name, line in IMPOSSIBLE.items():
        result = compile_text(folder, program, f"{PROBE}{line}\n")
        expect(result.status == 2 and " C" in result.err,
               f"the reason to leave out `{name}` is gone: take it out of IMPOSSIBLE")

    # `explain` varies only a fault that breaks something.
    expect(not violations(folder, program, PROBE), "the probe fails without a fault")
    for seed in range(1, len(SCRIPTED) + len(TIMED) + 1):
        expect("at-end" in violations(folder, program, probe(seed)), f"the probe does not notice `{form_of(seed)}`")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as work:
        main(work)
    conclude()
