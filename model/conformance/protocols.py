"""Plays the same faults in the model of a protocol and in the real client and server, and compares what happens.

For each protocol, protocols/ has NAME.fence (the model), NAME.real (the real programs) and NAME.faults. In that file,
`<=>` stands between the words for the model and those for the real run, and `;;` between the lines of one schedule:

    real redis-py 4.3 and Redis 7.0              what was run; the protocol's header must name it
    needs redis-server                           a shell command that fails if a package is missing
    least 10                                     so many faults are enough, because the real runs are costly
    poll 1s                                      times agree within this, or within a tenth
    harm no-lost-update <=> at-end               these rules must break together
    takeover w2 acquires <=> w2 prints locked    patterns of "ACTOR VERB OBJECT": the time from the first fault to this
    options synchronous on                       for the faults below, this is added to both `server` lines
    fault MODEL <=> REAL @ 5s 40s                one comparison for each value, which replaces {}
    quick MODEL <=> REAL                         the same, and it is in the sample for CI
    mended MODEL <=> REAL                        the same, and the released text of the protocol must disagree
    shortest MODEL <=> REAL @ 90s                bisects the shortest harmful length up to this one, in both

A model delivers held messages when the cut ends, and TCP at its next retransmission. Where that decides the takeover,
choose a cut that ends just before a retransmission.
"""
import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Optional

HERE = Path(__file__).resolve().parent
LIBRARY = HERE.parent.parent / "scenarios" / "protocols"
FAULT_VERBS = {"pauses", "crashes", "cuts", "partitions", "suspends", "jumps", "loses", "delays", "resets",
               "fault-begins"}
MODEL, REAL = 0, 1


class Broken(Exception):
    """A side could not be played, so there is nothing to compare."""


@dataclass
class Comparison:
    kind: str
    schedules: list[str]
    options: str
    longest: float = 0


@dataclass
class Protocol:
    name: str
    real: str = ""
    needs: str = "true"
    options: str = ""
    least: int = 20
    poll: float = 0
    harms: list[list[str]] = field(default_factory=list)
    takeover: Optional[list[str]] = None
    comparisons: list[Comparison] = field(default_factory=list)


@dataclass
class Outcome:
    harms: list[bool]
    time: Optional[float]  # of the takeover, or the shortest harmful length
    at: Optional[float] = field(default=None, compare=False, repr=False)  # the takeover, from the start of the run


def seconds(text: str) -> float:
    return float(text[:-2]) / 1000 if text.endswith("ms") else float(text.removesuffix("s"))


def read_protocol(path: Path) -> Protocol:
    protocol = Protocol(path.stem)
    for number, line in enumerate(path.read_text().splitlines(), 1):
        word, _, rest = line.partition(" ")
        both, _, values = rest.partition(" @ ")
        sides = [side.strip() for side in both.split("<=>")]
        if word in ("real", "needs", "options"):
            setattr(protocol, word, rest)
        elif word == "least":
            protocol.least = int(rest)
        elif word == "poll":
            protocol.poll = seconds(rest)
        elif word == "harm" and len(sides) == 2:
            protocol.harms.append(sides)
        elif word == "takeover" and len(sides) == 2:
            protocol.takeover = sides
        elif word == "shortest" and len(sides) == 2 and values:
            protocol.comparisons.append(Comparison(word, sides, protocol.options, seconds(values)))
        elif word in ("fault", "quick", "mended") and len(sides) == 2:
            for value in values.split() or [""]:
                schedules = [side.replace("{}", value) for side in sides]
                protocol.comparisons.append(Comparison(word, schedules, protocol.options))
        elif line and not line.startswith("#"):
            raise Broken(f"{path}:{number}: this is none of the lines that {Path(__file__).name} describes")
    return protocol


