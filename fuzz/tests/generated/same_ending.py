# SPDX-License-Identifier: MIT
"""If `check` gives a plain SAFE, each run with one fault ends with the data of a run without faults.

    python3 fuzz/tests/generated/same_ending.py build/fencepost --count 72

This test does not trust the judge. It reads the final data from the events that `trace` prints. The runs without faults
start the workers in several orders, and may leave out the worker that has failed.
"""
import json
import re
from pathlib import Path

from commands import Trouble, ask
from generate import FILE
from small_jobs import UNTIL
from trials import conclude, expect, option_parser, seeds_of, try_family

FAMILY = "small-jobs"
LATE_STARTS = ["1ms", "3ms", "5ms", "10ms", "2500ms", "7500ms", "12500ms", "40s"]
NEVER = f"{2 * UNTIL}s"
ENOUGH_FOR_SHARES = 12  # designs


def play(folder, options, only):
    """The command, the events of its run, and the cells that it has changed, with their last values."""
    result = ask(folder, options.program, "trace", FILE, "--json", "--only", only)
    events = [event for event in map(json.loads, result.out.splitlines()) if "verb" in event]
    data = {event["object"]: event["fields"]["value"] for event in events if event["verb"] == "sets"}
    return result.command, events, frozenset(data.items())


def single_faults(text, worker, calm):
    """Just before and after each change of the data, and at the start. A service that crashes is restarted."""
    changes = {event["at_ns"] for event in calm if event["verb"] == "sets"}
    for at in sorted({0} | {max(0, time + shift) for time in changes for shift in (-1_500_000, 1_500_000)}):
        yield f"at {at}ns: crash {worker} for 1s"
        if "restart after" not in text:
            yield f"at {at}ns: crash {worker}"
    if "may throw" in text:
        yield f"at 0s: throw {worker}"


def compare_endings(folder, options, _family, seen):
    answer = ask(folder, options.program, "check", FILE, "-j", "1")
    is_plain = answer.out.startswith("SAFE:")
    seen["plain SAFE" if is_plain else "other answers"] += 1
    if not is_plain:
        return
    text = Path(folder, FILE).read_text()
    workers = re.findall(r"w\d", re.search(r"(?m)^node .*", text)[0])
    _, calm, calm_data = play(folder, options, "none")
    right = {calm_data} | {play(folder, options, f"start {w} at {at}")[2] for w in workers for at in LATE_STARTS}
    for worker in workers:
        without_it = play(folder, options, f"start {worker} at {NEVER}")[2]
        for fault in single_faults(text, worker, calm):
            command, _, data = play(folder, options, fault)
            seen["faults"] += 1
            if data not in right and data != without_it:
                raise Trouble(f"it is a plain SAFE, but one fault ends with {sorted(data)}", answer.command, command)


def main():
    options = option_parser(__doc__, [FAMILY]).parse_args()
    seen = try_family(compare_endings, options, FAMILY)
    if len(seeds_of(options, FAMILY)) >= ENOUGH_FOR_SHARES:
        expect(seen["plain SAFE"] > 0 and seen["faults"] > 0, "no design gets a plain SAFE, so nothing was compared")
    conclude()


if __name__ == "__main__":
    main()
