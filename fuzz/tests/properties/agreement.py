# SPDX-License-Identifier: MIT
"""All commands agree on the labelled designs: one schedule has one severity, and no search contradicts `check`."""
import re

from common import SEED, ask, conclude, expect, labelled_designs, seen, worst_found

STEPS = ["--steps", "1000000"]


def replay(text, *options):
    answer = ask("run", text, *options)[0]
    return answer.get("cases", [answer])[0]


def scripted_severity(design, cell, run):
    """The one known difference: a search excuses a deadline when the last worker is gone for good, and `check` says so.
    A fault that the file scripts excuses nothing, so `run` reports that deadline as harm."""
    lines = {c["line"] for c in design["caveats"] if c["kind"] == "excused-deadline"}
    excused = {r["rule"] for r in design["requirements"] if r["line"] in lines}
    harms = {v["invariant"] for v in run.get("violations", []) if v["kind"] == "harm"}
    is_for_good = cell["result"] == "half-done" and any(re.search(r"crash \S+$", line) for line in cell["faults"])
    return "harm" if is_for_good and harms and harms <= excused else cell["severity"]


def cells_replay(name, text, design):
    for cell in design["cells"]:
        if cell["result"] in ("harm", "half-done", "two-holders") and cell["row"] != "own-faults":
            run = replay(text, "--case", design["case"], "--only", "; ".join(cell["faults"]) or "none")
            seen["replayed cell"] += 1
            expect("severity" in cell and run.get("severity") == scripted_severity(design, cell, run),
                   f"{name}: `run` gives the example of `check` its severity", f"{cell}\n{run}")


def finding_replays(name, finding):
    run, shrunk = replay(finding["scenario"]), ask("shrink", finding["scenario"], "--as-is")[0]
    seen["replayed finding"] += 1
    severities = [finding.get("severity"), run.get("severity"), shrunk.get("severity")]
    expect(None not in severities and len(set(severities)) == 1,
           f"{name}: the search, `run` and `shrink` give one severity, and not {severities}", finding["scenario"])


def is_beyond(cell, search):
    """Whether the example of this cell needs something that the first line of `exhaust` says it has left out."""
    other_timing = any(line.startswith(("start ", "net ")) for line in cell["faults"])
    other_order = any(re.search(r": stretch .*\dns$", line) for line in cell["faults"]) and any(
        caveat["kind"].startswith("order-") for caveat in search["caveats"])
    later_end = any(line.startswith("until ") for line in cell["faults"]) and search.get("cuts_runs_short")
    longer_faults = cell.get("bound_ns", 0) > search["longest_ns"] and not cell["row"].endswith("clock")
    return other_timing or other_order or later_end or longer_faults


def searches_agree(name, text, design):
    harmful = [c for c in design["cells"] if c["result"] == "harm" and c["row"] not in ("own-faults", "several")]
    is_safe = worst_found(design) in ("safe", "two-holders", "half-done")
    # `check` asks about harm that needs other start times, and `fuzz` reports it.
    asks_about_starts = any(q["accept"]["line"] == "ignore rule any-start-time" for q in design.get("questions", []))
    searches = ["exhaust", "--faults", "1", *STEPS], ["fuzz", "-n", "500", "-j", "1", "--seed", str(SEED)]
    for command, *options in searches:
        for find in ([], ["--find", "harm"]):
            what = " ".join([f"{name}:", command, *find])
            answer = ask(command, text, "--case", design["case"], *options, *find)[0]
            finding = answer.get("finding")
            if "problem" in answer:
                expect("exits with 2" in answer["problem"] and not is_safe, what, answer["problem"])
            elif finding:
                finding_replays(what, finding)
                does_harm = finding.get("severity", "harm") == "harm"
                # After many restarts, the final data is not compared. The search then ends as undecided.
                is_undecided = finding.get("severity") == "not-compared" and len(finding["faults"]) > 1
                expect(does_harm or is_undecided or not find, f"{what} finds only harm", finding["scenario"])
                is_asked = asks_about_starts and any(line.startswith("start ") for line in finding.get("timing", []))
                expect(is_asked or not (is_safe and does_harm and len(finding["faults"]) <= 1),
                       f"{what} finds no harm where `check` finds none", finding["scenario"])
            elif answer.get("complete"):
                seen["complete"] += 1
                names_harm = answer.get("severity") == "harm"
                expect(not is_safe if names_harm else all(is_beyond(cell, answer) for cell in harmful),
                       f"{what} is plainly complete only where `check` finds no harm", harmful[:1])


for name, text in labelled_designs("lock-only", "until-cuts-the-retry", "stale-write-under-inner-lock"):
    # A search adds its faults to those of the file, and `check` does not.
    text = re.sub(r"^(\[.*\] *)?(at \d|before |after )(?!.*: expect).*$", "", text, flags=re.M)
    for design in ask("check", text, "--work", "5%", "-j", "1")[0].get("designs", []):
        cells_replay(name, text, design)
        searches_agree(name, text, design)
conclude("replayed cell", "replayed finding", "complete")
