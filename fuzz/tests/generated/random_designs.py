# SPDX-License-Identifier: MIT
"""Random designs. A seed chooses the features and the programs; the declarations, requirements and faults follow from
what the programs use."""
from typing import NamedTuple

from design import Design, Draw, count_steps, indent
from programs import write_programs
from service_steps import SERVICE_STEPS
from steps import PLAIN_STEPS

MOST_STEPS = 30  # in one program


class Size(NamedTuple):
    """The values from which a design of this size draws."""
    name: str
    workers: list
    steps: list  # of the workers' program
    leases: list  # in seconds
    ends: list  # for `until`, in seconds
    may_lines: list
    features: dict  # probabilities, in addition to FEATURES
    tolerance: float  # the chance that a design is kept, for each costly trait beyond its first


NATURAL = Size("natural", workers=[1, 2, 2, 2, 3, 4], steps=[3, 5, 8, 12, 16, 22, 26], leases=[4, 6, 10],
               ends=[20, 20, 30, 60], may_lines=[1, 1, 2], tolerance=0.25,
               features={"side-thread": 0.25, "nested-loops": 0.3, "protocols": 0.3, "default-faults": 0.15})
# Small enough that a search without shortcuts can finish.
SMALL = Size("small", workers=[1, 2, 2, 2, 2, 2, 3], steps=[2, 3, 3, 4, 5, 6, 8], leases=[3, 4, 6],
             ends=[12, 15, 20], may_lines=[1], tolerance=0.1, features={"side-thread": 0.15, "protocols": 0.15})
# Small enough for a search with two faults. faults.py adds its faults.
TINY = Size("tiny", workers=[1, 1, 2, 2], steps=[1, 1, 2, 3, 5], leases=[3, 4], ends=[12], may_lines=[0],
            tolerance=0.1, features={"side-thread": 0.1, "protocols": 0.15})

# How often a design has each feature. The makers of steps and shapes name those that they need.
FEATURES = {
    "service": 0.35,  # its workers loop for ever
    "restarts": 0.2,
    "table": 0.3,
    "messages": 0.2,
    "replicas": 0.12,
    "exceptions": 0.2,
    "deployments": 0.15,
}

BUILT_IN_LOCKS = ["central ttl {ttl}s"] * 5 + ["quorum voters 3 ttl {ttl}s", "redis ttl {ttl}s"]
PROTOCOL_LOCKS = ["redis-nx ttl {ttl}s retry 1s", "etcd ttl {ttl}s retry 1s", "zookeeper ttl {ttl}s",
                  "advisory retry 1s", "central ttl {ttl}s permits 2", "custom retry 1s", "own-lease ttl {ttl}s"]
LOCKS_WITH_TOKENS = ("central ttl {ttl}s", "quorum", "etcd", "zookeeper", "custom", "own-lease")
PROTOCOL_QUEUES = ["sqs visibility {ttl}s renew 2s", "skip-locked lease {ttl}s"]

LEASE_ACTIONS = """\
  to acquire:
    update leases/l set owner me epoch epoch + 1 ends now + {ttl} where owner = none or ends < now as mine
    hold for {ttl} token mine.epoch
  to renew:
    update leases/l set ends now + {ttl} where owner = me and epoch = mine.epoch
    hold for {ttl}
  to release:
    update leases/l set owner none where owner = me"""
CUSTOM_LOCK = LEASE_ACTIONS + "\ntable leases\n  row l owner none epoch 0 ends 0s"
OWN_PROTOCOL = """\
protocol own-lease "A lease in one row"
  ttl DURATION = 10s
  retry DURATION = 1s
  table leases
    row l owner none epoch 0 ends 0s
""" + LEASE_ACTIONS.format(ttl="ttl")


def lock_lines(design, lock):
    lines = ["lock l " + lock.format(ttl=design.ttl)]
    if lock.startswith("custom"):
        lines += CUSTOM_LOCK.format(ttl=f"{design.ttl}s").splitlines()
    if lock.startswith("own-lease"):
        lines += OWN_PROTOCOL.splitlines()
    return lines


def queue_lines(design):
    draw = design.draw
    kind = "lease {ttl}s" + draw.pick("", " attempts 2")
    if "built-in" not in design.features:
        kind = draw.choice(PROTOCOL_QUEUES)
    jobs = " ".join(f'"j{i}"' for i in range(1, draw.randint(1, 3) + 1))
    return ["queue q " + kind.format(ttl=design.ttl), f"  job {jobs}"]


def store_line(design):
    replicas = ""
    if "replicas" in design.used:
        replicas = " replicas 2" + design.draw.pick("", " sync 1", " lag 500ms")
    values = "".join(f" {key} {value}" for key, value in sorted(design.keys.items()) if value is not None)
    return f"store db{replicas}{values}"


def table_lines(design):
    draw = design.draw
    owners = draw.sample(design.workers, len(design.workers)) + ["nobody"] * 3
    rows = [f'  row r{i + 1} who "{owners[i]}" n {draw.pick(0, 0, 1)} state "new"' for i in range(draw.randint(2, 4))]
    return ["table items at pg"] + rows


def declarations(design, lock, size):
    draw, used = design.draw, design.used
    lines = []
    if "lock" in used:
        lines += lock_lines(design, lock)
    if "queue" in used:
        lines += queue_lines(design)
    if "store" in used:
        lines.append(store_line(design))
    if "table" in used:
        lines += table_lines(design)
    if "tasks" in used:
        lines += ["table tasks", '  as queue owner who done state = "done"']
        lines += [f'  row t{i} state "ready" who none' for i in (1, 2)]

    restarts = "restarts" in design.features
    lines.append("node " + " ".join(design.workers) + " restart after 2s" * restarts)
    if "user" in design.programs:
        lines.append("node user")
    if draw.chance(0.15):
        lines.append(f"start {design.workers[-1]} at {draw.span()}")
    if "endless" in used or restarts or draw.chance(0.2):
        lines.append(f"until {draw.choice(size.ends)}s")
    return lines


