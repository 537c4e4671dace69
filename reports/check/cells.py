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


def output(*words: str) -> Any:
    return json.loads(subprocess.run([sys.argv[1], *words, "--json"], capture_output=True, check=False).stdout)


def breaks(case: str, faults: list[str], rule: str) -> bool:
    only = [word for line in faults for word in ("--only", line)]
    run = output("run", sys.argv[2], "--warnings", "--case", case, *only)["cases"][0]
    return any(violation["invariant"] == rule for violation in run["violations"])


def with_length(faults: list[str], length: int) -> list[str]:
    return [LENGTH.sub(lambda found: f"{found[1]}{length}ns", line) for line in faults]


def problems(case: str, cell: Any) -> list[str]:
    faults, rule = cell["faults"] or ["none"], cell["rule"]
    wanted = [(faults, True)]
    if "window" in cell and len(LENGTH.findall(" ".join(faults))) == 1:
        least, most = cell["window"]["least_ns"], cell["window"]["most_ns"]
        wanted += [(with_length(faults, least), True), (with_length(faults, most), True)]
        beside = [n for n in (least - 1, most + 1) if BESIDE_NS < n < cell["bound_ns"] and cell["window_exact"]]
        wanted += [(with_length(faults, n), False) for n in beside]
    return [f"{case}: {lines} {'does not break' if should else 'breaks'} {rule}"
            for lines, should in wanted if breaks(case, lines, rule) != should]


def main() -> None:
    played = 0
    for design in output("check", *sys.argv[2:])["designs"]:
        for cell in design["cells"]:
            if cell["result"] in ("harm", "two-holders") and cell["row"] != "own-faults":
                played += 1
                for problem in problems(design["case"], cell):
                    print(problem)
    print(f"played {played}", file=sys.stderr)


main()
