# SPDX-License-Identifier: MIT
"""Every format of `run`, the trace and the pages show the severity that JSON has."""
import json
import random
import re
import subprocess
from pathlib import Path

from common import COUNT, FENCEPOST, SEED, conclude, expect, seen

WORK = ["work 1s", "write db/x 1", "write db/x me", "write db/a me\n  work 1s\n  write db/b me",
        "retry every 1s:\n    read db/n as n\n    write db/n n + 1"]
FAULTS = ["", "at 1s: pause w1 for 60s", "at 4500ms: crash w2", "at 5500ms: crash w2", "after w1 writes: drop db -> w1"]
# One of each severity, whatever the seed is: workers, work, fault.
ALWAYS = [(2, 1, 0), (2, 0, 1), (2, 1, 1), (6, 1, 1), (2, 2, 1), (2, 3, 3), (2, 4, 4)]
VERDICT_LINE = r"^  (?:ok|warn|ask|FAIL) .*"


def design(workers, work, fault):
    nodes = [f"w{i + 1}" for i in range(workers)]
    store = "store db n 0\n" if "db/" in WORK[work] else ""
    return (f"fencepost 2\nlock l central ttl 10s\n{store}node {' '.join(nodes)}\n{', '.join(nodes)}:\n"
            f"  acquire l\n  work 2s\n  {WORK[work]}\n  release l\n{FAULTS[fault]}\n")


def output(command, *options):
    return subprocess.run([FENCEPOST, command, "design.fence", *options], capture_output=True, text=True).stdout


def severity_of(words):
    """What a reader takes from a verdict. It does not tell a warning from nothing."""
    for phrase, severity in [("not compared", "not-compared"), ("half done", "half-done"),
                             ("no harm seen", "broken-promise"), ("does harm", "harm"), ("violates", "harm")]:
        if phrase in words:
            return severity
    return "none"


def found(pattern, text):
    return " ".join(re.findall(pattern, text, re.M))


rng = random.Random(SEED)
drawn = [(rng.randint(2, 7), rng.randrange(len(WORK)), rng.randrange(len(FAULTS))) for _ in range(COUNT)]
for choice in ALWAYS + drawn:
    if "db" in FAULTS[choice[2]] and "db" not in WORK[choice[1]]:
        continue
    text = design(*choice)
    Path("design.fence").write_text(text)
    case = json.loads(output("run", "--json"))["cases"][0]
    severity = case["severity"]
    seen[f"{case['verdict']} with {severity}"] += 1
    for name in ("tap", "junit"):
        shown = found(r"[#>] ?severity: ([a-z-]+)", output("run", "--format", name)) or "none"
        expect(shown == severity, f"{name} shows {shown}, and JSON {severity}", text)
    output("report", "-o", "pages")
    page = Path("pages/design.html").read_text()
    views = {"text": found(VERDICT_LINE, output("run")), "-q": found(VERDICT_LINE, output("run", "-q")),
             "trace": found(r"^verdict .*", output("trace")), "page": found(r"<h2>today: .*", page),
             "viewer": case["verdict"] + found(r'"judgement":"[^"]*"', page),
             "index": found(r"<li>today: .*?</li>", Path("pages/index.html").read_text())}
    for name, words in views.items():
        expect(severity_of(words) == severity.replace("warning", "none"),
               f"{name} says '{words}', and JSON {severity}", text)
conclude("holds with none", "holds with harm", "holds with half-done", "violates with harm",
         "violates with broken-promise", "violates with not-compared")
