# SPDX-License-Identifier: MIT
"""Makers of the steps that any program may have. To add one, write a function and give it a row in PLAIN_STEPS."""
from design import Maker, indent


def work(s):
    lines = [f"work {s.draw.span()}" if s.draw.chance(0.93) else "work 500ms..3s"]
    if "exceptions" in s.features:
        s.uses("exceptions")
        lines.append(f"on exception: {s.reaction()}")
    if "deployments" in s.features:
        s.uses("deployments")
        lines.append(f"on sigterm: {s.draw.pick('stop', 'exit')}")
    return lines


def wait(s):
    if s.draw.chance(0.85):
        return [f"wait {s.draw.span()}"]
    return [s.draw.pick("wait random 200ms..900ms", "wait until 9s") if "loop" not in s.features else "wait 1s..2s"]


def read(s):
    return s.request(f"read {s.design.key()} as {s.variable()}{s.draw.pick('', '', '', ' within 500ms')}")


def write(s):
    return s.request(f"write {s.design.key()} {s.value()}")


def write_owner(s):
    return s.request(s.draw.pick("write {} me", "write {} me", "write {} unique", "delete {}").format(
        s.design.key("owner", None)))


def increment(s):
    key, x = s.design.key("n"), s.variable()
    lines = s.request(f"read {key} as {x}") + (work(s) if s.draw.chance(0.5) else [])
    if s.draw.chance(0.6):
        return lines + s.request(f"write {key} {x} + 1 if unchanged", "conflict")
    return lines + s.request(f"write {key} {x} + 1")


def busy_flag(s):
    """Whoever comes next can see that this work was left half done."""
    busy, x = s.design.key("busy"), s.variable()
    look = s.request(f"read {busy} as {x}") + [f"if {x} = 1: {s.mark()}"]
    return look + [f"write {busy} 1"] + work(s) + [f"write {busy} 0"]


def ping(s):
    s.uses("store")
    return s.request("ping db")


def effect(s):
    s.uses("mail")
    return ['effect "mail"' + s.draw.pick("", " key me", ' key "k"')]


def compute(s):
    return [s.draw.pick("let {0} = {0} + 1", "let {0} = min({0} + 1, 4)", "let {0} = 1").format(s.variable())]


def set_shared(s):
    name = s.shared_variable()
    return [f"let {name} = {s.draw.pick(0, 1, 2)}"] + [f"save {name}"] * s.draw.chance(0.3)


def indexed_variable(s):
    name = s.design.new_name("seen")
    return [f"let {name}[{s.variable()} % 3] = 1", f"wait {s.draw.span()}", f"if {name}[2] = 1: {s.mark()}"]


def stopwatch(s):
    start, clock = s.design.new_name("t"), s.draw.pick("monotonic", "monotonic", "wall", "boottime")
    return [f"let {start} = {clock}", *s.draw.pick(work, read)(s), f"if {clock} - {start} > 4s: {s.mark()}"]


def require(s):
    return s.request(f"require {s.variable()} < 3", "refused")


def expect(s):
    return [f"expect {s.variable()} < {s.draw.pick(3, 50)}"]


def decide(s):
    return [f"decide {s.value()}"]


def mark_if(s):
    return [f"if {s.condition()}: {s.mark()}"]


def leave_if(s):
    way = s.draw.pick("break", "continue") if "loop" in s.features else "stop"
    return [f"if {s.condition()}: {way}"]


def give_up_if(s):
    way = s.draw.pick("raise refused", "exit", "exit for 2s")
    if way == "exit for 2s":
        s.uses("endless")
    return [f"if {s.variable()} > 1: {way}"]


def branch(s):
    lines = [f"if {s.condition()}:"] + s.block()
    if s.draw.chance(0.15):
        lines += [f"else if {s.condition()}:"] + s.block()
    if s.draw.chance(0.4):
        lines += ["else:"] + s.block()
    return lines


def counted_loop(s):
    return [f"repeat {s.draw.pick(2, 2, 3, 5, 12)}:"] + s.block("loop")


def retry(s):
    times = s.draw.pick("", "3 times ", "10 times ")
    return s.request(f"retry {times}every {s.draw.span()}: write {s.design.key()} {s.value()}")


def quiet_stretch(s):
    """Many events that change nothing. A run looks for rounds that it can skip only after such a stretch."""
    step = f"read {s.design.key()}" if s.draw.chance(0.7) else "wait 200ms"
    return [f"repeat {s.draw.pick(20, 30, 45)}:", f"  {step}"]


def similar_steps(s):
    """A run of similar steps, as in a program that fills in a record. To a shortcut it can look like a loop."""
    count = s.draw.randint(4, max(4, min(s.room, 14)))
    kind = s.draw.pick("wait", "wait", "work", "read", "write")
    if kind in ("wait", "work"):
        return [f"{kind} {s.draw.span()}"] * count
    handler = ["on failure: go on"] * s.draw.chance(0.6)
    lines = []
    for i in range(count):
        key = s.design.key(f"k{i}")
        lines += [f"read {key}" if kind == "read" else f"write {key} 1"] + handler
    return lines


def loop_of_similar_steps(s):
    return [f"repeat {s.draw.pick(3, 6, 12)}:"] + indent(similar_steps(s))


PLAIN_STEPS = [
    Maker(8, work),
    Maker(8, wait),
    Maker(8, read),
    Maker(8, write),
    Maker(3, write_owner),
    Maker(4, increment),
    Maker(3, busy_flag),
    Maker(2, ping),
    Maker(3, effect),
    Maker(4, compute),
    Maker(4, set_shared),
    Maker(1, indexed_variable),
    Maker(3, stopwatch),
    Maker(1, require),
    Maker(1, expect),
    Maker(1, decide),
    Maker(6, mark_if),
    Maker(2, leave_if),
    Maker(2, give_up_if),
    Maker(3, retry),
    Maker(12, similar_steps),
    Maker(7, branch, "block"),
    Maker(4, counted_loop, "block"),
    Maker(4, quiet_stretch, "long-loop"),
    Maker(6, loop_of_similar_steps, "long-loop"),
]
