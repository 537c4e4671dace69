# SPDX-License-Identifier: MIT
"""Writes what real replicas did as a scenario, which is as expected only if the model does the same.

Client a writes each answer to seen/a. After each turn the file expects the answers so far, and all that each replica
showed. Its case names the rules that the real servers broke.
"""
from failover_story import DATA_WRITES, FAILURES, LOCK_WRITES, WAITS, Answer, Step, Story, Turn
from failover_verdict import lost_writes, verdict
from scenario import any_write, indented

TURN_SECONDS = 10
BRIEF_SECONDS = 1000  # longer than the turns of any story together
LONG = "10h"
NOON = 12 * 3600  # what a wall clock shows at the start

TAKE = "insert locks/{key} who me ends now + %s or update set who me ends now + %s where ends < now"
REDIS = {
    "set": "write kv/{key} {turn}",
    "get": "read kv/{key} as got",
    "incr": "insert t/{key} v 1 or update set v v + 1 as r",
    "lock": TAKE % (LONG, LONG),
    "lease": TAKE % (f"{BRIEF_SECONDS}s", f"{BRIEF_SECONDS}s"),
    "renew": f"update locks/{{key}} set ends now + {LONG} where who = me and ends >= now",
    "unlock": "delete locks/{key} where who = me and ends >= now",
}
POSTGRES = {
    "set": "insert t/{key} v {turn} or update set v {turn} within forever",
    "get": "read t/{key} as r",
    "incr": REDIS["incr"] + " within forever",
    "lock": "acquire {key} try",
    "unlock": "release {key}",
    "hold": "read t/{key} for update nowait",
    "commit": "update t/{key} set v {turn}",
}
OPERATOR = {"promote": "promote db.{0}", "attach": "attach db.{0} to db.{1}", "async": "configure db.{0} async"}
# Each with the step that ends it.
FAULTS = {"cut": ("cut db.{0} - db.{1}", "heal"), "kill": ("crash db.{0}", "restart"),
          "pause": ("pause db.{0}.apply", "resume")}


def literal(value: Answer) -> str:
    return "none" if value is None else f'"{value}"' if isinstance(value, str) else str(value)


