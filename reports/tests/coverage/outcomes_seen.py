# SPDX-License-Identifier: MIT
"""outcomes_seen.py FENCEPOST FILE: reads `coverage --verbose` of the case `yours` from standard input, plays the faults
behind each outcome with `trace`, and looks there for the events that the outcome needs. Prints what is missing.
"""
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

APPLIED = {"commits", "removes", "sets", "adds", "erases", "finishes", "frees", "effects", "leads", "applies"}


def outcomes(lines: list[str]) -> Iterator[tuple[int, str, list[str]]]:
    number = 0
    for i, line in enumerate(lines):
        if step := re.match(r" {0,4}(\d+)  \S", line):
            number = int(step[1])
        if outcome := re.match(r" {4}\[[x ]\] (.*)", line):
            faults = []
            for below in lines[i + 1:]:
                if below.lstrip().startswith("HARM:"):
                    continue
                if not below.startswith(" " * 10):
                    break
                faults.append(below.strip().removeprefix("test "))
            yield number, outcome[1], faults


def is_seen(outcome: str, line: int, events: list[Any]) -> bool:
    verbs = [event["verb"] for event in events]
    here = [event for event in events if event.get("line") == line]
    errors = {event["object"] for event in here if event["verb"] == "failed"}
    unanswered = bool(errors & {"timeout", "unreachable"})
    applied = any(event["verb"] in APPLIED for event in here)
    holders = {event["object"] for event in events if event["verb"] == "grants"}
    requests = [event["actor"] for event in here if event["verb"] in ("asks", "claims", "updates")]
    needs = {
        "gets no answer, and retries": len(requests) > len(set(requests)),
        "gets no answer until": bool({"renews", "heartbeats", "beats"} & set(verbs)),
        "has a renewal refused": any(e["verb"] == "failed" and e["actor"].endswith(".keeper") for e in events),
        "gets no answer, but": unanswered and applied,
        "gets no answer": unanswered,
        "times out": unanswered,
        "is refused": bool(errors - {"timeout", "unreachable", "lease-lost"}),
        "is stopped": "lease-lost" in errors,
        "is a repeat": any(event["verb"] == "repeats" for event in here),
        "repeats its side effect": verbs.count("effects") > 1,
        "takes over": len(holders) > 1,
        "runs after": bool(here) and (len(holders) > 1 or bool({"lapses", "returns"} & set(verbs))),
        "succeeds, and then": applied and "crashes" in verbs,
        "reads a saved": "persists" in verbs and "restarts" in verbs,
        "sets a value": "restarts" in verbs,
    }
    return next((seen for words, seen in needs.items() if outcome.startswith(words)), bool(here))


def main() -> int:
    missing = 0
    for line, outcome, faults in outcomes(sys.stdin.read().splitlines()):
        only = [word for fault in faults or ["none"] for word in ("--only", fault)]
        if outcome.startswith("finds its condition"):
            continue  # an `if` makes no event
        if not faults and not outcome.startswith("succeeds"):
            continue  # the file's own faults lead to it
        command = [sys.argv[1], "trace", sys.argv[2] + ":yours", "--format", "jsonl", "--notes", *only]
        printed = subprocess.run(command, capture_output=True, text=True, check=False).stdout
        events = [event for event in map(json.loads, printed.splitlines()) if "verb" in event]
        if not is_seen(outcome, line, events):
            print(f"line {line} {outcome}: not with {faults}")
            missing += 1
    return missing > 0


if __name__ == "__main__":
    sys.exit(main())
