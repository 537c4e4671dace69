# SPDX-License-Identifier: MIT
"""The shapes of whole programs. Each takes a scope whose `room` is the number of steps to draw inside the shape."""
from design import Maker, Scope, indent


def for_ever(s, body):
    s.uses("endless")
    if s.draw.chance(0.7):
        return [f"repeat every {s.draw.pick('1s', '2s', '2s', '3s', '5s')}:"] + indent(body)
    return ["repeat:"] + indent([f"wait {s.draw.pick('1s', '1500ms', '2s')}"] + body)


def some_rounds(s, body):
    return for_ever(s, body) if "service" in s.features else ["repeat 2:"] + indent(body)


def prelude(s):
    return s.steps(1) if s.draw.chance(0.3) else []


def maybe_keep(s, what):
    return [f"keep {what}"] * s.draw.chance(0.4)


def straight(s):
    return s.steps(s.room)


def periodic(s):
    return prelude(s) + for_ever(s, s.having("loop").steps(s.room))


def poller(s):
    """Waits until the node `user` has set a key."""
    s.uses("user")
    x = s.variable()
    poll = [f"read {s.design.key('a')} as {x}", "on failure: continue"]
    if "service" not in s.features:
        return for_ever(s, poll + [f"if {x} > 0: break"]) + s.steps(s.room)
    return for_ever(s, poll + [f"if {x} = 1:"] + indent(s.having("loop").steps(s.room)))


def critical_section(s):
    s.uses("lock")
    return prelude(s) + ["acquire l"] + maybe_keep(s, "l") + s.having("holder").steps(s.room) + ["release l"]


def lock_in_each_round(s):
    s.uses("lock")
    body = [f"acquire l {s.draw.pick('try', 'within 2s')}", "on failure: continue"] + maybe_keep(s, "l")
    return some_rounds(s, body + s.having("holder", "loop").steps(s.room) + ["release l", "on failure: go on"])


def leader(s):
    s.uses("lock")
    return prelude(s) + ["acquire l", "keep l"] + for_ever(s, s.having("holder", "loop").steps(s.room))


def job_steps(s):
    inner = s.having("job", "loop")
    lines = inner.steps(s.room)
    if s.draw.chance(0.5):
        s.uses("charge")
        lines.append('effect "charge" key job')
    if s.draw.chance(0.3):
        lines += [f"if {s.condition()}:", "  fail job", "  continue"]
    return lines + inner.request("complete job")


def queue_worker(s):
    s.uses("queue")
    claim = [f"claim q {s.draw.pick('try', 'within 2s')} as job", "on failure: continue"]
    return some_rounds(s, claim + maybe_keep(s, "job") + job_steps(s))


def batch_worker(s):
    s.uses("queue")
    return ["claim q 2 within 2s as batch", "on failure: stop", "for job in batch:"] + indent(job_steps(s))


def table_worker(s):
    """A queue that the design has built from a table."""
    s.uses("tasks")
    claim = ['update first tasks set who me where who = none as task', "on failure: continue"]
    return some_rounds(s, claim + s.having("loop").steps(s.room) + ["finish task"])


SHAPES = [
    Maker(4, straight),
    Maker(4, periodic, "service"),
    Maker(3, poller),
    Maker(5, critical_section),
    Maker(3, lock_in_each_round),
    Maker(8, leader, "service"),
    Maker(4, queue_worker),
    Maker(2, batch_worker, "built-in"),
    Maker(1, table_worker),
]


def main_thread(s):
    return s.draw.weighted([shape for shape in SHAPES if s.features.issuperset(shape.needs.split())]).make(s)


def side_thread(s):
    if "service" in s.features:
        return for_ever(s, s.having("loop").steps(s.room))
    return [f"wait {s.draw.pick('2s', '4500ms', '9s', '17s')}"] + s.steps(s.room)


def shutdown_hook(s):
    s.uses("deployments")
    return ["on sigterm:", f"  let {s.shared_variable()} = 1"]


def user(s):
    """Changes the key that the workers poll, at a time that is no multiple of their periods."""
    key = s.design.key("a")
    lines = [f"wait {s.draw.pick('1500ms', '4700ms', '8300ms', '11300ms')}", f"write {key} 1"]
    return lines + [f"wait {s.draw.span()}", f"write {key} 0"] * s.draw.chance(0.4)


def missing_partner(s):
    """A message needs both a sender and a receiver."""
    if "receive" in s.design.used:
        return ['send others "note" n 1']
    return ["repeat 3:", '  receive "note" within 5s as note', "  on timeout: break",
            f"  let {s.shared_variable()} = note.n"]


def write_program(design, heading, make, steps=0):
    scope = Scope(design, design.features, room=steps)
    lines = make(scope)
    design.programs[heading] = [f"let {name} = 0" for name in sorted(scope.variables)] + lines


def write_programs(design, steps):
    draw, workers = design.draw, design.workers

    def thread(name, nodes=workers):
        return ", ".join(node + name for node in nodes)

    write_program(design, thread(""), main_thread, steps)
    if "side-thread" in design.features:
        write_program(design, thread(".side", draw.pick(workers, workers[:1])), side_thread, 2)
    if "deployments" in design.features and draw.chance(0.4):
        write_program(design, thread(".hook"), shutdown_hook)
    if ("send" in design.used) != ("receive" in design.used):
        write_program(design, thread(".mail"), missing_partner)
    if "user" in design.used or draw.chance(0.2):
        write_program(design, "user", user)

    main = design.programs[thread("")]
    main[:0] = [f"let {name} = 0" for name in sorted(design.shared)]
    if draw.chance(0.08):
        main.insert(0, "on failure: stop")
