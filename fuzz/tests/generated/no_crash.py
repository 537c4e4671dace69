# SPDX-License-Identifier: MIT
"""No command crashes or hangs on a generated design, and each finding replays.

    python3 fuzz/tests/generated/no_crash.py build/fencepost --first 1 --count 1000 --jobs 2

A slow build, such as build/asan/fencepost, may need more CPU seconds for a command: set FENCEPOST_CPU_LIMIT.
"""
from pathlib import Path

from commands import REPLAYS, Trouble, ask
from generate import FILE
from trials import conclude, expect, option_parser, seeds_of, try_family

FOUND = "found.fence"

# Budgets are counted in events and not in seconds, so that a failure repeats on any machine.
SEARCHES = {
    "fuzz": ["-n", "100", "--steps", "1", "-j", "1"],
    "exhaust": ["--faults", "1", "--steps", "1"],
}
WORK = ["--work", "1%", "-j", "1"]

ENOUGH_TO_FIND_SOMETHING = 20  # designs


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
    ask(folder, program, "explain", FOUND, "--commands", after=[search.command], answers=REPLAYS)
    seen[f"findings of {command}"] += 1


def replay_cell(folder, program, faults):
    """The replay, and the commands for it. An example may change the delay of a link, which `--only` cannot say."""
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
        replay, commands = replay_cell(folder, program, cell["faults"])
        case = replay.json()["cases"][0]
        severity = "harm" if cell.get("rule") == "error" and shows(case, "error") else case["severity"]
        if severity != cell["result"]:
            raise Trouble(f"check has `{cell['result']}` in the row {cell['row']}, but its replay has `{severity}`",
                          check.command, *commands)
        seen["findings of check"] += 1


def give_to_all_commands(folder, options, _family, seen):
    program = options.program
    ask(folder, program, "run", FILE)
    ask(folder, program, "explain", FILE, "--commands")
    for command in SEARCHES:
        search_and_replay(folder, program, command, seen)
    check_and_replay(folder, program, seen)
    ask(folder, program, "coverage", FILE, *WORK)


def main():
    options = option_parser(__doc__, ["natural"]).parse_args()
    for family in options.family:
        seen = try_family(give_to_all_commands, options, family)
        if len(seeds_of(options, family)) >= ENOUGH_TO_FIND_SOMETHING:
            for command in [*SEARCHES, "check"]:
                expect(seen[f"findings of {command}"] > 0, f"{command} found nothing, so no finding of it was replayed")
    conclude()


if __name__ == "__main__":
    main()
