"""Plays the same faults in the model of a protocol and in the real client and server, and compares what happens.

For each protocol, protocols/ has NAME.fence (the model), NAME.real (the real programs) and NAME.faults (the
comparisons, in the form that protocol_faults.py describes).
"""
import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Optional

from manual import manual_has_count
from protocol_faults import MODEL, REAL, Broken, Comparison, Protocol, Variant, read_protocol, seconds

HERE = Path(__file__).resolve().parent
LIBRARY = HERE.parent.parent / "scenarios" / "protocols"
FAULT_VERBS = {"pauses", "crashes", "cuts", "partitions", "suspends", "jumps", "loses", "delays", "resets",
               "fault-begins"}
# A real run repeats only on one machine. Other builds of the same programs read the clock more or less often, which
# moves their times a little.
REAL_JITTER = 0.02


@dataclass
class Outcome:
    harms: list[bool]
    time: Optional[float]  # of the takeover, or the shortest harmful length
    at: Optional[float] = field(default=None, compare=False, repr=False)  # the takeover, from the start of the run


@dataclass
class Result:
    real: Outcome
    gives: list[str]  # each side's outcome in words
    problem: str  # empty if the comparison has passed


def is_as_known(gives: list[str], known: list[str]) -> bool:
    time = r"[0-9.]+(?=s$)"
    if gives[MODEL] != known[MODEL] or re.sub(time, "", gives[REAL]) != re.sub(time, "", known[REAL]):
        return False
    times = zip(re.findall(time, gives[REAL]), re.findall(time, known[REAL]))
    return all(abs(float(now) - float(then)) <= REAL_JITTER for now, then in times)


