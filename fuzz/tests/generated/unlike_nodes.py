# SPDX-License-Identifier: MIT
"""Designs with two nodes that share a program, and still differ in one way.

Symmetry reduction tries only one order of nodes that are alike. If it overlooks a difference, it loses harm that needs
one role, one order and one fault, and random designs hardly ever have that pattern. Here each design has it: the harm
needs one particular node to get the lock first, and to crash. Each difference comes in both orders of declaration, so
that in one of them the harm is not in the order that the file has.

To add a way in which nodes can differ, add a row to DIFFERENCES.
"""
from typing import NamedTuple

from design import Draw, indent

LOCKS = ["central ttl 10s", "central ttl 4s", "redis ttl 6s"]


class Roles(NamedTuple):
    """The condition `is_reader` gives the nodes two roles. The reader can see that the other left work half done."""
    name: str
    is_reader: str
    steps: str = ""  # before the lock
    lines: str = ""  # of the file
    options: str = ""  # of the node b

    def program(self, work):
        return self.steps.splitlines() + [
            "acquire m",
            f"if {self.is_reader}:",
            "  read db/busy as busy",
            "  if busy = 1: write db/bad 1",
            "else:",
            "  write db/busy 1",
            f"  work {work}",
            "  write db/busy 0",
            "release m"]

    def rest(self):
        return ["store db busy 0 bad 0", "ignore db/busy", "always: expect db/bad = 0", "may crash a b"]


class Judged(NamedTuple):
    """Both nodes do the same: the first to get the lock works on its own key. But only for b can that do harm."""
    name: str
    lines: str
    begin: str = "write db/[me] 1"
    end: str = "write db/[me] 0"
    store: str = "store db turn 0 a 0 b 0"
    may: str = "may crash a b"
    options: str = ""

    def program(self, work):
        return ["acquire m", "read db/turn as turn", "write db/turn turn + 1", "if turn = 0:",
                f"  {self.begin}", f"  work {work}", f"  {self.end}", "release m"]

    def rest(self):
        return [self.store, "ignore db/turn", self.may]


JOIN = "insert members/[me] name me\n"
MEMBERS = "table members"
ROWS = 'table members\n  row a name "a" n 0\n  row b name "b" n 0'
NUMBERED_ROWS = 'table members\n  row 1 name "a"\n  row 2 name "b"'
OTHER = "let other = me\nfor p in others: let other = p\n"
ONLY_TURN = "store db turn 0"
IN_ROW = {"begin": "update members/[me] set n 1", "end": "update members/[me] set n 0", "store": ONLY_TURN}
UNCOMPARED = "ignore db/a\nignore db/b\n"

