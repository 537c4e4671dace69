# SPDX-License-Identifier: MIT
"""A search gives the same answer with and without its shortcuts.

    python3 fuzz/tests/generated/same_answers.py build/fencepost --first 1 --count 100 --jobs 2

It takes the program `without` from the folder of the program that you name: `make build/without` builds it.
To learn which shortcut makes two answers differ, take the second command of the failure, and put each name of
`build/without --list` in place of `all`.
"""
import re
from typing import Callable, NamedTuple

from commands import Trouble, ask
from generate import FAMILIES, FILE
from trials import conclude, expect, option_parser, seeds_of, try_family

# Two things are off on both sides. The samples of `check` can find what a shortcut has lost, and so hide the loss.
# Skipping polls is an approximation, which may lose harm and says so.
WITH_SHORTCUTS = "polls,samples"
WITHOUT_ANY = "all,polls,samples"
# Only the smallest searches finish if they never merge states.
ONLY_MERGING = "all,-merge,polls,samples"

# The parts of an answer of `check`.
DECIDED = ("safe", "two-holders", "half-done", "harm")
CAVEATS_OF_TIMING = {"open-starts", "phases-skipped", "order-of-nodes"}
OTHER_TIMING = re.compile(r"(start|stretch) ")
LATE_START = re.compile(r"start \S+ at (?!\d{1,3}ns$)")  # a few nanoseconds only decide a tie

ENOUGH_FOR_SHARES = 20  # designs


class Row(NamedTuple):
    result: str
    faults: list = []

    def needs(self, pattern):
        return any(pattern.match(fault) for fault in self.faults)


class Answer(NamedTuple):
    command: str
    rows: dict  # those that it has decided
    is_finished: bool
    tried_all_timings: bool = True

    def is_safe(self):
        return all(row.result == "safe" for row in self.rows.values())


def answer_of_exhaust(command, reply):
    if reply["end"] == "found":
        return Answer(command, {"any fault": Row(f"harm with {reply['bound']} faults")}, True)
    return Answer(command, {"any fault": Row("safe")} if reply["complete"] else {}, reply["complete"])


def result_of(cell):
    """A sample or an approximation must not miss what the full search finds either. A reduced search may."""
    if cell["result"] != "no-harm-found":
        return cell["result"]
    if cell.get("reduced"):
        return "undecided"
    return "two-holders" if "rule" in cell else "safe"


def answer_of_check(command, reply):
    design = reply["designs"][0]
    results = [result_of(cell) for cell in design["cells"]]
    rows = {cell["row"]: Row(result_of(cell), cell["faults"]) for cell in design["cells"] if result_of(cell) in DECIDED}
    if "harm" in results:  # this settles the verdict, so `check` need not finish the rows or try other start times
        return Answer(command, rows, is_finished=True, tried_all_timings=False)
    caveats = {caveat["kind"] for caveat in design["caveats"]}
    return Answer(command, rows, "undecided" not in results, not caveats & CAVEATS_OF_TIMING)


class Search(NamedTuple):
    words: list
    read_answer: Callable
    # Budgets count events, so the same searches finish on every machine.
    budget: list
    plain_budgets: dict  # for each set of switches; they are tried in this order, until a search finishes


SEARCHES = {
    "exhaust": Search(["--faults", "1"], answer_of_exhaust, ["--steps", "1"],
                      {WITHOUT_ANY: ["--steps", "1"], ONLY_MERGING: ["--steps", "2"]}),
    "check": Search(["-j", "1"], answer_of_check, ["--work", "2%"],
                    {WITHOUT_ANY: ["--work", "1%"], ONLY_MERGING: ["--work", "4%"]}),
}


def run_search(folder, options, name, switches, budget):
    search = SEARCHES[name]
    result = ask(folder, options.program.with_name("without"), switches, name, FILE, *search.words, *budget, "--json")
    return search.read_answer(result.command, result.json())


def admits_to_miss(answer, row_of_other):
    """The other search needed another timing for its finding, and this one says that it has not tried them all."""
    return row_of_other.needs(OTHER_TIMING) and not answer.tried_all_timings


def difference(name, quick, plain):
    """How the two answers contradict each other in this row, or None."""
    quick_row, plain_row = quick.rows[name], plain.rows[name]
    if quick_row.result != plain_row.result:
        if admits_to_miss(quick, plain_row) or admits_to_miss(plain, quick_row):
            return None
        return f"is `{quick_row.result}` with shortcuts, and `{plain_row.result}` without them"
    # A search that has lost the harm with the start times of the file may still find it with others.
    if quick_row.needs(LATE_START) and not plain_row.needs(OTHER_TIMING):
        return "needs a late start only with shortcuts"
    return None


def compare(folder, options, name, seen):
    """Raises Trouble if a row differs that both sides have decided. Returns the plain answer if both have finished."""
    search = SEARCHES[name]
    quick = run_search(folder, options, name, WITH_SHORTCUTS, search.budget)
    if not quick.is_finished:
        return None
    for switches, budget in search.plain_budgets.items():
        plain = run_search(folder, options, name, switches, budget)
        for row in sorted(quick.rows.keys() & plain.rows.keys()):
            how = difference(row, quick, plain)
            if how:
                raise Trouble(f"in {name}, the row `{row}` {how}", quick.command, plain.command)
        if plain.is_finished:
            seen[f"{name} compared"] += 1
            seen[f"{name} compared with merging"] += switches == ONLY_MERGING
            seen[f"{name} safe"] += plain.is_safe()
            return plain
    return None


def compare_all(folder, options, family, seen):
    # `check` has more to search than `exhaust`, and would only use up its budget.
    if not compare(folder, options, "exhaust", seen):
        return
    plain = compare(folder, options, "check", seen)
    if FAMILIES[family].has_planted_harm and plain and plain.is_safe():
        raise Trouble("check misses the planted harm, even without shortcuts", plain.command)


def main():
    options = option_parser(__doc__, ["small", "late-harm", "unlike-nodes"]).parse_args()
    for family in options.family:
        seen = try_family(compare_all, options, family)
        count = len(seeds_of(options, family))
        if count < ENOUGH_FOR_SHARES:
            continue
        for name in SEARCHES:
            compared = seen[f"{name} compared"]
            expect(3 * compared >= 2 * count,
                   f"both searches of {name} finish for only {compared} of {count} {family} designs")
            if not FAMILIES[family].has_planted_harm:
                expect(0 < seen[f"{name} safe"] < compared, f"{name} gives all {family} designs the same verdict")
    conclude()


if __name__ == "__main__":
    main()
