# SPDX-License-Identifier: MIT
"""Every form of fault, and the families of designs that use them. every_fault.py fails if a form is missing.

`probe` gives each form to one design that notices any fault. `faulty` adds a few forms to a tiny random design.
In `cut_short`, a fault of the file ends a short program early, so that the runs of a search are longer than its own.
"""
import re
from itertools import product

from design import Draw
from random_designs import TINY, random_design

# Each happens at some moment.
SCRIPTED = [
    "pause w1", "pause w1 for 3s", "pause w1.main for 3s", "pause db for 3s", "pause w1 w2 for 12s",
    "suspend w1", "suspend w1 for 3s",
    "crash w1", "crash w1 for 2s", "crash db", "crash db for 2s losing memory", "crash w1 for 2s losing unsynced",
    "crash db for 2s losing everything",
    "partition w1 | db", "partition w1 | db | w2 for 3s holding", "isolate w1", "isolate w1 for 3s holding",
    "cut w1 -> db", "cut w1 - db for 3s", "cut db -> w1 for 3s holding",
    "delay w1 -> db by 2s", "delay w1 -> db #2 by 6s overtaken",
    "drop db -> w1", 'drop w1 -> w2 "note" #2',
    "duplicate w1 -> w2 #1 after 1ms", "reorder w1 -> w2 #1", "reset w1 - db",
    "timeout w1 before effect", "timeout w1 after effect",
    "wall w1 jumps +5s", "wall w1 w2 jumps -1h",
    "clock w1 drifts +20%", "clock w1 drifts -200000ppm", "clock w1 slews -2s over 5s",
    "slow db by 2s", "slow db by 2s for 3s", "slow w1 -> db by 900ms for 2s", "slow w1 - db by 900ms for 2s",
    "deploy w1", "deploy w1 within 100ms", "deploy w1 without restart", "throw w1",
    "hang-disk w1", "hang-disk w1 for 3s", "slow-disk w1 by 2s", "slow-disk w1 by 2s for 3s",
    "stretch w1 -> w2 #1 to 50ms", "stretch w1 #1 to 2s", "stretch all", "stretch all 1s..2s #1",
]

# These bring their own moments.
TIMED = [
    "at 0s: cut w1 - db\nat 2s: heal",
    "at 1ms: pause w1 for 6s\nafter w1 resumes: timers first",
    "at 1ms: pause w1 for 6s\nafter w1 resumes: messages first",
    "before w1 writes #1: crash w1 for 1s\nafter w1 writes #1: expect w1 believes l",
    "seed 7\nevery 100ms..500ms: pause whoever holds l for 1s..3s",
    "group both = w1 w2\nevery 500ms: crash one of both for 1s",
    "seed 3\nnet w1 - db loss 90%",
    "at 500ms: restore db to 0s",
    "start w1 at 2s",
]

# What a search or `coverage` may try.
ALLOWED = [
    "may pause w1 up to 3s", "may pause w1", "may pause db", "may suspend w1 up to 3s",
    "may crash w1 up to 3s losing unsynced", "may crash db losing memory", "may crash db losing everything",
    "may partition w1 up to 3s holding", "may cut w1 -> db up to 3s", "may cut w1 - db holding",
    "may delay w1 -> db up to 3s", "may delay w1 - db", "may reorder w1 -> w2", "may reorder w1 - w2",
    "may drop w1 -> db", "may drop w1 - db", "may duplicate w1 -> db up to 3s", "may duplicate w1 - w2",
    "may reset w1 - db", "may timeout w1", "may slow db up to 3s", "may deploy w1 within 100ms", "may throw w1",
    "may hang-disk w1 up to 3s", "may slow-disk w1 up to 3s",
    "may step wall w1 up to 3s", "may skew w1 up to 1s", "may drift w1 up to 200000ppm",
    "may also hang-disk w1\nmay not step wall\nat most 1 fault",
    "may crash w1\nmay not restart w1",
    "may crash w1 w2\nat most 1 of w1 w2 lost",
    "may pause w1\nmay drop w1 - db\nat most 2 faults\nat most 1 pause",
    "test at 1s: pause w1 for 3s\ntest before w1 writes: crash w1\ntest after w1 writes: crash db",
]

