# SPDX-License-Identifier: MIT
"""cells.py FENCEPOST FILE [OPTION...]: replays each cell that `fencepost check` calls broken. Prints what is wrong.

The cell's fault lines must break its rule, with both ends of its window, and not with the lengths beside them.
"""
import json
import re
import subprocess
import sys
from typing import Any

LENGTH = re.compile(r"((?: for| by| after| jumps) [+-]?)[0-9][0-9.a-z]*")
BESIDE_NS = 1000000
OF_THE_END = ("right-result", "whole-work", "never-stuck", "only-holder-works")
EXCUSABLE = ("no-stale-write", "no-lost-update", "owner-completes", "final-stays-final", "token-order")


def output(*words: str) -> Any:
    return json.loads(subprocess.run([sys.argv[1], *words, "--json"], capture_output=True, check=False).stdout)


def has_note(run: Any, words: str) -> bool:
    return any(words in note for note in run["notes"])


def is_wrong(run: Any) -> bool:
    return has_note(run, "the result is wrong") or has_note(run, "does not end as it should")


def is_excused(run: Any) -> bool:
    return has_note(run, "harmed no data") or has_note(run, "does not count as harm")


def breaks(file: str, case: str, faults: list[str], cell: Any) -> bool | None:
    """None: another rule broke, so `run` has no note on the result."""
    only = [word for line in faults for word in ("--only", line)]
    run = output("run", file, "--warnings", "--case", case, *only)["cases"][0]
    broken = any(violation["invariant"] == cell["rule"] for violation in run["violations"])
    if cell["rule"] in OF_THE_END and not broken:  # it is a violation only if the case names it
        noted = has_note(run, "half done") if cell["rule"] == "whole-work" else is_wrong(run)
        return noted or (False if run["verdict"] == "holds" else None)
    if cell["result"] == "two-holders":
        return broken and (None if cell["rule"] in EXCUSABLE and not is_excused(run) else True)
    return broken and not (cell["rule"] in EXCUSABLE and is_excused(run))


def with_length(faults: list[str], length: int) -> list[str]:
    return [LENGTH.sub(lambda found: f"{found[1]}{length}ns", line) for line in faults]


def has_finding(cell: Any) -> bool:
    return cell["result"] in ("harm", "half-done", "two-holders") and cell["row"] != "own-faults"


def problems(file: str, case: str, cell: Any) -> list[str]:
    faults, rule = cell["faults"] or ["none"], cell["rule"]
    if not breaks(file, case, faults, cell):
        return [f"{case}: {faults} does not break {rule}"]
    wanted = []
    if "window" in cell and len(LENGTH.findall(" ".join(faults))) == 1:
        least, most = cell["window"]["least_ns"], cell["window"]["most_ns"]
        faults = faults + ([cell["window_until"]] if "window_until" in cell else [])
        wanted += [(with_length(faults, least), True), (with_length(faults, most), True)]
        beside = [n for n in (least - 1, most + 1) if BESIDE_NS < n < cell["bound_ns"] and cell["window_exact"]]
        wanted += [(with_length(faults, n), False) for n in beside]
    return [f"{case}: {lines} {'does not break' if should else 'breaks'} {rule}"
            for lines, should in wanted if breaks(file, case, lines, cell) not in (should, None)]


def main() -> None:
    played = 0
    for design in output("check", *sys.argv[2:])["designs"]:
        for cell in design["cells"]:
            if has_finding(cell):
                played += 1
                for problem in problems(sys.argv[2], design["case"], cell):
                    print(problem)
    print(f"played {played}", file=sys.stderr)


if __name__ == "__main__":
    main()