@dataclass
class Player:
    fencepost: Path
    protocol: Protocol
    files: list[Path]

    def with_options(self, options: str) -> "Player":
        if not options:
            return self
        files = [file.with_stem("-".join([file.stem, *options.split()])) for file in self.files]
        for plain, changed in zip(self.files, files):
            changed.write_text(re.sub(r"(?m)^server .*", rf"\g<0> {options}", plain.read_text()))
        return Player(self.fencepost, self.protocol, files)

    def ask(self, command: str, side: int, schedule: str) -> list[Any]:
        words = [str(self.fencepost), command, "--json", str(self.files[side])] + ["--real"] * side
        for line in filter(None, schedule.split(";;")):
            words += ["--only", line.strip()]
        done = subprocess.run(words, capture_output=True, text=True, check=False)
        if done.returncode > 1:
            raise Broken(f"status {done.returncode} of {words}: {done.stderr}{done.stdout[-600:]}")
        return [json.loads(line) for line in done.stdout.splitlines()]

    def play(self, side: int, schedule: str) -> Outcome:
        lines = self.ask("trace", side, schedule)
        verdict = lines[-1] if side == REAL else self.ask("run", side, schedule)[0]["cases"][0]
        broken = {violation["invariant"] for violation in verdict["violations"]}
        events = [line for line in lines if "verb" in line]
        until = re.search(r"^until (\d+)s$", self.files[side].read_text(), re.MULTILINE)
        if side == REAL and until and verdict["end_ns"] > (end := int(until[1]) * 10**9):
            # The model stops at `until`. The real run has gone on, because a job was still open then.
            broken = {"no-lost-job"} | {v["invariant"] for v in verdict["violations"] if v["at_ns"] <= end}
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
        """A protocol in the scenario hides the library's."""
        old = (LIBRARY / "released" / f"{self.protocol.name}.fence").read_text()
        with tempfile.NamedTemporaryFile("w", suffix=".fence") as file:
            file.write(self.files[MODEL].read_text() + old[old.index("\nprotocol "):])
            file.flush()
            return self.agree(Player(self.fencepost, self.protocol, [Path(file.name)]).outcome(MODEL, comparison), real)

    def compare(self, comparison: Comparison) -> tuple[Outcome, str]:
        """The real outcome, and what is wrong, if anything is."""
        model, real = self.outcome(MODEL, comparison), self.outcome(REAL, comparison)
        if not self.agree(model, real):
            return real, f"the model has {model}, and the real system {real}"
        if comparison.kind == "mended" and self.released_agrees(comparison, real):
            return real, "the released protocol agrees too, so this fault does not test the mend"
        return real, ""


def check_protocol(player: Player, is_sample: bool, is_verbose: bool) -> list[bool]:
    protocol = player.protocol
    comparisons = protocol.comparisons
    players = [player.with_options(comparison.options) for comparison in comparisons]
    with ThreadPoolExecutor(int(os.environ.get("JOBS") or os.cpu_count() or 1)) as pool:
        results = list(pool.map(Player.compare, players, comparisons))
    for comparison, (real, problem) in zip(comparisons, results):
        if problem or is_verbose:
            mark = "FAIL " if problem else "ok   "
            name = f"{protocol.name} {comparison.options}".strip()
            print(f"{mark} {name}: {comparison.schedules[MODEL]}: {problem or real}")
    checks = [not problem for _, problem in results]
    eventful = sum(player.is_eventful(real) for real, _ in results)
    print(f"{protocol.name}: {sum(checks)} of {len(checks)} faults agree with {protocol.real}; "
          f"{eventful} cause harm or a takeover", flush=True)
    for holds, demand in [
            (is_sample or len(checks) >= protocol.least, f"at least {protocol.least} faults"),
            (is_sample or len(checks) / 4 <= eventful < len(checks), "faults with an effect, and faults without"),
            (f"# Agrees with: {protocol.real}" in (LIBRARY / f"{protocol.name}.fence").read_text(),
             f"the line `# Agrees with: {protocol.real}` in its header")]:
        checks.append(holds)
        if not holds:
            print(f"FAIL  {protocol.name}: it needs {demand}")
    return checks


def main() -> int:
    parser = argparse.ArgumentParser(description="Compares the protocols of the library with the real systems.")
    parser.add_argument("--fencepost", type=Path, required=True)
    parser.add_argument("--folder", type=Path, required=True, help="a copy of protocols/ that the programs can read")
    parser.add_argument("--sample", action="store_true", help="only the quick and mended faults")
    parser.add_argument("--verbose", action="store_true")
    parser.add_argument("names", nargs="*", help="default: all")
    options = parser.parse_args()
    checks: list[bool] = []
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
            checks += check_protocol(Player(options.fencepost, protocol, files), options.sample, options.verbose)
    except (Broken, OSError) as problem:
        print(f"conformance: {problem}", file=sys.stderr)
        return 2
    print(f"{sum(checks)} passed, {len(checks) - sum(checks)} failed")
    return 0 if all(checks) else 1


if __name__ == "__main__":
    sys.exit(main())
