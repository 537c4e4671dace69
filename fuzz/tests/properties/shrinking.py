# SPDX-License-Identifier: MIT
"""If a case holds without faults, so does its shrunk file without them. No design here has a range or a phase, so no
finding is one of timing."""
import random
import re
from pathlib import Path

from common import COUNT, SEED, ask, conclude, execute, expect, seen

JOB = """store db
node w
w:
  write db/started 1
  work {work}s
  write db/done 1
"""
LOCK = """lock job central ttl 2s
store db n 0
node w v
w, v:
  acquire job
  read db/n as n
  work 1s
  write db/n n + 1
  release job
"""
LATE_WORK = """node late
late:
  work {work}s
  write db/late 1
at end: expect db/late = 1
"""
BEATS = """node w v
w:
  let my.sent = 0
  repeat every 1s:
    let my.sent = my.sent + 1
    send v "beat"
v:
  let my.got = 0
  repeat:
    receive "beat"
    let my.got = my.got + 1
"""
DESIGNS = [
    JOB + "at end: expect db/done = 1\n",
    JOB + "at end: expect db/done = db/started\n" + LATE_WORK,
    JOB + 'rule soon "the work gets done"\n  after w writes within 20s: expect db/done = 1\n' + LATE_WORK,
    LOCK + LATE_WORK,
    LOCK + "at end: expect db/n = 2\n",
    BEATS + "at end: expect v.my.got >= {until}\nalways: expect v.my.got >= w.my.sent - 2\n",
    BEATS + "at end: expect w.my.sent = {until} + 1\n",
    BEATS + 'at end: expect v.my.got >= w.my.sent - 1\nrule few "few"\n  always: expect w.my.sent < {until} + 2\n',
]
FAULTS = [
    "net loss 30%",
    "every 200ms..900ms: pause w for 1s..4s",
    "every 500ms..4s: crash w for 1s..2s",
    "at 500ms: crash w",
    "may crash\nmay pause\nmay drop",
]
FAULT_LINE = re.compile(r"^(at \d|before |after ).*\n", re.MULTILINE)


def holds(text: str) -> bool:
    return execute("run", re.sub(r"^(case \S+).*", r"\1 holds", text, flags=re.MULTILINE)).returncode == 0


draw = random.Random(SEED)
found = Path("found.fence")
for example in range(COUNT):
    design = ("fencepost 2\nuntil {until}s\n" + DESIGNS[example % len(DESIGNS)]).format(
        work=draw.randint(8, 15), until=draw.randint(30, 60))
    faults = FAULTS[example // len(DESIGNS) % len(FAULTS)]
    seed = str(draw.randint(1, 1000))
    if not expect(holds(design), "the design holds without faults", design):
        continue
    command = ["fuzz", "-j", "1", "-n", "200"] if faults.startswith("may") else ["shrink"]
    if not faults.startswith("at "):
        command += ["--seed", seed]
    if draw.random() < 0.3:
        command += ["--find", "harm"]
    found.unlink(missing_ok=True)
    done = execute(command[0], design + faults + "\n", *command[1:], "-o", str(found))
    details = f"{' '.join(command)}\n{faults}\n{done.stderr}"
    if not found.exists():
        expect(done.returncode == 0 or "nothing to shrink" in done.stderr, "no file means no failure", details + design)
        continue
    shrunk = found.read_text()
    seen[command[0]] += 1
    replayed = ask("run", shrunk)[0]["cases"][0]
    expect(replayed["severity"] == "harm", "the shrunk file fails", f"{details}{shrunk}{replayed}")
    expect(holds(FAULT_LINE.sub("", shrunk)), "the shrunk file holds without its faults", details + shrunk)
conclude("fuzz", "shrink")
