# SPDX-License-Identifier: MIT
"""Each column of `check --vary` has the verdict of the file with that value written into it, or --vary is refused."""
import random
import re

from common import COUNT, SEED, ask, conclude, expect, seen

DESIGN = """fencepost 2
case today
case other
{lock}
store db
node a b
a, b:
  {take}
  work {work}
  write db/x me
  {release}
may pause a up to {pause}s
"""
USUAL = {"lock": "lock l central ttl 10s", "take": "acquire l", "work": "1s", "release": "release l"}
NO_LOCK = {"lock": 'at end: expect db/x = "b"', "take": 'if me = "b": wait VALUE', "release": ""}

# The name to vary, and the parts of the design. VALUE stands for its value. The original lacks the text in <...>.
PLACES = {
    "an option": ("ttl", {"lock": "lock l central ttl VALUE"}),
    "an option of a protocol": ("ttl", {"lock": "lock l redis-nx retry 1s\n  ttl VALUE"}),
    "an option of two locks": ("ttl", {"lock": "lock m central ttl VALUE\nlock l central ttl VALUE",
                                       "release": "release l\n  acquire m\n  release m"}),
    "an option with a default": ("ttl", {"lock": "lock l redis-nx retry 1s< ttl VALUE>"}),
    "an option that only another case states":
        ("ttl", {"lock": "[other] lock l central ttl 9s\n[today] lock l redis-nx retry 1s< ttl VALUE>"}),
    "a param in an option": ("lease", {"lock": "param lease = VALUE\nlock l central ttl lease"}),
    "a param in a step": ("busy", {"lock": "param busy = VALUE\nlock l central ttl 10s", "work": "busy"}),
    "a step": ("work", {"work": "VALUE"}),
    "a step in a file without a lock": ("wait", NO_LOCK),
}


def check(text, *options):
    return ask("check", text, "--case", "today", "--work", "5%", "-j", "1", *options)[0]


def verdict(design):
    return design["result"], design["severity"], [(c["row"], c["result"], c.get("rule")) for c in design["cells"]]


def compare(place, rng):
    name, parts = PLACES[place]
    template = DESIGN.format(**{**USUAL, **parts}, pause=rng.randint(5, 7))
    original = re.sub("<.*>", "", template).replace("VALUE", "9s")
    values = rng.sample([f"{rng.randint(2, 3)}s", "9s", f"{rng.randint(15, 40)}s"], 3)
    answer = check(original, "--vary", f"{name}={','.join(values)}")
    if "problem" in answer:
        seen["refused"] += 1
        expect(place.startswith("a step") and "exits with 2" in answer["problem"], f"{place} can be varied", answer)
        return
    expect(len(answer["designs"]) == len(values), f"{place}: each value has a column", original)
    for value, column in zip(values, answer["designs"]):
        edited = re.sub("[<>]", "", template).replace("VALUE", value)
        wanted = verdict(check(edited)["designs"][0])
        seen[column["result"]] += 1
        expect(verdict(column) == wanted, f"{place}: {name}={value} gives the verdict of the edited file",
               f"{edited}{verdict(column)}\n{wanted}")


for seed in range(SEED, SEED + COUNT):
    for place in PLACES:
        compare(place, random.Random(f"{seed} {place}"))
conclude("safe", "harm", "refused")
