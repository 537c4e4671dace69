# SPDX-License-Identifier: MIT
"""The state of a random design while it is being written.

A name that is declared but never used is an error. So a step asks the design for each name that it uses, and the design
declares only those. For the same reason, a step that has been made must not be thrown away.
"""
import random
from dataclasses import dataclass, field, replace
from typing import Callable, NamedTuple

# The short times add up to less than a lease, so that most designs work if there is no fault.
SPANS = ["100ms", "300ms", "500ms", "700ms", "1s", "1s", "1s", "2s", "3s"]
DEEPEST_BLOCK = 2


class Draw(random.Random):
    def chance(self, probability):
        return self.random() < probability

    def pick(self, *choices):
        return self.choice(choices)

    def weighted(self, rows):
        return self.choices(rows, [row.weight for row in rows])[0]

    def span(self):
        return self.choice(SPANS)


class Maker(NamedTuple):
    """A row in a table of makers. `make` takes a scope and returns lines. The scope must have all that it `needs`."""
    weight: int
    make: Callable
    needs: str = ""


def indent(lines):
    return ["  " + line for line in lines]


def count_steps(lines):
    """Handlers and `else` are parts of the step above them."""
    return sum(line.split()[0] not in ("on", "else", "else:") for line in lines)


@dataclass
class Design:
    draw: Draw
    makers: list
    workers: list
    features: set  # what this design is about; see FEATURES in random_designs.py
    ttl: int  # of its locks, jobs and sessions, in seconds
    care: float  # how often a request has a handler
    used: set = field(default_factory=set)  # what its steps have used, and what must therefore be declared
    keys: dict = field(default_factory=dict)  # the keys of the store `db`, with their first values
    shared: set = field(default_factory=set)  # its `my.` variables
    programs: dict = field(default_factory=dict)  # the lines below each heading, such as "w1, w2"
    names: int = 0

    def key(self, name=None, first=0):
        name = name or self.draw.pick("a", "a", "b", "n")
        self.used.add("store")
        self.keys.setdefault(name, first)
        return f"db/{name}"

    def new_name(self, stem):
        self.names += 1
        return f"{stem}{self.names}"


@dataclass
class Scope:
    """A place in a program. `features` are those of the design, and those of the place: "loop", "holder" and "job"."""
    design: Design
    features: set
    variables: set = field(default_factory=set)  # of the whole program, which sets each to 0 at its top
    depth: int = 0
    room: int = 0  # how many more steps are wanted here

    @property
    def draw(self):
        return self.design.draw

    def uses(self, *what):
        self.design.used.update(what)

    def having(self, *features):
        return replace(self, features=self.features | set(features))

    def room_for_blocks(self):
        """Makers need "block" for an indented block, and "long-loop" for a loop of many rounds."""
        if self.depth >= DEEPEST_BLOCK:
            return set()
        if "loop" in self.features and "nested-loops" not in self.features:
            return {"block"}
        return {"block", "long-loop"}

    def steps(self, count):
        """At least so many steps. The last maker may write a few more."""
        features = self.features | self.room_for_blocks()
        makers = [maker for maker in self.design.makers if features.issuperset(maker.needs.split())]
        lines = []
        while count_steps(lines) < max(count, 1):
            lines += self.draw.weighted(makers).make(replace(self, room=count - count_steps(lines)))
        return lines

    def block(self, *features):
        """A few indented steps, for the inside of an `if` or a loop."""
        inner = replace(self.having(*features), depth=self.depth + 1)
        return indent(inner.steps(self.draw.randint(1, max(1, min(self.room - 1, 6)))))

    def variable(self):
        name = self.draw.pick("x", "x", "y")
        self.variables.add(name)
        return name

    def shared_variable(self):
        name = self.draw.pick("my.mode", "my.mode", "my.seen")
        self.design.shared.add(name)
        return name

    def value(self):
        if self.draw.chance(0.4):
            return self.draw.pick("1", "2")
        return self.draw.pick("{}", "{} + 1", "({} + 1) % 3").format(self.variable())

    def condition(self):
        if self.draw.chance(0.1):
            return f'me = "{self.draw.choice(self.design.workers)}"'
        if self.draw.chance(0.2):
            return f"{self.shared_variable()} = {self.draw.pick(1, 1, 2)}"
        return f"{self.variable()} {self.draw.pick('= 0', '= 1', '= 1', '> 0', '> 1', '!= 0', '< 2', '% 2 = 1')}"

    def mark(self):
        """A step that leaves a trace, so that a requirement can tell that a run came here."""
        return f"write {self.design.key('bad')} 1"

    def reaction(self):
        """The step of a handler."""
        if self.draw.chance(0.2):
            return "let {0} = {0} + 1".format(self.variable())
        if self.draw.chance(0.1):
            return f"let {self.shared_variable()} = 1"
        if self.draw.chance(0.1):
            return self.mark()
        if "loop" in self.features and self.draw.chance(0.4):
            return self.draw.pick("continue", "continue", "break")
        return self.draw.pick("go on", "go on", "go on", "stop", f"wait {self.draw.span()}")

    def request(self, line, *usual_errors):
        """A step that can fail. It always handles the errors that need no fault, and sometimes the others."""
        lines = [line] + [f"on {error}: {self.reaction()}" for error in usual_errors]
        if self.draw.chance(self.design.care):
            lines.append(f"on failure: {self.reaction()}")
        return lines