def case_line(design):
    used = design.used
    safeguards = ["lease-check"] if "lease-check" in used else []
    if {"lock", "store"} <= used and "tokens" in design.features and design.draw.chance(0.7):
        safeguards.append("store-token")
    if used & {"lock", "queue"} and design.draw.chance(0.2):
        safeguards.append("stop-on-loss")
    if used & {"mail", "charge"} and design.draw.chance(0.5):
        safeguards.append("effect-key")
    return " ".join(["case today"] + ["with"] * bool(safeguards) + safeguards)


def requirements(design):
    """Each is one line, so that it can be taken out if it is false without any fault."""
    draw, keys = design.draw, design.keys
    choices = ["always: expect db/bad = 0"] * 4 * ("bad" in keys)
    for key in sorted(keys.keys() & {"a", "b", "n"}):
        choices += [f"always: expect db/{key} {draw.pick('< 2', '< 3', '< 20', 'never decreases')}",
                    f"at end: expect db/{key} {draw.pick('!= 3', '< 9', '>= 0')}"]
    for name in sorted(design.used & {"mail", "charge"}):
        choices.append(f'at end: expect effect "{name}" {draw.pick("at least once", "at most 4 times")}')
    if "table" in design.used:
        choices += ["always: expect no items where n > 4", 'at end: expect (count items where state = "done") < 3']
    choices += [f"always: expect w1.{name} != 3" for name in sorted(design.shared)]
    if "busy" in keys:
        choices.append("at end: expect db/busy = 0")
    # Some shortcuts apply only to files without requirements.
    lines = sorted(set(draw.sample(choices, min(len(choices), draw.pick(0, 1, 1, 2)))))
    if "busy" in keys and draw.chance(0.3):
        lines += ['rule ends "nothing stays busy"', "  always within 20s: expect db/busy = 0"]
    return lines


def may_lines(design, size):
    draw, used = design.draw, design.used
    if "default-faults" in design.features:
        return []
    who = draw.pick(" ".join(design.workers), " ".join(design.workers), "w1")
    bound = f"up to {draw.pick(2, design.ttl, design.ttl + 1, design.ttl + 3)}s"
    choices = [f"may {fault} {who} {bound}" for fault in ("pause", "pause", "pause", "crash", "crash", "suspend")]
    choices += [f"may step wall {who} {bound}"]
    servers = ["db"] * ("store" in used and "replicas" not in used) + ["pg"] * ("table" in used)
    if servers:
        server = draw.choice(servers)
        choices += [f"may {fault} {server} {bound}" for fault in ("pause", "crash", "slow")]
        choices += [f"may {fault} w1 -> {server} {bound}" for fault in ("cut", "delay", "duplicate")]
        choices += [f"may cut w1 - {server} {bound} holding", f"may drop w1 - {server}"]
    choices += ["may throw"] * 6 * ("exceptions" in used) + ["may deploy"] * 6 * ("deployments" in used)
    return sorted(set(draw.sample(choices, draw.choice(size.may_lines))))


def draw_design(draw, size):
    """The design with its programs, and the kind of its lock."""
    features = {name for name, probability in {**FEATURES, **size.features}.items() if draw.chance(probability)}
    features.add(draw.pick("transactions", "scripts"))  # a server cannot have both
    if "protocols" not in features:
        features.add("built-in")
    lock = draw.choice(BUILT_IN_LOCKS if "built-in" in features else PROTOCOL_LOCKS)
    if lock.startswith(LOCKS_WITH_TOKENS) and "permits" not in lock:
        features.add("tokens")
    count = max(draw.choice(size.workers), 2 if "messages" in features else 1)
    design = Design(draw, PLAIN_STEPS + SERVICE_STEPS, [f"w{i + 1}" for i in range(count)], features,
                    ttl=draw.choice(size.leases), care=draw.pick(0.2, 0.7, 1))
    write_programs(design, draw.choice(size.steps))
    return design, lock


def costly_traits(design, lock):
    """Each makes the searches several times as slow, even with their smallest budgets. So few designs have several."""
    used, features = design.used, design.features
    return sum([
        len(design.workers) >= 3,
        len(design.workers) >= 4,
        "endless" in used,
        "table" in used,
        "restarts" in features,
        "default-faults" in features,
        "lock" in used and lock.startswith("quorum"),
        "protocols" in features and bool(used & {"lock", "queue"}),
    ])


def is_usable(design):
    steps = [line.split()[0] for program in design.programs.values() for line in program]
    has_stakes = {"acquire", "claim", "write", "effect"}.intersection(steps)  # or else `check` refuses it
    return has_stakes and max(map(count_steps, design.programs.values())) <= MOST_STEPS


def random_design(seed, size):
    draw = Draw(f"{size.name} {seed}")
    while True:
        design, lock = draw_design(draw, size)
        if is_usable(design) and draw.chance(size.tolerance ** (costly_traits(design, lock) - 1)):
            break

    lines = ["fencepost 2", f'scenario "The {size.name} design {seed}"', case_line(design)]
    lines += declarations(design, lock, size)
    for heading, program in design.programs.items():
        lines += [heading + ":"] + indent(program)
    return "\n".join(lines + requirements(design) + may_lines(design, size)) + "\n"
