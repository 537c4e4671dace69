# SPDX-License-Identifier: MIT
"""What the property tests share. Each takes FENCEPOST SEED COUNT, and writes into the current folder."""
import json
import random
import subprocess
import sys
from collections import Counter
from pathlib import Path

FENCEPOST, SEED, COUNT = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
TREE = Path(__file__).resolve().parents[3]
seen = Counter()


def execute(command, text, *options):
    Path("design.fence").write_text(text)
    return subprocess.run([FENCEPOST, command, "design.fence", *options], capture_output=True, text=True)


def ask(command, text, *options):
    """The JSON answers of a command for a scenario."""
    done = execute(command, text, "--json", *options)
    answers = [json.loads(line) for line in done.stdout.splitlines()]
    if done.returncode == 3 or done.returncode < 0 or not answers or "errors" in answers[0]:
        return [{"problem": f"{command} exits with {done.returncode}: {done.stderr or done.stdout}"}]
    return answers


def expect(holds, what, details=""):
    seen["passed" if holds else "failed"] += 1
    if not holds:
        print(f"FAIL  {what}", *(f"      {line}" for line in str(details).splitlines()), sep="\n", flush=True)
    return holds


def worst_found(design):
    """The `result` of a design of `check`, apart from its questions and approximations."""
    states = [cell["result"] for cell in design["cells"]] + [r["state"] for r in design.get("requirements", [])]
    if design.get("reduced") or "why" in design or {"undecided", "not tested"} & set(states):
        return "harm" if design["result"] == "harm" else "undecided"
    return "safe" if design["result"] in ("undecided", "no-harm-found") else design["result"]


def labelled_designs(*always):
    """These designs of reports/tests/check/verdicts/, and COUNT others in an order that the seed chooses."""
    texts = {f.stem: f.read_text() for f in sorted((TREE / "reports/tests/check/verdicts").glob("*.fence"))}
    others = [name for name in texts if name not in always and "\n# slow\n" not in texts[name]]
    random.Random(SEED).shuffle(others)
    return [(name, texts[name]) for name in [*always, *others[:COUNT]]]


def conclude(*needed):
    """A test that met none of some kind of example has not tested it."""
    for kind in needed:
        expect(seen[kind] > 0, f"no example was of the kind '{kind}'")
    print(", ".join(f"{kind}: {n}" for kind, n in sorted(seen.items()) if kind not in ("passed", "failed")))
    print(f"{seen['passed']} passed, {seen['failed']} failed")
    sys.exit(1 if seen["failed"] else 0)
