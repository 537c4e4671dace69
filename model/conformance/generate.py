# SPDX-License-Identifier: MIT
"""Makes a story from a seed. It uses few keys and values, so that statements meet."""
from collections.abc import Collection
from random import Random

from story import ADVISORY, CLIENTS, ENDS, Columns, Step, Story, Term

# What a model may lack: advisory locks, `insert ... or update`, and `update all` with `delete all`.
KINDS = ("advisory", "upsert", "all")

V = Term("v")
LOCKING = ("for update", "for update", "for update skip locked", "for update nowait")


class Author:
    def __init__(self, seed: int, without: Collection[str]) -> None:
        self.random = Random(seed)
        self.without = without
        self.rows = tuple(self.random.randrange(4) for _ in range(self.random.randint(1, 3)))
        # Most stories have no advisory locks, and some have little else.
        self.advisory_percent = 0 if "advisory" in without else self.random.choice((0, 0, 0, 0, 0, 0, 35, 90))
        self.locks = self.random.choice((1, 1, 2))

    def chance(self, percent: int) -> bool:
        return self.random.randrange(100) < percent

    def key(self, missing_percent: int = 12) -> int:
        return len(self.rows) + 1 if self.chance(missing_percent) else self.random.randint(1, len(self.rows))

    def constant(self) -> Term:
        return Term("number", number=self.random.randrange(4))

    def comparison(self) -> Term:
        if self.chance(15):
            return Term(self.random.choice(("=", "!=", ">")), (Term("id"), Term("number", number=self.key())))
        return Term(self.random.choice(("=", "!=", "<", "<=", ">", ">=")), (V, self.constant()))

    def condition(self) -> Term:
        form = self.random.choice(("plain",) * 6 + ("and", "or", "some", "no", "count", "cell", "now"))
        if form in ("and", "or"):
            return Term(form, (self.comparison(), self.condition()))
        if form in ("some", "no"):
            return Term(form, (self.comparison(),))
        if form == "count":
            return Term(self.random.choice(("<", "=", ">=")), (Term(form, (self.comparison(),)), self.constant()))
        if form == "cell":  # Never `!=`: it is true of none, but not of NULL.
            return Term(self.random.choice(("=", "<=", ">=")), (V, Term(form, number=self.key())))
        if form == "now":
            return Term(self.random.choice(("<", ">=")), (Term("stamp"), Term(form)))
        return self.comparison()

    def where(self) -> Term | None:
        return self.condition() if self.chance(45) else None

    def value(self, forms: tuple[str, ...]) -> Term:
        form = self.random.choice(forms)
        if form == "+":
            return Term(form, (V, Term("number", number=1)))
        if form == "count":
            return Term(form, (self.comparison(),))
        if form == "cell":
            return Term("+", (V, Term(form, number=self.key())))
        return Term(form) if form == "next" else self.constant()

    def values(self) -> Columns:
        stamp = Term("now" if self.chance(25) else "number")
        return ("v", self.value(("number", "number", "number", "next", "count"))), ("stamp", stamp)

    def sets(self, may_draw: bool = True) -> Columns:
        value = self.value(("number", "number", "+", "+", "+", "count", "cell") + ("next", "next") * may_draw)
        return (("v", value), ("stamp", Term("now"))) if self.chance(25) else (("v", value),)

    def statement(self, client: str) -> Step:
        verbs = ("read",) * 5 + ("update",) * 6 + ("delete", "delete", "insert", "insert", "count")
        verb = self.random.choice(verbs + (() if "upsert" in self.without else ("upsert",) * 3))
        if verb == "count":
            return Step(client, verb, where=self.where())
        if verb == "insert":
            return Step(client, verb, self.key(40), values=self.values())
        if verb == "upsert":
            values = self.values()
            # Two uses of `next` in a statement are one number, but two calls of nextval() are not.
            sets = self.sets(may_draw=values[0][1].form != "next")
            return Step(client, verb, self.key(35), values=values, sets=sets, where=self.where())
        sets = self.sets() if verb == "update" else ()
        mode = self.random.choice(LOCKING) if verb == "read" and self.chance(65) else ""
        if verb != "read" and "all" not in self.without and self.chance(22):
            return Step(client, verb, rows="all", sets=sets, where=self.where())
        if self.chance(50 if verb == "read" else 25):
            order = self.random.choice(("", "v", "v", "v down", "id down"))
            return Step(client, verb, rows="first", sets=sets, where=self.where(), order=order, mode=mode)
        return Step(client, verb, self.key(), sets=sets, where=None if verb == "read" else self.where(), mode=mode)

    def advisory(self, client: str, earlier: list[Step]) -> Step:
        """Mostly unlocks what the client has asked for, so that waiters get their turn."""
        key = self.random.randint(1, self.locks)
        balance = sum(-1 if step.verb == "unlock" else 1 for step in earlier
                      if step.verb in ADVISORY and step.key == key)
        if self.chance(70 if balance > 0 else 8):
            return Step(client, "unlock", key)
        return Step(client, "lock" if self.chance(70) else "try", key)

    def program(self, client: str) -> list[Step]:
        steps: list[Step] = []
        length = self.random.randint(3, 5)
        while len(steps) < length:
            if self.chance(self.advisory_percent):
                steps.append(self.advisory(client, steps))
            elif self.chance(40):
                steps.append(self.statement(client))
            else:
                steps.append(Step(client, "begin", mode="repeatable" if self.chance(35) else ""))
                for _ in range(self.random.randint(1, 3)):
                    steps.append(self.statement(client))
                    if self.chance(self.advisory_percent // 2):
                        steps.append(self.advisory(client, steps))
                steps.append(Step(client, "commit" if self.chance(80) else "rollback"))
        return steps

    def mixed(self, programs: list[list[Step]]) -> tuple[Step, ...]:
        """Commits come late, which makes waits. The first statement of a transaction mostly follows at once."""
        steps: list[Step] = []
        while programs := [program for program in programs if program]:
            program = self.random.choice([p for p in programs for _ in range(1 if p[0].verb in ENDS else 3)])
            steps.append(program.pop(0))
            if steps[-1].verb == "begin" and self.chance(70):
                steps.append(program.pop(0))
        return tuple(steps)


def generate(seed: int, without: Collection[str]) -> Story:
    author = Author(seed, without)
    clients = CLIENTS[:3 if author.chance(max(45, author.advisory_percent)) else 2]
    return Story(seed, author.rows, author.mixed([author.program(client) for client in clients]))
