# SPDX-License-Identifier: MIT
"""Makes a difference small. The server plays each smaller story anew, so the result is still what it really does."""
from collections.abc import Callable, Iterator
from dataclasses import replace
from itertools import islice

from story import CLIENTS, ENDS, Columns, Outcome, Step, Story, Term


def transactions(story: Story) -> Iterator[list[int]]:
    """The places of the steps of each."""
    for client in CLIENTS:
        own = [place for place, step in enumerate(story.steps) if step.client == client]
        begins = [i for i, place in enumerate(own) if story.steps[place].verb == "begin"]
        ends = [i for i, place in enumerate(own) if story.steps[place].verb in ENDS]
        yield from (own[first:last + 1] for first, last in zip(begins, ends))


def cuts(story: Story) -> Iterator[list[int]]:
    """Steps that can go together: a client, a transaction, a statement, or a begin with its end."""
    for client in CLIENTS:
        yield [place for place, step in enumerate(story.steps) if step.client == client]
    blocks = list(transactions(story))
    yield from blocks
    needed = {place for block in blocks for place in (block if len(block) == 3 else (block[0], block[-1]))}
    yield from ([place] for place in range(len(story.steps)) if place not in needed)
    yield from ([block[0], block[-1]] for block in blocks)


def simpler_columns(columns: Columns) -> Iterator[Columns]:
    for i, (name, term) in enumerate(columns):
        if term.form != "number":
            yield columns[:i] + ((name, Term("number", number=9 if name == "v" else 0)),) + columns[i + 1:]


def simpler_steps(step: Step) -> Iterator[Step]:
    if step.where:
        yield replace(step, where=None)
        if step.where.form in ("and", "or"):
            yield from (replace(step, where=part) for part in step.where.parts)
    if step.order:
        yield replace(step, order="")
    if step.mode:
        yield replace(step, mode="")
    if len(step.sets) > 1:
        yield replace(step, sets=step.sets[:1])
    yield from (replace(step, sets=sets) for sets in simpler_columns(step.sets))
    yield from (replace(step, values=values) for values in simpler_columns(step.values))


def smaller_stories(story: Story) -> Iterator[Story]:
    for cut in cuts(story):
        if 0 < len(cut) < len(story.steps):
            yield replace(story, steps=tuple(step for place, step in enumerate(story.steps) if place not in cut))
    if len(story.rows) > 1 and not any(len(story.rows) + 1 in step.keys() for step in story.steps):
        yield replace(story, rows=story.rows[:-1])
    for place, step in enumerate(story.steps):
        for simpler in simpler_steps(step):
            yield replace(story, steps=story.steps[:place] + (simpler,) + story.steps[place + 1:])


def shrink(outcome: Outcome, difference: Callable[[Story], Outcome | None]) -> Outcome:
    """After a success it goes on from the same place in the list. It ends when a whole round has changed nothing."""
    while True:
        before, tried = outcome, 0
        while story := next(islice(smaller_stories(outcome.story), tried, None), None):
            if smaller := difference(story):
                outcome = smaller
            else:
                tried += 1
        if outcome is before:
            return outcome