# Without faults, w1 takes just over 1s by its wall clock, and w2 has got each note once and in order.
PROBE = """\
fencepost 2
case today
lock l central ttl 10s
store db n 0
node w1 w2
net w1 -> w2 delay 1ms datagram
until 20s
w1:
  let began = wall
  acquire l
  write db/n 1
  send w2 "note" n 1
  send w2 "note" n 2
  work 1s
  read db/n as n
  let my.n = n
  save my.n
  effect "mail"
  on timeout: stop
  release l
  if wall - began > 1s and wall - began < 1100ms: let my.on_time = 1
w2:
  let my.notes = 0
  repeat 3:
    receive "note" within 1s as note
    on timeout: break
    let my.notes = my.notes * 10 + note.n
at end: expect w1.my.on_time = 1 and w1.my.n = 1 and w2.my.notes = 12
ignore rule any-start-time
"""
MOMENTS_OF_PROBE = ["after w1 acquires l", "at 1ms", "before w1 writes db/n", "every 1ms..2s"]
FORMS = len(SCRIPTED) + len(TIMED) + len(ALLOWED)


def forms_at(moment):
    return [f"{moment}: {fault}" for fault in SCRIPTED] + TIMED + ALLOWED


def form_of(seed):
    """Any FORMS seeds in a row have all forms. Later rounds have other moments."""
    round_, form = divmod(seed - 1, FORMS)
    return forms_at(MOMENTS_OF_PROBE[round_ % len(MOMENTS_OF_PROBE)])[form]


def probe(seed):
    form = form_of(seed)
    text = f"{PROBE}{form}\n"
    if "stretch" in form:  # only then, or searches would find a range before any fault
        text = text.replace("work 1s", "work 1s..2s").replace("delay 1ms", "delay 1ms..50ms")
    if not form.startswith("may "):  # all default faults would take long
        text += "may drop w1 -> w2\n"
    return text


# A form in which the first pattern occurs fits only a design in which the second does.
NEEDS = {
    r"\bw2\b": r"(?m)^node w1 w2",
    r"\bdb\b": r"(?m)^store db(?! replicas)",
    r"\bl\b": r"(?m)^lock l (central|redis |quorum)",
    r"\bw1 (->|-) w2\b": r'send .*"note"',
    r"\bw1 writes\b": r"(?m)^ +write ",
    r"\btimeout\b": r"(?m)^ +effect ",
    r"\bthrow\b": r"(?m)^ +work ",
    r"-disk\b": r"(?m)^ +save ",
    r"\bstretch\b": r"1s\.\.2s",
    r"\bevery\b|\bloss\b": r"(?m)^until ",
}


def fits(form, text):
    return all(re.search(needed, text) for used, needed in NEEDS.items() if re.search(used, form))


def faulty(seed):
    draw = Draw(f"faulty {seed}")
    text = random_design(seed, TINY)
    moment = draw.pick("at 0s", "at 1ms", "at 1s", "before w1 writes", "after w1 writes", "every 2s..5s")
    forms = [form for form in forms_at(moment) if fits(form, text)]
    scripted = [form for form in forms if form not in ALLOWED] or forms_at("at 1ms")[:2]
    allowed = [form for form in forms if form in ALLOWED]
    return f"{text}{draw.choice(scripted)}\n{draw.choice(allowed)}\n"


REQUESTS = {
    "writes": ("store db n 0", "write db/n {}"),
    "updates": ("table items at db\n  row a n 0", "update items/a set n {}"),
}
CUT_SHORT = list(product(["pause w1", "drop w1 - db"], [1, 2, 3], ["crash", "pause"], REQUESTS))


def cut_short(seed):
    allowed, count, fault, verb = CUT_SHORT[(seed - 1) % len(CUT_SHORT)]
    declaration, request = REQUESTS[verb]
    lines = ["fencepost 2", declaration, "node w1", "w1:", *(f"  {request.format(n + 1)}" for n in range(count)),
             f"before w1 {verb} #{count}: {fault} w1", f"may {allowed}"]
    return "\n".join(lines) + "\n"
