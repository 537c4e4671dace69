# SPDX-License-Identifier: MIT
"""An explanation that shows a read also shows the write that this read saw, unless it saw the starting value.

It takes up to COUNT files of the library, and explains each case that predicts a violation. The writes are looked up in
the exported trace, and not by the code that makes the explanation. A `where` counts as a read of its columns, a
script as a read of each table that it asks about, and an insert as a read of the absence of its row.
"""
import json
import random
import re
import subprocess

from common import COUNT, FENCEPOST, SEED, TREE, conclude, expect, seen

FOLDERS = ("seeds", "incidents", "faults", "systems", "start", "lessons", "controls")
ALWAYS = sorted((TREE / "reports/tests/claims").glob("explain-*.fence")) + [TREE / "scenarios/start/balance.fence"]


def lines_of(*command):
    done = subprocess.run([FENCEPOST, *map(str, command)], capture_output=True, text=True)
    return [json.loads(line) for line in done.stdout.splitlines()]


def statement_of(trace, i):
    """The events of the statement that made this one: its `sets` follow the event that names it."""
    first = i
    while trace[first]["verb"] == "sets" or trace[first]["note"]:
        first -= 1
    end = i + 1
    while end < len(trace) and trace[end]["verb"] == "sets":
        end += 1
    return range(first, end)


def last_write(trace, before, is_write):
    return next((i for i in reversed(range(before)) if is_write(trace[i])), None)


def writes_seen(trace, i, line, source):
    """Pairs of the kind of read, and the write that it saw or None."""
    read = trace[i]
    fields = read["fields"]
    if read["verb"] == "adds":
        yield "an absence", last_write(trace, i, lambda e: e["verb"] == "erases"
                                       and e["fields"].get("of") == read["object"])
    elif read["verb"] == "answers" and (asked := re.search(r"\brequire (?:some|no) ([\w-]+)$", source)):
        yield "a script", last_write(trace, i, lambda e: e["verb"] in ("adds", "erases") and e["actor"] == asked[1])
    elif read["verb"] == "answers" and "version" in fields:
        yield "a key", last_write(trace, i, lambda e: e["verb"] in ("commits", "removes")
                                  and e["actor"] == read["actor"]
                                  and all(e["fields"].get(name) == fields.get(name) for name in ("key", "version")))
    elif read["verb"] == "answers":
        for column, value in re.findall(r"([\w-]+)=(-?\d+|\"[^\"]*\")(?:,|;|$)", line["remark"]):
            cell = f"{fields.get('key')}.{column}"
            yield "a column", last_write(trace, i, lambda e, cell=cell, value=value: e["verb"] == "sets"
                                         and e["object"] == cell and json.dumps(e["fields"].get("value")) == value)
    elif read["verb"] in ("changes", "grants", "refuses", "finishes", "returns") and " where " in source:
        row = fields.get("of")
        erased = last_write(trace, i, lambda e: e["verb"] == "erases" and e["fields"].get("of") == row) or -1
        for column in set(re.findall(r"(?<![\w.\"-])[a-z][\w-]*", source.split(" where ", 1)[1])):
            write = last_write(trace, i, lambda e, cell=f"{row}.{column}": e["verb"] == "sets" and e["object"] == cell)
            if write is not None and write > erased:
                yield "a where", write


def check_case(path, name):
    answer = lines_of("explain", "--json", "--case", name, path)[0]
    trace = lines_of("trace", "--format", "jsonl", "--case", name, path)
    trace = [event for event in trace if "record" in event]
    source = path.read_text().splitlines()
    shown = {line["record"]: line for line in answer["lines"] if line["part"] == "chain" and "record" in line}
    counted = {trace[i]["line"] for i, line in shown.items() if "by this line" in line["remark"]}
    seen["explanations"] += 1
    for i, line in shown.items():
        number = trace[i]["line"]
        for kind, write in writes_seen(trace, i, line, source[number - 1] if 0 < number <= len(source) else ""):
            if write is None:
                seen["a starting value"] += 1
            elif kind in ("a where", "an absence") and trace[write]["line"] in counted:
                seen["a counted round of a loop"] += 1
            else:
                seen[kind] += 1
                expect(any(k in shown for k in statement_of(trace, write)),
                       f"{path.name}, case {name}: '{line['text']}' at {line['at_ns']} ns lacks its write",
                       trace[write])


files = sorted(path for folder in FOLDERS for path in (TREE / "scenarios" / folder).glob("*.fence"))
random.Random(SEED).shuffle(files)
for file in ALWAYS + files[:COUNT]:
    for case in re.findall(r"^case (\S+) .*\bviolates\b", file.read_text(), re.M):
        check_case(file, case)
conclude("a key", "a where", "an absence", "a script", "a starting value")