@dataclass
class Player:
    fencepost: Path
    protocol: Protocol
    files: list[Path]

    def varied(self, variant: Variant) -> "Player":
        if not variant.words():
            return self
        files = [file.with_stem("-".join([file.stem, *variant.words()])) for file in self.files]
        for plain, changed in zip(self.files, files):
            text = plain.read_text()
            if variant.options:
                text = re.sub(r"(?m)^server .*", rf"\g<0> {variant.options}", text)
            if variant.replaced:
                old, new = variant.replaced
                text, places = re.subn(rf"\b{re.escape(old)}\b", new, text)
                if places != 1:
                    raise Broken(f"`replace` needs `{old}` once in {plain.name}, which has it {places} times")
            changed.write_text(text)
        return Player(self.fencepost, self.protocol, files)

    def ask(self, command: str, side: int, schedule: str) -> list[Any]:
        words = [str(self.fencepost), command, "--json", str(self.files[side])] + ["--real"] * side
        for line in filter(None, schedule.split(";;")):
            words += ["--only", line.strip()]
        done = subprocess.run(words, capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1, 4):
            raise Broken(f"status {done.returncode} of {words}: {done.stderr}{done.stdout[-600:]}")
        return [json.loads(line) for line in done.stdout.splitlines()]

    def play(self, side: int, schedule: str) -> Outcome:
        lines = self.ask("trace", side, schedule)
        verdict = lines[-1] if side == REAL else self.ask("run", side, schedule)[0]["cases"][0]
        broken = {violation["invariant"] for violation in verdict["violations"]}
        events = [line for line in lines if "verb" in line]
        until = re.search(r"^until (\d+)s$", self.files[side].read_text(), re.MULTILINE)
        if side == REAL and until and verdict["end_ns"] > (end := int(until[1]) * 10**9):
            # The model stops at `until`. The real run has gone on, because an `at end` line was false then, or
            # else because a job was still open.
            broken = {"at-end" if "at-end" in broken else "no-lost-job"}
            broken |= {v["invariant"] for v in verdict["violations"] if v["at_ns"] <= end}
            events = [event for event in events if event["at_ns"] <= end]
        harms = [any(rule in broken for rule in rules[side].split()) for rules in self.protocol.harms]
        begins = next((event["at_ns"] for event in events if event["verb"] in FAULT_VERBS), 0)
        if timed := re.match(r"at ([0-9.]+m?s):", schedule):  # The model shows a drop only when it hits a message.
            begins = round(seconds(timed[1]) * 1e9)
        for event in events if self.protocol.takeover else []:
            words = f"{event['actor']} {event['verb']} {event.get('object') or event.get('text') or ''}"
            if self.protocol.takeover and event["at_ns"] >= begins and re.search(self.protocol.takeover[side], words):
                return Outcome(harms, (event["at_ns"] - begins) / 1e9, event["at_ns"] / 1e9)
        return Outcome(harms, None)

    def outcome(self, side: int, comparison: Comparison) -> Outcome:
        if comparison.kind != "shortest":
            return self.play(side, comparison.schedules[side])

        def harms(length: float) -> list[bool]:
            return self.play(side, comparison.schedules[side].replace("{}", f"{round(length * 1000)}ms")).harms

        low, high, worst = 0.0, comparison.longest, harms(comparison.longest)
        while any(worst) and high - low > max(self.protocol.poll, high / 10) / 4:
            middle = (low + high) / 2
            low, high = (low, middle) if any(harms(middle)) else (middle, high)
        return Outcome(worst, high if any(worst) else None)

    def agree(self, model: Outcome, real: Outcome) -> bool:
        if model.time is None or real.time is None:
            return model == real
        return model.harms == real.harms and abs(model.time - real.time) <= max(self.protocol.poll, real.time / 10)

    def is_eventful(self, real: Outcome) -> bool:
        """A lock also changes hands without a fault. That counts only if the fault has moved it."""
        calm = self.play(MODEL, "").at
        if calm is None:
            return any(real.harms) or real.time is not None
        return any(real.harms) or real.at is None or abs(real.at - calm) > self.protocol.poll

    def released_agrees(self, comparison: Comparison, real: Outcome) -> bool:
        """Plays the oldest released text. A protocol in the scenario hides the library's."""
        old = min((LIBRARY / "released").glob(f"{self.protocol.name}.*.fence")).read_text()
        with tempfile.NamedTemporaryFile("w", suffix=".fence") as file:
            file.write(self.files[MODEL].read_text() + old[old.index("\nprotocol "):])
            file.flush()
            return self.agree(Player(self.fencepost, self.protocol, [Path(file.name)]).outcome(MODEL, comparison), real)

    def described(self, side: int, comparison: Comparison, outcome: Outcome) -> str:
        """In the words of a `gives` line."""
        broken = " and ".join(rules[side] for rules, harm in zip(self.protocol.harms, outcome.harms) if harm)
        harm = f"breaks {broken}" if broken else "no harm"
        if comparison.kind == "shortest":
            return harm if outcome.time is None else f"{harm} from {outcome.time:.3f}s"
        return f"{harm}, no takeover" if outcome.time is None else f"{harm}, takeover after {outcome.time:.3f}s"

    def compare(self, comparison: Comparison) -> Result:
        model, real = self.outcome(MODEL, comparison), self.outcome(REAL, comparison)
        gives = [self.described(MODEL, comparison, model), self.described(REAL, comparison, real)]
        agrees, problem = self.agree(model, real), ""
        if comparison.gives and agrees:
            problem = "the two agree now, so remove `because` and `gives`"
        elif comparison.gives and not is_as_known(gives, comparison.gives):
            problem = f"the known difference has changed from: {' <=> '.join(comparison.gives)}"
        elif not comparison.gives and not agrees:
            problem = "the two differ"
        elif comparison.kind == "mended" and self.released_agrees(comparison, real):
            problem = "the released protocol agrees too, so this fault does not test the mend"
        return Result(real, gives, problem)


