# SPDX-License-Identifier: MIT
"""Replays what the answers of `fuzz` and `check` claim.

It plays both ends of each window, lengths well beyond each stated limit, and each suggested command. It takes COUNT
cases of the library and COUNT generated designs. In those, a loop makes a rule break again after its first window.
"""
import json
import random
import re
import shlex
import subprocess
from decimal import Decimal
from pathlib import Path

from common import COUNT, FENCEPOST, SEED, TREE, conclude, execute, expect, seen
from order_designs import WITH_PROTOCOL, race_without_lock, slow_worker

UNITS = {"ns": 1, "us": 10**3, "ms": 10**6, "s": 10**9, "m": 60 * 10**9, "h": 3600 * 10**9}
LENGTH = r"(?:[\d.]+(?:ns|us|ms|s|m|h))+"
WINDOW = rf"({LENGTH})(?: later| apart| late)?(?:\. [^()]*?)? \(([^()]*(?:enough|under|most)[^()]*)\)"
RESULTS = {"right-result": "harm", "never-stuck": "harm", "only-holder-works": "harm", "whole-work": "half-done"}


def ns_of(length):
    return int(sum(Decimal(number) * UNITS[unit] for number, unit in re.findall(r"([\d.]+)([a-z]+)", length)))


def run(*arguments):
    return subprocess.run([FENCEPOST, *arguments], capture_output=True, text=True)


def outcome(*arguments):
    """The rules that `run` names, and the severity of that run."""
    case = json.loads(run(*arguments, "--json").stdout)["cases"][0]
    return {v["invariant"] for v in case["violations"]}, case["severity"]


def shows(rule, rules, severity):
    """A wrong result is no violation of a case, and `run` tells of it only if there is none."""
    return rule in rules or RESULTS.get(rule) == severity and not rules - {"single-holder", "single-actor"}


def with_length(line, old, new):
    """The last such length is the fault's own. A time comes before it."""
    return re.sub(rf"(?<![\d.]){re.escape(old)}(?![\w.])(?!.*(?<![\d.]){re.escape(old)}(?![\w.]))", f"{new}ns", line)


