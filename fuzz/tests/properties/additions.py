# SPDX-License-Identifier: MIT
"""No addition turns harm into a pass: neither a rule, nor a worker, nor an unrelated part with a fault.

One fault harms each generated design. With an addition, a search may find that or be undecided, but never exits with 0.
"""
import random
from collections import namedtuple

from common import COUNT, SEED, conclude, execute, expect, seen

# WORKERS in the text stands for w2 and all further workers. They write the same value, so one more changes no result.
Design = namedtuple("Design", "text first_event")


def stale_write(rng):
    ttl = rng.randint(8, 12)
    first, later = rng.choice([(100, 200), (7, 3)])
    return Design(f"""lock l central ttl {ttl}s
store db
node w1 WORKERS
group workers = w1 WORKERS
workers:
  acquire l
  work {rng.randint(1, 2)}s
  if me = "w1": write db/x {first}
  else: write db/x {later}
  release l
may pause w1 up to 1m
""", "w1 acquires l")


def stale_write_after_until(rng):
    """Only a run that settles after `until` shows the harm."""
    design = stale_write(rng)
    return design._replace(text=design.text + "until 8s\n")


def broken_sum(rng):
    amount = rng.randint(1, 50)
    return Design(f"""store db x 100 y 100
node w1 WORKERS
group helpers = WORKERS
until 30s
w1:
  wait {rng.randint(2, 5)}s
  write db/x {100 - amount}
  write db/y {100 + amount}
helpers: write db/ready 1
at end: expect db/x + db/y = 200
may crash w1
""", "w1 writes db/x")


def scenario(design, workers=2):
    return "fencepost 2\n" + design.text.replace("WORKERS", " ".join(f"w{i}" for i in range(2, workers + 1)))


def additions(design, rng):
    """Each is a name and the larger scenario."""
    rule = scenario(design) + 'rule further "a further rule"\n  '
    yield "a true rule", rule + f"{rng.choice(['always', 'at end'])}: expect db/x != 999\n"
    yield "an undecided rule", rule + f"after {design.first_event} within {rng.randint(1, 9)}m: expect db/x = 999\n"
    for workers in rng.randint(3, 5), rng.randint(6, 7):  # the orders of up to five workers are compared
        yield f"{workers} workers", scenario(design, workers)
    rounds = "every 5s" if "until" in design.text else "3"
    part = scenario(design) + (f"store other\nnode svc\nsvc:\n  repeat {rounds}:\n"
                               "    wait 1s\n    write other/beat 1\n    on failure: continue\n")
    other_faults = ["crash svc for 2s", "pause svc for 1h", "crash other", "cut svc - other", "slow other by 1m"]
    for fault in "crash svc", rng.choice(other_faults):
        yield f"an unrelated part with `{fault}`", part + f"at {rng.randint(500, 1500)}ms: {fault}\n"


def status(text, command, *options):
    return execute(command, text, *options).returncode


for seed in range(SEED, SEED + COUNT):
    fuzz = ["fuzz", "-n", "2000", "-j", "1", "--seed", str(seed)]
    searches = [fuzz, [*fuzz, "--find", "harm"], ["exhaust", "--faults", "1", "--find", "harm", "--steps", "1000000"],
                ["check", "--work", "5%", "-j", "1"]]
    for generate in stale_write, stale_write_after_until, broken_sum:
        rng = random.Random(seed)
        design = generate(rng)
        finders = [search for search in searches if status(scenario(design), *search) == 1]
        expect(finders, f"seed {seed}: some search finds the harm of {generate.__name__}", scenario(design))
        for name, text in additions(design, rng):
            for search in finders:
                got = status(text, *search)
                seen[search[0]] += 1
                expect(got in (1, 4), f"seed {seed}: {generate.__name__} and {name}: `{' '.join(search)}` gives {got}",
                       text)
conclude("fuzz", "exhaust", "check")