class Writer:
    def __init__(self, story: Story, turns: list[Turn]) -> None:
        self.story = story
        self.turns = turns
        self.redis = story.system == "Redis"
        self.stored = story.keys(("set",)) if self.redis else []  # So the stories test stores as well as tables.

    def start(self, number: int) -> int:
        outwaits = sum(turn.step.verb == "outwait" for turn in self.turns[:number])
        return number * TURN_SECONDS + outwaits * BRIEF_SECONDS

    def comment(self, turn: Turn) -> str:
        late = f", at {self.start(turn.answered)}s" if turn.answered > turn.number else ""
        lost = ", and lost" if turn in lost_writes(self.story, self.turns) else ""
        answer = f" -> {'none' if turn.answer is None else turn.answer}{late}{lost}" if turn.step.client else ""
        return f"# {self.start(turn.number)}s {turn.step.text}{answer}"

    def declarations(self) -> list[str]:
        story, locks = self.story, self.story.keys(LOCK_WRITES)
        options = [f"sync {story.sync}" if story.sync else "async"] + (["reads early"] if self.redis else [])
        if story.max_lag:
            options += ["needs 1 within " + (f"{BRIEF_SECONDS}s" if story.max_lag == "brief" else LONG)]
        lines = [f"server db replicas {story.replicas} " + " ".join(options), "store seen"]
        lines += ["store kv at db"] if self.stored else []
        lines += ["table t at db"] if story.keys(DATA_WRITES) != self.stored else []
        if self.redis and locks:
            lines += ["table locks at db", "  as lock owner who until ends"]
        else:
            lines += [f"lock {key} advisory database db" for key in locks]
        return lines + (any_write("db.1.term >= 0") if locks else [])

    def statement(self, turn: Turn) -> str:
        return (REDIS if self.redis else POSTGRES)[turn.step.verb].format(key=turn.step.key, turn=turn.number)

    def handlers(self, step: Step) -> list[str]:
        value = '"ok"' if step.verb not in ("get", "incr") else "got" if step.key in self.stored else "r.v"
        errors = {error: None if (step.verb, error) == ("get", "refused") else error for error in FAILURES}
        return [f"on ok: let answer = {value}",
                *(f"on {error}: let answer = {literal(answer)}" for error, answer in errors.items())]

    def program(self, client: str) -> list[str]:
        """It outlasts the story, because its end would close its connection."""
        turns = [turn for turn in self.turns if turn.step.client == client]
        waits = f"write seen/{client} {literal(WAITS)}"
        lines = []
        while turns:
            turn = turns.pop(0)
            lines += [f"wait until {self.start(turn.number)}s", waits, f"connect db.{turn.step.replica}"]
            body = [self.statement(turn)]
            if turn.step.verb == "hold":
                if turn.succeeded():
                    turn = turns.pop(0)
                    body += [f'write seen/{client} "ok"', f"wait until {self.start(turn.number)}s", waits,
                             self.statement(turn)]
                body = ["transaction db:", *indented(body)]
            lines += [*body, *self.handlers(turn.step), f"write seen/{client} answer"]
        return lines + [f"wait until {self.start(len(self.turns) + 2)}s"]

    def operator(self) -> list[str]:
        return [line for turn in self.turns if turn.step.verb in OPERATOR for line in (
            f"wait until {self.start(turn.number)}s",
            OPERATOR[turn.step.verb].format(turn.step.replica, turn.step.other))]

    def fault(self, turn: Turn) -> str:
        step = turn.step
        words, undo = FAULTS[step.verb]
        ends = [later.number for later in self.turns[turn.number:] if later.step.verb == undo
                and {later.step.replica, later.step.other} == {step.replica, step.other}]
        lasts = f" for {self.start(ends[0]) - self.start(turn.number)}s" if ends else ""
        loses = " losing everything" if step.verb == "kill" and self.redis else ""
        return f"at {self.start(turn.number)}s: {words.format(step.replica, step.other)}{lasts}{loses}"

    def expectations(self, turn: Turn) -> list[str]:
        end = self.start(turn.number) + TURN_SECONDS - 1
        facts = [f"seen/{asked.step.client} = {literal(asked.answer if asked.answered == turn.number else WAITS)}"
                 for asked in self.turns[:turn.number] if asked.step.client and not 0 < asked.answered < turn.number]
        for replica, view in turn.views.items():
            shown = [f"db.{replica}.role = " + literal("primary" if view.primary else "standby")]
            for key in self.story.keys(DATA_WRITES):
                cell = f"kv.{replica}/{key}" if key in self.stored else f"t.{replica}/{key}.v"
                shown += [f"{cell} = {literal(view.values.get(key))}"]
            for key in self.story.keys(LOCK_WRITES) if self.redis else []:
                row = f"locks.{replica}/{key}"
                shown += [f'{row}.who = "{view.owners[key]}" and {row}.ends > {NOON + end}s' if key in view.owners
                          else f"({row}.who = none or {row}.ends < {NOON + end}s)"]
            facts += [" and ".join(shown)]
        return [f"at {end}s: expect {fact}" for fact in facts]

    def text(self) -> str:
        story, turns = self.story, self.turns
        programs = {client: self.program(client) for client in sorted({turn.step.client for turn in turns} - {""})}
        programs |= {"operator": self.operator()} if self.operator() else {}
        lines = ["fencepost 2", *map(self.comment, turns), f'scenario "{story.name}, as {story.system} played it"']
        lines += [f"case real {verdict(story, turns)}", "ignore rule right-result", "ignore rule only-holder-works"]
        lines += [f"until {self.start(len(turns) + 1)}s", *self.declarations(), "node " + " ".join(programs)]
        for node, program in programs.items():
            lines += [f"{node}:", *indented(program)]
        lines += [self.fault(turn) for turn in turns if turn.step.verb in FAULTS]
        return "\n".join(lines + [line for turn in turns for line in self.expectations(turn)]) + "\n"