DIFFERENCES = [
    # Names in the program
    Roles("a name in a condition", 'me = "a"'),
    Roles("a name in a variable", "me = boss", 'let boss = "a"'),
    Roles("a name in a param", "me = boss", lines='param boss = "a"'),
    Roles("a name as an index", "rank[me] = 1", "let rank[a] = 1"),
    Roles("an identity", 'me = "host"', options='identity "host"'),
    # The order of names. `min`, `max` and a `where` cannot compare names.
    Roles("me < another name", "me < other", OTHER),
    Roles("another name >= me", "other >= me", OTHER),
    Roles("the least of the names", "least = me", "let least = me\nfor p in others:\n  if p < least: let least = p"),
    Roles("names compared in a count of entries", "(count peers where value < me) = 0",
          "for p in others: let peers[p] = p"),
    Roles("names compared in a script", "smaller = 1",
          OTHER + JOIN + "script pg:\n  let smaller = 0\n  read members/[me] as row\n"
          "  if row.name < other: let smaller = 1", "table members at pg"),
    Roles("first by a column of names", "boss.name = me", JOIN + "read first members by name as boss", MEMBERS),
    Roles("first by a column of names, down", "boss.name = me",
          JOIN + "read first members by name down as boss", MEMBERS),
    Roles("an update of the first by name", "boss.name = me",
          "update first members set n 0 where n = 0 by name as boss", ROWS),
    # The order of rows and of nodes
    Roles("first of the declared rows", "boss.name = me", "read first members as boss", ROWS),
    Roles("first of the numbered rows", "boss.name = me", "read first members as boss", NUMBERED_ROWS),
    Roles("first of rows that tie", "boss.name = me", "read first members by n as boss", ROWS),
    Roles("first of the inserted rows", "boss.name = me", JOIN + "read first members as boss", MEMBERS),
    Roles("a wait for some row", "boss.name = me", "wait for some members as boss", ROWS),
    Roles("the row that a delete leaves", "boss.name = me",
          "delete first members where (count members) = 2\non refused: go on\nread first members as boss", ROWS),
    Roles("the last of the others", "last.name = me",
          'for p in others: send [p] "hello"\nreceive "last" as last',
          'node judge\njudge:\n  repeat 2: receive "hello"\n  let last = me\n  for p in others: let last = p\n'
          '  send others "last" name last\nnet a - b delay 1ms'),
    # Names in the data
    Roles("a name as a first value", "boss = me", "read cfg/boss as boss", 'store cfg boss "a"'),
    Roles("the first values of their keys", "rank = 1", "read cfg/[me] as rank", "store cfg a 1 b 2"),
    Roles("a key that only one has", "rank = 1", "read cfg/[me] as rank", "store cfg a 1"),
    Roles("the cells of their rows", "mine.n = 1", "read members/[me] as mine",
          "table members\n  row a n 1\n  row b n 2"),
    Roles("a name in a cell", "boss.name = me", "read members/1 as boss", 'table members\n  row 1 name "a"'),
    Roles("a key that the program names", "rank = 1", "write cfg/a 1\nread cfg/[me] as rank", "store cfg"),
    Roles("the order of jobs with their names", "boss = me", "wait 1s\nread cfg/boss as boss",
          'store cfg\nqueue q lease 10s\n  job "a" "b"\nnode clerk\nclerk:\n  claim q as job\n  write cfg/boss job\n'
          "  complete job\n  claim q as second\n  complete second"),
    # Other programs
    Roles("a message to one", "my.chosen = 1", "wait 1s",
          'node user\nuser: send a "go"\na.mail, b.mail:\n  receive "go" within 500ms\n  on timeout: stop\n'
          "  let my.chosen = 1"),
    Roles("a message to a group", "my.chosen = 1", "wait 1s",
          'node user\ngroup chosen = a\nuser: send chosen "go"\na.mail, b.mail:\n  receive "go" within 500ms\n'
          "  on timeout: stop\n  let my.chosen = 1"),
    Roles("a thread that only one has", "my.chosen = 1", "wait 1s", "a.extra: let my.chosen = 1"),
    # Links and clocks. The `wait until` lets both ask for the lock at the same instant again.
    Roles("a slow link", "took > 100ms", "let t = monotonic\nping cfg\nlet took = monotonic - t\nwait until 1s",
          "store cfg\nnet a -> cfg delay 300ms"),
    Roles("a wall clock that is ahead", "wall > 12h30m", options="wall +1h"),
    Roles("a clock that drifts", "took > 1s", "let t = monotonic\nwait until 1s\nlet took = monotonic - t",
          options="drift +500ppm"),
    Roles("a later start", "t > 12h0m0.1s", "let t = wall\nwait until 1s", "start b at 500ms"),
    # What is judged, and what may fail
    Judged("an ignored key", "ignore db/a"),
    Judged("an ignored row", ROWS + "\nignore members/a", **IN_ROW),
    Judged("an ignored cell", ROWS + "\nignore members/a.n", **IN_ROW),
    Judged("a key in an `at end` line", UNCOMPARED + "at end: expect db/b = 0"),
    Judged("a key in an `always` line", UNCOMPARED + "always: expect db/b = 0 or db/turn < 2"),
    Judged("a key in a rule", UNCOMPARED + 'rule tidy "b tidies up"\n  at end: expect db/b = 0'),
    Judged("a row in a requirement", ROWS + "\nignore members\nat end: expect members/b.n = 0", **IN_ROW),
    Judged("a name in a query", ROWS + '\nignore members\nat end: expect no members where name = "b" and n = 1',
           **IN_ROW),
    Judged("a name as the value in a requirement", 'ignore db/busy\nat end: expect db/busy != "b"',
           "write db/busy me", "delete db/busy", ONLY_TURN),
    Judged("a node in a requirement", "ignore db/busy\nalways: expect b is up or db/busy = 0 or db/turn < 2",
           "write db/busy 1", "write db/busy 0", ONLY_TURN + " busy 0"),
    Judged("an event in a requirement",
           'rule ends "b ends what it begins"\n  after b effects within 30s: expect effect "end" at least once\n'
           'ignore effect "begin"\nignore effect "end"', 'effect "begin" key me', 'effect "end" key me', ONLY_TURN),
    Judged("a may line for one", "", may="may crash b"),
    Judged("a may not line for one", "may not crash a"),
    Judged("a bound on who is lost", "at most 1 of b lost"),
]

# So many seeds in a row give each difference in both orders, wherever they begin.
PATTERNS = 2 * len(DIFFERENCES)


def design(seed):
    draw = Draw(f"unlike {seed}")
    difference = DIFFERENCES[seed // 2 % len(DIFFERENCES)]
    nodes = ["node a", f"node b {difference.options}".strip()]
    if seed % 2:
        nodes.reverse()
    lines = ["fencepost 2", f'scenario "The nodes differ in {difference.name}"', f"lock m {draw.choice(LOCKS)}", *nodes,
             "a, b:", *indent(difference.program(draw.span())), *difference.lines.splitlines(), *difference.rest(),
             "may not restart"]
    return "\n".join(lines) + "\n"
