#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""usage: answers.py FENCEPOST FILE...

Prints what `run`, `fuzz` and `check` say of each file, as lines `FILE COMMAND [CASE] = ANSWER`.
The searches get a fixed amount of work, so the lines are the same on every machine.
"""
import json
import subprocess
import sys


def ask(fencepost, file, command, *options):
    done = subprocess.run([fencepost, command, "--json", *options, file], capture_output=True, text=True)
    print(f"{file} {command} = status {done.returncode}")
    return [json.loads(line) for line in done.stdout.splitlines()]


def print_answers(fencepost, file):
    for answer in ask(fencepost, file, "run"):
        for case in answer.get("cases", []):
            print(f"{file} run {case['case']} =", case["verdict"], *sorted(v["invariant"] for v in case["violations"]))
    for answer in ask(fencepost, file, "fuzz", "-n", "2000", "-j", "1"):
        if "case" in answer:
            print(f"{file} fuzz {answer['case']} =", "found" if "calm" in answer else answer["end"])
    for answer in ask(fencepost, file, "check", "--work", "10%", "-j", "1"):
        for design in answer.get("designs", []):
            print(f"{file} check {design['case']} = {design['result']}{', if' if design.get('safe_if') else ''}")


for name in sys.argv[2:]:
    print_answers(sys.argv[1], name)
    sys.stdout.flush()
