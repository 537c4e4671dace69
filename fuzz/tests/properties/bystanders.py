# SPDX-License-Identifier: MIT
"""A part of the system that shares nothing with the rest neither hides harm nor causes any.

Each labelled design gets such parts, one at a time. All of them are added to the examples of `check`, which keep their
severity. Two that the seed chooses are added to the design itself, which keeps its answer.
"""
import random
import re

from common import SEED, ask, conclude, expect, labelled_designs, seen, worst_found

BYSTANDERS = {
    "a writer": "store zz-store\nnode zz\nzz: write zz-store/k 1\n",
    "a writer in a loop": "store zz-store\nnode zz\nzz:\n  repeat 2: write zz-store/k 1\n",
    "a side effect": 'node zz\nzz: effect "zz"\n',
    "a lock": "lock zz-lock central ttl 1s\nnode zz\nzz:\n  acquire zz-lock\n  release zz-lock\n",
    "a semaphore": "lock zz-lock central permits 2 ttl 1s\nnode zz\nzz:\n  acquire zz-lock\n  release zz-lock\n",
    "a leader": "node zz\nzz: lead\n",
    "a message": 'node zz zy\nzz: send zy "zz"\nzy: receive "zz" within 10ms\n',
    "a true rule": "store zz-store k 1\nalways: expect zz-store/k = 1\n",
}


def check(text, *options):
    return ask("check", text, "--no-fix", "--work", "5%", "-j", "1", *options)[0].get("designs", [])


def does_harm(text, case, cell):
    """None: the run cannot be judged."""
    answer = ask("run", text, "--case", case, "--only", "; ".join(cell["faults"]) or "none")[0]
    run = answer.get("cases", [{"verdict": "error"}])[0]
    return None if run["verdict"] == "error" else run.get("severity", run["verdict"]) in ("harm", "violates")


def has_harm_from_one_fault(design):
    return any(cell["result"] == "harm" and cell["row"] != "several" for cell in design["cells"])


def compare(name, text, design, parts):
    examples = {c["rule"]: c for c in design["cells"] if "rule" in c and c["row"] != "own-faults"}
    for cell in examples.values():
        before = does_harm(text, design["case"], cell)
        for part in parts:
            after = does_harm(text + BYSTANDERS[part], design["case"], cell)
            if None not in (before, after):
                seen["harmful run" if before else "harmless run"] += 1
                expect(before == after, f"{name}: {part} {'hides' if before else 'causes'} harm", cell["faults"])
    for part in random.Random(f"{SEED} {name}").sample(parts, 2) if worst_found(design) != "undecided" else []:
        for larger in check(text + BYSTANDERS[part], "--case", design["case"]):
            seen["undecided" if worst_found(larger) == "undecided" else "design"] += 1
            is_same = has_harm_from_one_fault(larger) == has_harm_from_one_fault(design)
            expect(worst_found(larger) == "undecided" or is_same,
                   f"{name}: {part} turns {design['result']} into {larger['result']}")


for name, text in labelled_designs("lock-only", "two-leases", "sound-inner-lock-decides", "alarm-one-mirror-is-enough"):
    code = re.sub(r'".*?"|#.*', "", text)
    if re.search(r"\bothers\b", code):  # that word would include the new node
        continue
    parts = [part for part in BYSTANDERS if part != "a leader" or not re.search(r"\blead\b", code)]
    for design in check(text):
        compare(name, text, design, parts)
conclude("harmful run", "harmless run", "design")
