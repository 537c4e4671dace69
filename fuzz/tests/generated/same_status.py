# SPDX-License-Identifier: MIT
"""What one command fails for or asks about, no other command passes.

    python3 fuzz/tests/generated/same_status.py build/fencepost --count 100 --jobs 2

The designs predict nothing and script no fault. If `fuzz` or `exhaust` finds harm or a question with one fault, `check`
must not exit with 0. If `check` shows such a run, `run` of it must not exit with 0.
"""
from pathlib import Path

from commands import Trouble, ask
from generate import FILE
from no_crash import replay_cell
from trials import conclude, expect, option_parser, seeds_of, try_family

ONE_FAULT = "one-fault.fence"
SEARCHES = {
    "fuzz": [ONE_FAULT, "--find", "harm", "-j", "1", "-n", "300"],
    "exhaust": [FILE, "--find", "harm", "--faults", "1", "--steps", "1"],
}
# The lines that accept an ending. The other questions of `check` are about the whole design.
ACCEPTS_AN_ENDING = ("ignore rule whole-work", "ignore rule same-ending")
ENOUGH_FOR_SHARES = 12  # designs


def what_search_shows(reply):
    """`harm`, `a question`, or None. A search that does not finish shows nothing."""
    if reply["end"] == "found":
        return "harm"
    return "a question" if reply.get("questions") else None


def runs_of_check(design):
    """The examples of harm and of questions about an ending, each once."""
    cells = [cell for cell in design["cells"] if cell["result"] in ("harm", "half-done")]
    cells += [{"row": "question", "faults": question["faults"]} for question in design["questions"]
              if (question["accept"] or {}).get("line") in ACCEPTS_AN_ENDING]
    return {tuple(cell["faults"]): cell for cell in cells}.values()


def compare_statuses(folder, options, _family, seen):
    Path(folder, ONE_FAULT).write_text(Path(folder, FILE).read_text() + "at most 1 fault\n")
    copy = f"{{ cat {FILE}; echo 'at most 1 fault'; }} >{ONE_FAULT}"
    check = ask(folder, options.program, "check", FILE, "-j", "1", "--json", "--no-fix")
    seen["check passes"] += check.status == 0
    for name, words in SEARCHES.items():
        search = ask(folder, options.program, name, *words, "--json", after=[copy])
        shown = what_search_shows(search.json())
        if not shown:
            continue
        seen[f"{name} shows {shown}"] += 1
        if 0 in (search.status, check.status):
            raise Trouble(f"{name} shows {shown} and exits with {search.status}, and check exits with {check.status}",
                          copy, search.command, check.command)
    for cell in runs_of_check(check.json()["designs"][0]):
        replay, commands = replay_cell(folder, options.program, cell)
        seen["runs of check"] += 1
        if replay.status == 0:
            raise Trouble(f"run passes what check shows in the row {cell['row']}", check.command, *commands)


def main():
    options = option_parser(__doc__, ["small", "small-jobs"]).parse_args()
    for family in options.family:
        seen = try_family(compare_statuses, options, family)
        if len(seeds_of(options, family)) < ENOUGH_FOR_SHARES:
            continue
        expect(seen["check passes"] > 0 and seen["runs of check"] > 0, f"check treats all {family} designs alike")
        for name in SEARCHES:
            expect(seen[f"{name} shows harm"] + seen[f"{name} shows a question"] > 0,
                   f"{name} shows nothing in the {family} designs, so nothing was compared")
    conclude()


if __name__ == "__main__":
    main()