def check_protocol(player: Player, is_sample: bool, is_verbose: bool) -> Counter[str]:
    """Counts the comparisons that `agree`, are `known` or `fail`, and the other demands that are `met` or `unmet`."""
    protocol = player.protocol
    comparisons = protocol.comparisons
    players = [player.varied(comparison.variant) for comparison in comparisons]
    with ThreadPoolExecutor(int(os.environ.get("JOBS") or os.cpu_count() or 1)) as pool:
        results = list(pool.map(Player.compare, players, comparisons))
    counts: Counter[str] = Counter()
    for comparison, result in zip(comparisons, results):
        name = " ".join([protocol.name, *comparison.variant.words()])
        line = f"{name}: {comparison.schedules[MODEL]}: {' <=> '.join(result.gives)}"
        if result.problem:
            counts["fail"] += 1
            print(f"FAIL  {line}\n      {result.problem}")
        elif comparison.gives:
            counts["known"] += 1
            print(f"known {line}\n      because {comparison.because}")
        else:
            counts["agree"] += 1
            if is_verbose:
                print(f"ok    {line}")
    eventful = sum(player.is_eventful(result.real) for player, result in zip(players, results))
    print(f"{protocol.name}, against {protocol.real}: {summary(counts)}; {eventful} cause harm or a takeover",
          flush=True)
    for holds, demand in [
            (is_sample or counts["agree"] >= protocol.least, f"at least {protocol.least} faults that agree"),
            (is_sample or len(results) / 4 <= eventful < len(results), "faults with an effect, and faults without"),
            (f"# Agrees with: {protocol.real}" in (LIBRARY / f"{protocol.name}.fence").read_text(),
             f"the line `# Agrees with: {protocol.real}` in its header")]:
        counts["met" if holds else "unmet"] += 1
        if not holds:
            print(f"FAIL  {protocol.name}: it needs {demand}")
    return counts


def summary(counts: Counter[str]) -> str:
    total = counts["agree"] + counts["known"] + counts["fail"]
    return f"{counts['agree']} of {total} agree, {counts['known']} differ as known"


def manual_is_true() -> bool:
    """It counts what the files claim, so that a sample checks the manual too. A whole run checks each claim."""
    comparisons = [each for path in HERE.glob("protocols/*.faults") for each in read_protocol(path).comparisons]
    known = sum(bool(comparison.gives) for comparison in comparisons)
    return manual_has_count("protocols", len(comparisons) - known, known)


def main() -> int:
    parser = argparse.ArgumentParser(description="Compares the protocols of the library with the real systems.")
    parser.add_argument("--fencepost", type=Path, required=True)
    parser.add_argument("--folder", type=Path, required=True, help="a copy of protocols/ that the programs can read")
    parser.add_argument("--sample", action="store_true", help="only the quick and mended faults")
    parser.add_argument("--verbose", action="store_true")
    parser.add_argument("names", nargs="*", help="default: all")
    options = parser.parse_args()
    counts: Counter[str] = Counter()
    try:
        for name in options.names or sorted(path.stem for path in options.folder.glob("*.faults")):
            protocol = read_protocol(options.folder / f"{name}.faults")
            if options.sample:
                protocol.comparisons = [c for c in protocol.comparisons if c.kind in ("quick", "mended")]
                if not protocol.comparisons:
                    continue
            if subprocess.run(protocol.needs, shell=True, cwd=options.folder, capture_output=True).returncode != 0:
                raise Broken(f"{name} needs a package that make deps installs: `{protocol.needs}` fails")
            files = [options.folder / f"{name}.{kind}" for kind in ("fence", "real")]
            counts += check_protocol(Player(options.fencepost, protocol, files), options.sample, options.verbose)
        counts["met" if manual_is_true() else "unmet"] += 1
    except (Broken, OSError) as problem:
        print(f"conformance: {problem}", file=sys.stderr)
        return 2
    failed = counts["fail"] + counts["unmet"]
    print(f"protocols: {summary(counts)}\n{counts.total() - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
