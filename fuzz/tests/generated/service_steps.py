# SPDX-License-Identifier: MIT
"""Makers of the steps that need a feature of the design: a lock, a queue, a table, replicas or messages."""
from design import Maker, indent

# --- locks and queues ---


def check_lease(s):
    s.uses("lease-check")
    return s.request("check l")


def fence(s):
    s.uses("store")
    return s.request("fence db")


def force_release(s):
    return [f"if {s.variable()} > 0: force-release l"]


def heartbeat(s):
    return s.request("heartbeat job")


def enqueue(s):
    return s.request('enqueue q "extra"')


def reap(s):
    return s.request("reap q")


def requeue(s):
    return [f'if {s.variable()} > 0: requeue job "j1"']


# --- tables ---


def some_order(s):
    return s.draw.pick("", "", " by n", " by n down", " by who", " by who down")


def choose_row(s):
    s.uses("table")
    row, where = s.design.new_name("row"), s.draw.pick("", "", " where n < 2", ' where state = "new"')
    lines = s.request(f"read first items{where}{some_order(s)} as {row}", "refused")
    return lines + [f"if {row}.{s.draw.pick('who = me', 'who = me', 'who != me', 'n = 1')}:"] + s.block()


def change_rows(s):
    s.uses("table")
    return s.request(s.draw.pick(
        'insert items/[me] who me n 0 state "new"',
        'insert items/[me] who me n 0 state "new" or update set n n + 1 where n < 3',
        'insert items/[next] who me n 1 state "new" where (count items) < 6',
        f'update first items set state "done" who me where state = "new"{some_order(s)}',
        "update all items set n n + 1 where n < 3",
        "update items/r1 set n n + 1 where n < 4",
        'delete first items where state = "done"'), "refused")


def query_rows(s):
    s.uses("table")
    if s.draw.chance(0.3):
        return s.request("wait for some items where n > 0, within 2s", "timeout")
    return s.request(f'let {s.variable()} = count items where state = "{s.draw.pick("new", "done")}"')


def transaction(s):
    s.uses("table")
    row = s.design.new_name("row")
    body = [f"read items/r1{s.draw.pick('', ' for update', ' for update')} as {row}", f"work {s.draw.span()}",
            f"update items/r1 set n {row}.n + 1"] + [f"if {row}.n > 1: rollback"] * s.draw.chance(0.6)
    return [f"transaction pg{s.draw.pick('', '', ' repeatable')}:", *indent(body), f"on failure: {s.reaction()}"]


def script(s):
    s.uses("table")
    row = s.design.new_name("row")
    body = [f"read items/r1 as {row}", f"if {row}.n < 2:", "  update items/r1 set n n + 1 who me"]
    return ["script pg:", *indent(body), f"on failure: {s.reaction()}"]


def session(s):
    """A row that lasts as long as its session, as an ephemeral node does in ZooKeeper."""
    s.uses("table")
    name, has_ttl = s.design.new_name("session"), s.draw.chance(0.6)
    lines = [f"open pg ttl {s.design.ttl}s as {name}", f"keep {name}"] if has_ttl else [f"open pg as {name}"]
    lines += s.request(f'insert items/[me] who me n 0 state "new" of {name}', "refused")
    return lines + [f"work {s.draw.span()}"] + s.request(f"close {name}")


# --- replicas ---


def on_replicas(s, *steps):
    """The steps come after a write, so that the replicas have data to lose."""
    s.uses("replicas")
    return [line for step in (f"write {s.design.key()} {s.value()}", *steps) for line in s.request(step)]


def switch_over(s):
    return on_replicas(s, "demote db.1", "promote db.2", "attach db.1 to db.2")


def fail_over(s):
    return on_replicas(s, f"power-off db.1{s.draw.pick('', ' for 5s')}", "promote db.2")


def configure(s):
    return on_replicas(s, f"configure db.1 {s.draw.pick('async', 'sync 1', 'without db.2')}")


def read_standby(s):
    return on_replicas(s) + ["connect db.2"] + s.request(f"read {s.design.key()} as {s.variable()}") + ["connect db"]


# --- messages ---


def broadcast(s):
    s.uses("send")
    return [f'send others "note" n {s.variable()}']


def send_to_each(s):
    s.uses("send")
    peer = s.design.new_name("peer")
    body = [f'send [{peer}] "note" n 1'] + [f"wait {s.draw.span()}"] * s.draw.chance(0.5)
    return [f"for {peer} in others:"] + indent(body)


def receive(s):
    s.uses("receive")
    note = s.design.new_name("note")
    return [f'receive "note" within {s.draw.span()} as {note}', f"on timeout: {s.reaction()}",
            f"if {note}.n = 1: let {s.variable()} = 1"]


def lead(s):
    return [f"if {s.condition()}:"] + indent([f"lead term {s.variable()} + 1", f"work {s.draw.span()}", "resign"])


SERVICE_STEPS = [
    Maker(4, check_lease, "holder"),
    Maker(4, fence, "holder tokens"),
    Maker(2, force_release, "holder built-in"),
    Maker(8, heartbeat, "job built-in"),
    Maker(5, enqueue, "job"),
    Maker(5, reap, "job built-in"),
    Maker(5, requeue, "job built-in"),
    Maker(16, choose_row, "table block"),
    Maker(24, change_rows, "table"),
    Maker(8, query_rows, "table"),
    Maker(16, transaction, "table transactions"),
    Maker(16, script, "table scripts"),
    Maker(10, session, "table"),
    Maker(8, switch_over, "replicas"),
    Maker(8, fail_over, "replicas"),
    Maker(8, configure, "replicas"),
    Maker(8, read_standby, "replicas"),
    Maker(16, broadcast, "messages"),
    Maker(12, send_to_each, "messages"),
    Maker(24, receive, "messages"),
    Maker(8, lead, "messages"),
]
