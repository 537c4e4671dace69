# SPDX-License-Identifier: MIT
"""No command crashes or hangs on a generated design, and each finding replays.

    python3 fuzz/tests/generated/no_crash.py build/fencepost --first 1 --count 1000 --jobs 2

A slow build, such as build/asan/fencepost, may need more CPU seconds for a command: set FENCEPOST_CPU_LIMIT.
"""
import re
from pathlib import Path

from commands import REPLAYS, Trouble, ask
from generate import FILE
from trials import conclude, expect, option_parser, seeds_of, try_family

FOUND = "found.fence"

# Budgets are counted in events and not in seconds, so that a failure repeats on any machine.
SEARCHES = {
    "fuzz": ["-n", "100", "--steps", "1", "-j", "1"],
    "exhaust": ["--steps", "1"],
}
WORK = ["--work", "1%", "-j", "1"]

ENOUGH_TO_FIND_SOMETHING = 20  # designs
FINDERS = {family: {*SEARCHES, "check"} for family in ("natural", "late-harm", "probe", "faulty")}
IDLE_FAULT = re.compile("status 2: .*(this event never happens|allow no fault that has any effect)")


def shows(case, rule):
    """Whether a replay breaks the rule of a finding."""
    if rule == "error":
        return case["verdict"] == "error"
    if rule in ("always", "expect"):
        return bool(case["failed_expectations"])
    return rule in [violation["invariant"] for violation in case["violations"]]


def search_and_replay(folder, program, command, seen):
    Path(folder, FOUND).unlink(missing_ok=True)
    search = ask(folder, program, command, FILE, *SEARCHES[command], "--json", "-o", FOUND)
    finding = search.json().get("finding")
    if not finding:
        return
    replay = ask(folder, program, "run", FOUND, "--json", after=[search.command], answers=REPLAYS)
    if not shows(replay.json()["cases"][0], finding["invariant"]):
        raise Trouble(f"{command} finds `{finding['invariant']}`, which does not replay",
                      search.command, replay.command)
    ask(folder, program, "explain", FOUND, "--verbose", "--commands", after=[search.command], answers=REPLAYS)
    seen[f"findings of {command}"] += 1


def replay_cell(folder, program, cell):
    """The replay, and the commands for it. An example may change the delay of a link, which `--only` cannot say."""
    if cell["row"] == "own-faults":
        replay = ask(folder, program, "run", FILE, "--json", answers=REPLAYS)
        return replay, [replay.command]
    faults = cell["faults"]
    links = [line for line in faults if line.startswith("net ")]
    only = "; ".join(line for line in faults if line not in links) or "none"
    Path(folder, FOUND).write_text(Path(folder, FILE).read_text() + "".join(line + "\n" for line in links))
    commands = [f"cp {FILE} {FOUND}"] + [f"echo '{line}' >>{FOUND}" for line in links]
    replay = ask(folder, program, "run", FOUND, "--json", "--only", only, after=commands, answers=REPLAYS)
    return replay, commands + [replay.command]


def check_and_replay(folder, program, seen):
    check = ask(folder, program, "check", FILE, *WORK, "--json")
    for cell in check.json()["designs"][0]["cells"]:
        if cell["result"] not in ("harm", "half-done"):
            continue
        replay, commands = replay_cell(folder, program, cell)
        case = replay.json()["cases"][0]
        severity = "harm" if cell.get("rule") == "error" and shows(case, "error") else case["severity"]
        # `check` excuses an `at end` line if no worker is left, and `run` does not.
        is_excused = cell["result"] == "half-done" and shows(case, "at-end")
        if severity != cell["result"] and not is_excused:
            raise Trouble(f"check has `{cell['result']}` in the row {cell['row']}, but its replay has `{severity}`",
                          check.command, *commands)
        seen["findings of check"] += 1


def show_own_faults(folder, program):
    """The commands that print the faults of the file, vary them, or draw them."""
    run = ask(folder, program, "run", FILE)
    ask(folder, program, "trace", FILE, "--notes")
    ask(folder, program, "explain", FILE, "--verbose", "--commands")
    ask(folder, program, "report", FILE, "-o", "pages")
    if run.status == 1:
        ask(folder, program, "shrink", FILE, "--steps", "1", "-j", "1", answers=REPLAYS)
    text = ask(folder, program, "run", FILE, "--format", "fence")
    Path(folder, FOUND).write_text(text.out)
    ask(folder, program, "run", FOUND, "--dry", after=[f"{text.command} >{FOUND}"])


PARTS = {
    "own-faults": lambda folder, program, _seen: show_own_faults(folder, program),
    "fuzz": lambda folder, program, seen: search_and_replay(folder, program, "fuzz", seen),
    "exhaust": lambda folder, program, seen: search_and_replay(folder, program, "exhaust", seen),
    "check": check_and_replay,
    "coverage": lambda folder, program, _seen: ask(folder, program, "coverage", FILE, *WORK),
}


def give_to_commands(folder, options, family, seen):
    """A fault that is drawn without regard to the design may have nothing to strike. Fencepost refuses such a file."""
    try:
        for part in options.part:
            PARTS[part](folder, options.program, seen)
    except Trouble as trouble:
        if family != "faulty" or not IDLE_FAULT.search(trouble.what):
            raise
        seen["refused"] += 1


def main():
    parser = option_parser(__doc__, ["natural"])
    parser.add_argument("--part", choices=PARTS, nargs="+", default=list(PARTS), help="(default: all)")
    options = parser.parse_args()
    for family in options.family:
        seen = try_family(give_to_commands, options, family)
        if len(seeds_of(options, family)) >= ENOUGH_TO_FIND_SOMETHING:
            expect(seen["refused"] <= len(seeds_of(options, family)) // 4, "too many designs were refused")
            for command in FINDERS.get(family, set()).intersection(options.part):
                expect(seen[f"findings of {command}"] > 0, f"{command} found nothing, so no finding of it was replayed")
    conclude()


if __name__ == "__main__":
    main()
