# SPDX-License-Identifier: MIT
"""Each fix that `check` proposes is saved, and checked afresh.

The saved case must have the verdict that was claimed, and no new warning. If the failure needed several faults, a
search without the file's own faults must not find it. The designs are those of reports/tests/check/textbook/, whose
`# says:` lines are model-labelled, and up to COUNT files of the library that predict a violation.
"""
import json
import os
import random
import re
import subprocess
import tempfile
from pathlib import Path

from common import COUNT, FENCEPOST, SEED, TREE, conclude, expect, seen

FOLDERS = ("classic", "seeds", "incidents", "systems", "start")
TEXTBOOK_WORK = ("--work", "20%") if os.environ.get("FENCEPOST_SHALLOW") else ()


def fencepost(*words):
    return subprocess.run([FENCEPOST, *map(str, words)], capture_output=True, text=True)


def does_harm(cells):
    return any(cell["result"] == "harm" for cell in cells)


def cases(path):
    return re.findall(r"^case (\S+)", path.read_text(), re.M)


def check_saved(path, answer, saved, budget):
    fix = answer["fix"]
    name = next(one for one in cases(saved) if one not in [*cases(path), "today"])
    warnings = [fencepost("run", "--dry", one).stderr.count("warning:") for one in (path, saved)]
    expect(warnings[1] <= warnings[0], f"{path.name}: the fix adds a warning")
    again = json.loads(fencepost("check", saved, "--case", name, "--json", *budget).stdout)
    is_as_claimed = does_harm(again["designs"][0]["cells"]) == fix["partial"]
    if not is_as_claimed and "--work" in budget and "undecided" in fix["text"].lower():
        # The fix gets only a share of the small budget, and claimed no verdict. The default budget must get it right.
        saved.unlink()
        check_file(path, saved.parent, "-j", 1)
        return
    expect(is_as_claimed,
           f"{path.name}: the saved fix has another verdict than was claimed", [fix["text"], again["answer"]])
    # A small budget may not suffice for the requirements, which the search for a fix does not judge one by one.
    # A question begins with "UNDECIDED,". It is about what the user wants, so no fix can answer it.
    is_open = again["answer"].startswith("UNDECIDED:") and not ("--work" in budget and "too many" in again["answer"])
    expect(fix["partial"] or "was found to do" in fix["text"] or not is_open,
           f"{path.name}: the saved fix is undecided", [fix["text"], again["answer"]])
    seen["partial fixes" if fix["partial"] else "fixes"] += 1
    harms = [cell for design in answer["designs"] if design["name"] == fix["design"]
             for cell in design["cells"] if cell["result"] == "harm"]
    if harms and all(cell["row"] in ("own-faults", "several") for cell in harms):
        found = fencepost("fuzz", saved, "--case", name, "--rediscover", "all", "--find", harms[0]["rule"], "-n", 5000)
        expect(found.returncode != 1, f"{path.name}: a search still finds the failure", found.stdout)
        seen["fixes of several faults"] += 1


def check_file(path, folder, *budget):
    saved = folder / f"{path.parent.name}-{path.name}"
    first = re.findall(r"^case (\S+) .*\bviolates\b", path.read_text(), re.M)[:1]
    command = ["check", path, "--fix", saved, *budget, *(f"--case={name}" for name in first)]
    sayings = re.findall(r"^# says: (.*)", path.read_text(), re.M)
    text = " ".join(fencepost(*command).stdout.split()) if sayings else ""
    for words in sayings:
        expect(words in text, f"{path.name} does not say: {words}", text)
    done = None
    if saved.exists() or not sayings:  # otherwise the text has shown that there is no fix
        saved.unlink(missing_ok=True)
        done = fencepost(*command, "--json")
    if saved.exists():
        check_saved(path, json.loads(done.stdout), saved, budget)
    else:
        seen["designs without a fix"] += 1


library = sorted(path for name in FOLDERS for path in (TREE / "scenarios" / name).glob("*.fence")
                 if re.search(r"^case .*\bviolates\b", path.read_text(), re.M))
random.Random(SEED).shuffle(library)
with tempfile.TemporaryDirectory() as temporary:
    for file in sorted((TREE / "reports/tests/check/textbook").glob("*.fence")):
        check_file(file, Path(temporary), "-j", 1, *TEXTBOOK_WORK)
    for file in library[:COUNT]:
        check_file(file, Path(temporary), "-j", 1, "--work", "3%")
conclude("fixes", "designs without a fix")
