# SPDX-License-Identifier: MIT
"""random_unjudged.py FENCEPOST FIRST_SEED DESIGNS: takes one write or side effect out of a SAFE design, but only in its
runs with a fault. `check` must notice that, or its answer for the design must have named that step as unjudged.
The line that the answer advises must judge the step, and the `ignore` line must waive it. A step of a handler may
instead be shown in the question about an ending, and the offered line must then answer that. Prints what is wrong.
"""
import random
from pathlib import Path
from typing import Any, NamedTuple

import cells
from random_designs import try_seeds


class Step(NamedTuple):
    line: str
    name: str  # as the answer names it
    weak: str  # a requirement that mentions it, and holds without it
    strong: str


STEPS = [
    Step("write db/state 1", "db/state", "db/state != 2", "db/state = 1"),
    Step("write db/id id", "db/id", "db/id != 2", "db/id != none"),
    Step("write db/seen began", "db/seen", "db/seen = none or db/seen != none", "db/seen != none"),
    Step("update stock/1 set sold sold + 1", "stock.sold", "stock/1.sold <= 1", "stock/1.sold = 1"),
    Step("insert log/[next] by me", "log", "(count log) <= 1", "(count log) = 1"),
    Step('effect "mail"', '"mail"', 'effect "mail" at most once', 'effect "mail" once'),
    Step('effect "ship" key "k"', '"ship"', 'effect "ship" at most once', 'effect "ship" at least once'),
]
SERVERS = {"db": "store db", "stock": "table stock\n  row 1 sold 0", "log": "table log", "orders": "table orders"}
NOTICES_PAUSE = ["let id = unique", "let began = monotonic", "wait 1ms", "let woke = monotonic"]
UNLESS_PAUSED = "if woke - began < 2s: "


def program(shape: str, steps: list[Step], removed: Step | None) -> list[str]:
    guard = "if woke < began: " if shape == "handler" else UNLESS_PAUSED
    lines = [guard * (step == removed) + step.line for step in steps]
    if shape == "handler":
        return [*NOTICES_PAUSE, 'insert orders/1 state "paid"', "on timeout:", *("  " + line for line in lines)]
    return NOTICES_PAUSE + ['receive "job"'] * (shape == "peers") + lines


def design(shape: str, steps: list[Step], requirements: list[str], removed: Step | None = None) -> str:
    worker = program(shape, steps, removed)
    lines = ["fencepost 2", "case today with effect-key" if any("key" in s.line for s in steps) else ""]
    lines += [declared for name, declared in SERVERS.items() if f" {name}/" in " ".join(worker)]
    lines += ["node api worker", 'api: send worker "job"'] if shape == "peers" else ["node worker"]
    lines += ["worker:", *("  " + line for line in worker), *requirements]
    lines += ["may drop worker - orders", "at most 1 faults"] if shape == "handler" else ["may pause worker up to 3s"]
    return "\n".join(lines) + "\n"


def answer(text: str) -> Any:
    Path("unjudged.fence").write_text(text)
    return cells.output("check", "unjudged.fence", "-j", "1")["designs"][0]


def names(found: Any, step: Step) -> bool:
    return any("does it matter" in q["text"] and step.name in q["text"] for q in found["questions"])


def question_about_ending(found: Any, step: Step) -> Any:
    name = step.name.split(".")[0]
    return next((q for q in found["questions"] if "may a run end with" in q["text"] and name in q["text"]), None)


def notices(found: Any, step: Step) -> bool:
    """A one-off request whose `if` skips its last change has given up, as with `require`. The answer must say so."""
    is_named = any("be skipped" in q["text"] and step.name in q["text"] for q in found["questions"])
    return is_named or found["result"] in ("harm", "half-done")


def try_advice(seed: int, text: str, step: Step) -> None:
    lines = [question[way]["line"] or "" for question in answer(text)["questions"] for way in ("forbid", "accept")]
    advised = [line for line in lines if line.startswith(("at end", "ignore")) and step.name.split(".")[0] in line]
    if len(advised) < 2:
        print(f"seed {seed}: it advises only {advised} for {step.name}")
    for line in advised:
        if names(answer(f"{text}{line}\n"), step):
            print(f"seed {seed}: {step.name} is still unjudged with `{line}`")


def try_design(seed: int, counts: dict[str, int]) -> None:
    rng = random.Random(seed)
    shape = rng.choice(["request", "peers", "handler"])
    steps = rng.sample(STEPS, rng.choice([1, 2]))
    stated = [rng.choice(["", step.weak, "" if shape == "handler" else step.strong]) for step in steps]
    requirements = [f"at end: expect {condition}" for condition in stated if condition]
    whole = answer(design(shape, steps, requirements))
    for step, condition in zip(steps, stated, strict=True):
        if any(cell["result"] in ("two-holders", "half-done", "undecided", "harm") for cell in whole["cells"]):
            return
        if names(whole, step):
            counts["named"] += 1
            try_advice(seed, design(shape, steps, requirements), step)
            if condition == step.strong:
                print(f"seed {seed}: {step.name} is called unjudged, although `{condition}` judges it")
        elif shape == "handler" and (question := question_about_ending(whole, step)):
            counts["shown"] += 1
            line = question["accept"]["line"]
            accepted = answer(design(shape, steps, [*requirements, line]))
            if question_about_ending(accepted, step) or accepted["result"] == "harm":
                print(f"seed {seed}: `{line}` does not accept the ending with {step.name}")
        elif notices(answer(design(shape, steps, requirements, step)), step):
            counts["noticed"] += 1
        else:
            print(f"seed {seed}: nothing notices that `{step.line}` is missing in a {shape}, with {requirements}")


if __name__ == "__main__":
    try_seeds(try_design, "noticed", "named", "shown")
