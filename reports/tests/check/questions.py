#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""usage: questions.py FENCEPOST FILE...

Follows the answers that `check` offers for the questions of each design, as a user would:

 - The lines that accept what is asked, all added in one edit, leave no question open.
 - The line that forbids how a run ended gives NOT SAFE.
 - A question about how a run ended has that run.
"""
import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

Design = dict[str, Any]
ABOUT_AN_ENDING = re.compile(r"may (a run end|(a transfer|work) stay half done)")


def check(fencepost: str, text: str) -> tuple[int, Design]:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "design.fence")
        file.write_text(text)
        done = subprocess.run([fencepost, "check", "--json", "-j", "1", file], capture_output=True, text=True)
    return done.returncode, json.loads(done.stdout).get("designs", [{"verdict": done.stdout}])[-1]


def objections(fencepost: str, text: str) -> list[str]:
    status, design = check(fencepost, text)
    questions = design["questions"]
    if status != 4 or not questions:
        return [f"it has status {status}, and {len(questions)} questions"]
    found = []
    accepting = [question["accept"]["line"] for question in questions]
    status, settled = check(fencepost, "\n".join([text, *accepting, ""]))
    if status != 0:
        still_open = [question["text"] for question in settled.get("questions", [])]
        found.append(f"with {accepting} it is {settled['verdict']}: {still_open}")
    for question in questions:
        if not ABOUT_AN_ENDING.match(question["text"]):
            continue
        if "faults" not in question:
            found.append(f"no run is shown for: {question['text']}")
        line = question["forbid"]["line"]
        if "CONDITION" not in line and (verdict := check(fencepost, f"{text}\n{line}\n")[1]["verdict"]) != "not-safe":
            found.append(f"with `{line}` it is {verdict}")
    return found


def main() -> int:
    failed = 0
    for file in sys.argv[2:]:
        found = objections(sys.argv[1], Path(file).read_text())
        failed += bool(found)
        for objection in found:
            print(f"FAIL  {Path(file).name}: {objection}", flush=True)
    print(f"{len(sys.argv) - 2 - failed} passed, {failed} failed")
    return 1 if failed else 0


sys.exit(main())
