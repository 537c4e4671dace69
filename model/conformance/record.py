# SPDX-License-Identifier: MIT
"""Chooses a few stories that together show each kind of statement, for a test that needs no server."""
from scenario import scenario
from story import ENDS, Outcome

STORIES_MAX = 48

HEAD = """\
# Stories as PostgreSQL played them. They are replayed on the model, without a server.
# `make conformance RECORD=yes` writes this file.
"""


def features(outcome: Outcome) -> set[tuple[str, ...]]:
    """Each kind of statement with each kind of answer, and what was used in a step that waited."""
    found: set[tuple[str, ...]] = set()
    isolation: dict[str, str] = {}
    for turn in outcome.turns:
        step = turn.step
        if step.verb == "begin":
            isolation[step.client] = step.mode or "plain"
        kind = (step.verb, step.rows, step.mode)
        waited = "waited" if turn.answered > turn.number else "at once"
        found.add((*kind, waited, turn.answer if isinstance(turn.answer, str) else type(turn.answer).__name__))
        found.add((*kind, waited, isolation.get(step.client, "alone")))
        found.add((step.verb, "by", step.order))
        for place, term in [*step.values, *step.sets, ("where", step.where)]:
            found.update((place, part.form, waited) for part in (term.walk() if term else ()))
        if step.verb in ENDS or turn.answer == "conflict":
            isolation.pop(step.client, None)
    return found


def recording(outcomes: list[Outcome]) -> str:
    """Again and again, takes the story that shows the most that is new."""
    shown = [features(outcome) for outcome in outcomes]
    unseen = {feature for found in shown for feature in found}
    chosen: list[int] = []
    while unseen and len(chosen) < STORIES_MAX:
        chosen.append(max(range(len(outcomes)), key=lambda i: len(shown[i] & unseen)))
        unseen -= shown[chosen[-1]]
    return "\n".join([HEAD, *(scenario(outcomes[i]) for i in sorted(chosen))])
