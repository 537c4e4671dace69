# SPDX-License-Identifier: MIT
"""Designs that remember a fault in a variable, and act on it much later.

Many shortcuts skip a part of a run, or end it, because nothing seems to happen any more. Here one fault sets `my.hit`,
and nothing else shows it until the step HARM. What lies between the two is a row of DELAYS.
"""
from typing import NamedTuple

from design import Draw, indent

HARM = "if my.hit = 1: write db/bad 1"


class Memory(NamedTuple):
    steps: list
    may: str


MEMORIES = [
    Memory(["read db/a within 100ms", "on timeout: let my.hit = 1"], "may delay w1 -> db up to 200ms"),
    Memory(["let t = monotonic", "work 100ms", "if monotonic - t > 250ms: let my.hit = 1"], "may pause w1 up to 300ms"),
    Memory(["let t = wall", "work 100ms", "if wall - t > 250ms: let my.hit = 1"], "may step wall w1 up to 300ms"),
    Memory(["work 100ms", "on exception: let my.hit = 1"], "may throw w1"),
]


class Delay(NamedTuple):
    steps: list  # of w1, with HARM somewhere in them or in the lines
    lines: list = []  # of the file


def quiet(draw):
    return [f"repeat {draw.pick(20, 30, 45)}:", "  read db/a"]


def timer(draw):
    """Another node's only event lies far ahead, so that there is time to skip."""
    return ["node timer", f"timer: wait {draw.pick('9500ms', '12500ms', '20s')}"]


def after_a_quiet_stretch(draw):
    return Delay(quiet(draw) + [f"repeat {draw.randint(10, 25)}: wait 500ms", HARM])


def amid_equal_steps(draw):
    step = draw.pick("wait 1s", "wait 1s", "wait 700ms", "work 1s")
    return Delay(quiet(draw) + [step] * draw.randint(4, 9) + [HARM] + [step] * draw.randint(2, 6), timer(draw))


def after_a_loop_of_equal_steps(draw):
    body = [draw.pick("wait 1s", "wait 300ms")] * draw.randint(4, 6)
    return Delay([f"repeat {draw.randint(8, 14)}:", *indent(body), HARM])


def in_a_loop_over_the_nodes(draw):
    peers = draw.randint(5, 9)
    loop = ["for p in others:", "  wait 1s", f'  if p = "p{draw.randint(peers - 1, peers)}":', f"    {HARM}"]
    return Delay(quiet(draw) + loop, [f"node p1..p{peers}", f"p1..p{peers}: wait 1ms", "until 60s"])


def in_one_round_of_many(draw):
    last = draw.randint(30, 50)
    body = ["wait 300ms", "let i = i + 1", f"if i = {draw.randint(15, last)}:", f"  {HARM}", f"if i > {last}: break"]
    return Delay(["let i = 0", "repeat:", *indent(body)])


def at_a_time_on_the_clock(draw):
    body = ["read db/a", f"if boottime - begun > {draw.randint(15, 25)}s:", f"  {HARM}", "  stop"]
    return Delay(["let begun = boottime", "repeat every 1s:", *indent(body)], ["until 40s"])


def when_a_poll_succeeds(draw):
    return Delay(["repeat every 1s:", "  read db/a as a", "  if a = 1: break", HARM],
                 ["node user", "user:", f"  wait {draw.randint(12, 25)}300ms", "  write db/a 1", "until 40s"])


def in_a_handler(draw):
    return Delay(quiet(draw) + [f"retry {draw.randint(8, 20)} times every 1s: require db/a = 1", "on refused:",
                                f"  {HARM}"])


def in_another_thread(draw):
    return Delay(["repeat every 1s: read db/a"],
                 ["w1.audit:", f"  wait {draw.randint(15, 30)}500ms", f"  {HARM}", "until 40s"])


def when_a_message_comes(draw):
    return Delay(["repeat:", '  receive "audit" within 1s', "  on ok: break", "  on timeout: go on", HARM],
                 ["node user", "user:", f"  wait {draw.randint(12, 25)}300ms", '  send w1 "audit"'])


def in_a_late_round_of_a_leader(draw):
    body = ["write db/owner me", "read db/a as a", "if a = 1:", f"  {HARM}"]
    return Delay(["acquire l", "keep l", "repeat every 3s:", *indent(body)],
                 ["lock l central ttl 9s", "node user", "user:", f"  wait {draw.randint(20, 35)}700ms",
                  "  write db/a 1", "until 45s"])


DELAYS = [
    after_a_quiet_stretch,
    amid_equal_steps,
    after_a_loop_of_equal_steps,
    in_a_loop_over_the_nodes,
    in_one_round_of_many,
    at_a_time_on_the_clock,
    when_a_poll_succeeds,
    in_a_handler,
    in_another_thread,
    when_a_message_comes,
    in_a_late_round_of_a_leader,
]

# So many seeds in a row give each delay with each memory, wherever they begin.
PATTERNS = len(DELAYS) * len(MEMORIES)


def design(seed):
    make_delay, memory = DELAYS[seed % len(DELAYS)], MEMORIES[seed // len(DELAYS) % len(MEMORIES)]
    delay = make_delay(Draw(f"late {seed}"))
    lines = ["fencepost 2", f'scenario "The harm comes {make_delay.__name__.replace("_", " ")}"', "store db a 0 bad 0",
             "node w1", "w1:", *indent(["let my.hit = 0", *memory.steps, *delay.steps]), *delay.lines,
             "always: expect db/bad = 0", memory.may, "at most 1 fault"]
    return "\n".join(lines) + "\n"
