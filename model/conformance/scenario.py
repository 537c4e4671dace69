# SPDX-License-Identifier: MIT
"""Writes what PostgreSQL did as a scenario, which holds only if the model does the same.

Turn N begins at N * 10s. Its client writes the answer to seen/aN, if it is client a. The file expects each answer at
the end of the turn in which it came, and none a turn earlier if the step waited.
"""
from spelling import TURN_SECONDS, as_fence, as_sql
from story import ADVISORY, CLIENTS, Outcome, Row, Turn


def any_write(always_true: str) -> list[str]:
    """It replaces the built-in rule, which would rightly blame such a client."""
    return ['rule no-stale-write "a client may write without its lock"', f"  at end: expect {always_true}"]


def start(turn: int) -> str:
    return f"{turn * TURN_SECONDS}s"


def end(turn: int) -> str:
    return f"{(turn + 1) * TURN_SECONDS - 1}s"


def slot(turn: Turn) -> str:
    return f"seen/{turn.step.client}{turn.number}"


def indented(lines: list[str]) -> list[str]:
    return ["  " + line for line in lines]


def comment(turn: Turn) -> str:
    answer = "waits for ever" if turn.answer is None else str(turn.answer).replace("Row", "")
    late = f", at {start(turn.answered)}" if turn.answered > turn.number else ""
    return f"# {start(turn.number)} {turn.step.client}: {as_sql(turn.step)} -> {answer}{late}"


def statement(turn: Turn, alone: bool) -> list[str]:
    step, write = turn.step, f"write {slot(turn)}"
    if step.verb == "count":
        return [f"{write} ({as_fence(step)})"]
    if isinstance(turn.answer, Row):
        lines = [as_fence(step) + " as r", "on ok:", *indented([f"{write}-{name} r.{name}" for name in Row._fields])]
    else:
        lines = [as_fence(step), f'on ok: {write} "ok"']
    errors = ["not-holder"] if step.verb == "unlock" else ["refused", "conflict"] if alone else ["refused"]
    return lines + [f'on {error}: {write} "{error}"' for error in errors]


def transaction(turns: list[Turn]) -> list[str]:
    """Takes one transaction off the turns. It ends with a commit, a rollback, a conflict or an endless wait."""
    last = turns.pop(0)
    head = "transaction db repeatable:" if last.step.mode else "transaction db:"
    body: list[str] = []
    while turns and last.answer != "conflict":
        last = turns.pop(0)
        body.append(f"wait until {start(last.number)}")
        if last.step.verb == "commit":
            return [head, *indented(body), f'on ok: write {slot(last)} "ok"', "on conflict: go on"]
        if last.step.verb == "rollback":
            return [head, *indented(body + ["rollback"]), "on conflict: go on"]
        body += statement(last, alone=False)
    return [head, *indented(body), f'on conflict: write {slot(last)} "conflict"']


def program(turns: list[Turn], after_all: int) -> list[str]:
    """It outlasts the story, because its end would close its connection."""
    lines = []
    while turns:
        lines.append(f"wait until {start(turns[0].number)}")
        lines += transaction(turns) if turns[0].step.verb == "begin" else statement(turns.pop(0), alone=True)
    return lines + [f"wait until {start(after_all)}"]


def expectations(turn: Turn, last: int) -> list[str]:
    if turn.step.verb in ("begin", "rollback"):
        return []
    if turn.answer is None:
        return [f"at {end(last)}: expect {slot(turn)} = none"]
    if isinstance(turn.answer, Row):
        cells = [(f"{slot(turn)}-{name}", str(value)) for name, value in zip(Row._fields, turn.answer)]
    else:
        cells = [(slot(turn), f'"{turn.answer}"' if isinstance(turn.answer, str) else str(turn.answer))]
    early = [f"at {end(turn.answered - 1)}: expect {cells[0][0]} = none"] if turn.answered > turn.number else []
    return early + [f"at {end(turn.answered)}: expect " + " and ".join(f"{cell} = {value}" for cell, value in cells)]


def final_table(outcome: Outcome) -> list[str]:
    facts = [f"(count t) = {len(outcome.table)}"]
    facts += [f"t/{row.id}.v = {row.v} and t/{row.id}.stamp = {row.stamp}" for row in outcome.table]
    return [f"at {end(len(outcome.turns))}: expect {fact}" for fact in facts]


def idle_node(outcome: Outcome) -> list[str]:
    """A file may name only rows that it lists or could insert, and release only locks that it could acquire."""
    steps = [turn.step for turn in outcome.turns]
    missing = {key for step in steps for key in step.keys() if key > len(outcome.story.rows)}
    missing -= {step.key for step in steps if step.values}
    untaken = {step.key for step in steps if step.verb == "unlock"}
    untaken -= {step.key for step in steps if step.verb in ("lock", "try")}
    never = [f"insert t/{key} id {key} v 0 stamp 0" for key in missing] + [f"acquire l{key}" for key in sorted(untaken)]
    return ["node idle", "idle:", *indented([f"if 0 = 1: {line}" for line in never])] if never else []


def scenario(outcome: Outcome) -> str:
    turns, last = outcome.turns, len(outcome.turns)
    programs = {client: own for client in CLIENTS if (own := [turn for turn in turns if turn.step.client == client])}
    locks = sorted({turn.step.key for turn in turns if turn.step.verb in ADVISORY})
    lines = ["fencepost 1", *map(comment, turns), f'scenario "Story {outcome.story.seed}, as PostgreSQL played it"']
    lines += ["case real holds", "ignore rule right-result", f"until {start(last + 1)}", "table t at db"]
    lines += [f"  row {key} id {key} v {v} stamp 0" for key, v in enumerate(outcome.story.rows, 1)]
    lines += [f"lock l{key} advisory database db" for key in locks] + (any_write("(count t) >= 0") if locks else [])
    lines += ["store seen", "node " + " ".join(programs), *idle_node(outcome)]
    for client, own in programs.items():
        lines += [f"{client}:", *indented(program(own, last + 2))]
    lines += [line for turn in turns for line in expectations(turn, last)] + final_table(outcome)
    return "\n".join(lines) + "\n"
