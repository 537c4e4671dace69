# SPDX-License-Identifier: MIT
"""`fuzz` and `check` find a leader that trusts its lease too long by a twentieth of its period, but no sound one."""
import json
import random

from common import COUNT, SEED, ask, conclude, execute, expect, seen

DESIGN = """fencepost 2
at most 1 faults
node p1 p2 wit
until {until}ms
may cut
may drop
wit:
  let owner = none
  let ends = monotonic
  repeat:
    receive "ask" as m
    if owner = m.from or monotonic >= ends:
      let owner = m.from
      let ends = monotonic + {granted}ms
      send [m.from] "ok" sent m.sent
"""
LOOPS = [
    """p1, p2:
  repeat every {period}ms:
    send wit "ask" sent boottime
    receive "ok" within {timeout}ms as r
    on timeout: continue
    lead until r.sent + {trusted}ms
""",
    """p1, p2:
  repeat:
    wait {period}ms
    send wit "ask" sent boottime
    receive "ok" within {timeout}ms as r
    on timeout: continue
    lead until r.sent + {trusted}ms
""",
    """p1, p2:
  repeat:
    receive "ok" as r
    lead until r.sent + {trusted}ms
p1.ask, p2.ask:
  repeat every {period}ms:
    send wit "ask" sent boottime
""",
    """p1, p2:
  repeat:
    send wit "ask" sent boottime
    receive "ok" within {period}ms as r
    on timeout: continue
    lead until r.sent + {trusted}ms
    wait {period}ms
""",
]

draw = random.Random(SEED)
for example in range(COUNT):
    period = draw.choice([200, 500, 700, 1000, 1500, 2000, 5000])
    twentieth = period // 20
    granted = draw.randint(40, 80) * twentieth
    timeout = draw.randint(2, 10) * twentieth
    for excess in (draw.choice([1, 1, 2, 4]), -draw.choice([0, 1, 4])):
        text = (DESIGN + LOOPS[example % len(LOOPS)]).format(
            period=period, timeout=timeout, granted=granted, trusted=granted + excess * twentieth, until=10 * period)
        status = 1 if excess > 0 else 0
        seen["too long" if status else "sound"] += 1
        fuzzed = execute("fuzz", text, "-j", "1")
        expect(fuzzed.returncode == status, f"fuzz gives {status}", text + fuzzed.stderr)
        checked = ask("check", text, "-j", "1")[0]
        expect(checked.get("status") == status, f"check gives {status}", text + str(checked.get("answer")))
        seen["check skipped phases"] += "phases-skipped" in json.dumps(checked)
conclude("too long", "sound")