def replay_window(title, rule, found, own, claim):
    lines = [line for line in re.findall(r"^(?:at|before|after) .*: (?!expect).*", found, re.M)
             if with_length(line.split(": ", 1)[1], own, 1) != line.split(": ", 1)[1]]
    if len(lines) != 1:
        seen["a window whose line is not known"] += 1
        return

    def breaks(length):
        Path("changed.fence").write_text(found.replace(lines[0], with_length(lines[0], own, length)))
        return shows(rule, *outcome("run", "-w", "changed.fence"))
    ends = [ns_of(end) for end in re.findall(LENGTH, claim)]
    if not expect(re.fullmatch(rf"({LENGTH} to )?{LENGTH} is enough", claim),
                  f"{title}: this test cannot replay the claim '{claim}'"):
        return
    seen["a window with two ends" if len(ends) == 2 else "a window with one end"] += 1
    expect(ends[0] <= ns_of(own) and (len(ends) == 1 or ns_of(own) <= ends[1]),
           f"{title}: {own} lies outside '{claim}'")
    for length in {*ends, (ends[0] + ns_of(own)) // 2, (ends[-1] + ns_of(own)) // 2}:
        expect(breaks(length), f"{title}: '{claim}', but {rule} holds with {length} ns", found)


def replay_fuzz(title, text, options):
    options = [*options, "-n", "300", "-j", "1", "--steps", "1", "-o", "found.fence"]
    answer = json.loads(execute("fuzz", text, *options, "--json").stdout.split("\n")[0] or "{}")
    if "finding" not in answer or answer["finding"]["invariant"] in ("always", "error"):
        return
    said = " ".join(execute("fuzz", text, *options).stderr.split())
    found = Path("found.fence").read_text()
    for own, claim in re.findall(WINDOW, said):
        replay_window(title, answer["finding"]["invariant"], found, own, claim)
    for other in answer.get("also", []):
        if other["rule"] not in ("always", "error"):
            seen["a command for another fault"] += 1
            expect(shows(other["rule"], *outcome(*shlex.split(other["command"])[1:])),
                   f"{title}: `{other['command']}` does not show {other['rule']}", text)


def replay_cell(title, text, design, cell):
    last = re.search(rf"\b(?:for|by) ({LENGTH})(?: holding)?$", cell["faults"][-1]) if cell["faults"] else None
    if last is None or "window" not in cell or cell["rule"] in ("always", "error"):
        return

    def outcome_with(length):
        *lines, fault = cell["faults"]
        lines.append(re.sub(rf"\bby {LENGTH}", f"by {length}ns", fault) if cell.get("window_is_delay")
                     else with_length(fault, last[1], length))
        lines += [cell["window_until"]] if "window_until" in cell else []
        faults = (word for line in lines for word in ("--only", line))
        return outcome("run", "-w", "design.fence", "--case", design["case"], *faults)
    for length in cell["window"].values():
        seen["an end of a cell's window"] += 1
        rules, severity = outcome_with(length)
        expect(cell["rule"] in rules or RESULTS.get(cell["rule"]) == severity,
               f"{title}, {cell['row']}: {cell['rule']} holds with {length} ns", text)
    least, most = cell["lengths"]["least_ns"], cell["lengths"]["most_ns"]
    beyond = [least // 2, least * 9 // 10] if cell["least_proved"] and least > UNITS["ms"] else []
    bound = cell["bound_ns"]
    beyond += [n for n in (most * 3 // 2, most * 3, bound) if cell["most_proved"] and most < n <= bound]
    for length in beyond:
        seen["a length beyond a limit"] += 1
        expect(outcome_with(length)[1] != "harm",
               f"{title}, {cell['row']}: '{cell['text']}', but {length} ns does harm", text)


def replay_check(title, text, options):
    options = [*options, "-j", "1", "--work", "1%"]
    for design in json.loads(execute("check", text, *options, "--json").stdout or "{}").get("designs", []):
        for cell in design["cells"]:
            if cell["result"] == "harm" and cell["row"] not in ("own-faults", "several"):
                replay_cell(title, text, design, cell)
    said = execute("check", text, *options).stdout
    rule, command = re.search(r"violation of ([\w-]+):", said), re.search(r"^Next: \S+ (explain .*)", said, re.M)
    if rule and command:
        seen["a command of check"] += 1
        explained = run(*shlex.split(command[1]), "--json").stdout
        named = {v["invariant"] for v in json.loads(explained)["violations"]}
        expect(rule[1] in named or rule[1] in RESULTS and named,
               f"{title}: `{command[1]}` does not show {rule[1]}", text)


def periodic_reader(r):
    return ["table acct at pg", "  row x bal 100", "node a b",
            r.choice(["may pause a up to 1m", "may delay up to 40s", "may pause a up to 6s"]),
            "a:", "  update acct/x set bal bal + 5",
            "b:", f"  wait {r.choice([1, 5])}s", f"  repeat {r.choice([1, 3])}:",
            "    read acct/x as r", f"    work {r.choice(['2s', '700ms', '300us'])}",
            "    update acct/x set bal r.bal + 1", f"    wait {r.choice([1, 10])}s"]


def try_claims(title, text, options=()):
    replay_fuzz(title, text, [*options, "--rediscover", "all"] if options else [])
    replay_check(title, text, options)


rng = random.Random(SEED)
for name in ("must-be-under", "also-names-another-rule", "harm-only-with-other-faults"):
    try_claims(name, (TREE / f"reports/tests/claims/{name}.fence").read_text())
cases = [(path, case) for folder in ("seeds", "faults", "incidents")
         for path in sorted((TREE / "scenarios" / folder).glob("*.fence"))
         for case in re.findall(r"^case (\S+) .*\bviolates\b", path.read_text(), re.M)[:1]]
for path, case in rng.sample(cases, min(COUNT, len(cases))):
    try_claims(f"{path.stem}, case {case}", path.read_text(), ["--case", case])
for i in range(COUNT):
    make = rng.choice([periodic_reader, periodic_reader, slow_worker, race_without_lock, WITH_PROTOCOL[1]])
    design = make(rng, "redis-nx") if make in WITH_PROTOCOL else make(rng)
    try_claims(f"{make.__name__} {i}", "\n".join(["fencepost 2", *design, ""]))
conclude("a window with two ends", "a window with one end", "a command for another fault", "an end of a cell's window",
         "a length beyond a limit", "a command of check")
