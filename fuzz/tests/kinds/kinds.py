# SPDX-License-Identifier: MIT
"""kinds.py FILE: gives the cases `bug` and `fixed` to each command, and prints how many checks passed.

The current folder has the programs: fencepost, sim (with voter.c) and, if it was built, libFuzzer's fuzzer.
"""
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Callable

FAILS, HOLDS, ASKS, UNDECIDED, REFUSES = "fails", "holds", "asks", "undecided", "refuses"
BY_STATUS = {0: HOLDS, 1: FAILS, 2: REFUSES, 4: UNDECIDED}
RULES = {"lead": "one-leader-per-term", "native": "one-leader-per-term", "invariant": "always"}
# Every other cell must have the right answer.
EXCEPTIONS = {(kind, case, command): REFUSES for kind in ("served", "native") for case in ("bug", "fixed")
              for command in ("exhaust", "check", "coverage")}
del EXCEPTIONS["served", "bug", "coverage"]
EXCEPTIONS["served", "fixed", "coverage"] = UNDECIDED  # samples prove nothing
for name in ("check", "coverage"):
    EXCEPTIONS["eight", "fixed", name] = UNDECIDED  # data is compared for at most five workers
    EXCEPTIONS["loop", "fixed", name] = ASKS  # endless workers have no final data to compare
# BOUNDS allow no proof of this one, and only `check` makes a reduced search.
EXCEPTIONS["random", "fixed", "check"] = ASKS
EXCEPTIONS["random", "fixed", "coverage"] = UNDECIDED
# These proofs take seconds, and get a larger budget.
LONG = {("loop", "fixed", "check"), ("loop", "fixed", "coverage"), ("random", "fixed", "exhaust")}
BOUNDS = {"fuzz": "-j 1 -n 300", "exhaust": "-k 1 --steps 2", "check": "-j 1 --work 2%", "coverage": "-j 1 --work 2%"}
SAMPLES = bool(os.environ.get("FENCEPOST_SHALLOW"))
# A command stands in backquotes, or it ends its line, after a colon or alone.
COMMAND = r"(?:[\w./-]*/)?(?:fencepost|sim)\s+(?:run|trace|explain|report|shrink|fuzz|exhaust|check|coverage|list)\b"
SUGGESTION = re.compile(rf"`({COMMAND}[^`]*)`|(?:^|:) *({COMMAND}.*?)(?: \(.*\))?$", re.MULTILINE)
Result = subprocess.CompletedProcess[str]


class Design:
    """One case of a file, in a folder of its own. The method of a command returns its answer."""

    def __init__(self, path: Path, case: str) -> None:
        self.kind, self.file, self.case = path.stem, path.name, case
        self.own = f"{self.file} --case {case}"
        self.rule = RULES.get(self.kind, "no-stale-write")
        self.program = "sim" if self.kind == "native" else "fencepost"
        self.folder = Path(f"{self.kind}-{case}")
        self.folder.mkdir()
        shutil.copy(path, self.folder)
        self.results: dict[str, Result] = {}
        self.passed = 0

    def expect(self, true: object, what: str, r: Result) -> None:
        if not true:
            raise AssertionError(f"{what}: {r.args}: status {r.returncode}\n{r.stdout[:600]}")
        self.passed += 1

    def shell(self, line: str) -> Result:
        return subprocess.run(line, shell=True, cwd=self.folder, text=True, stdin=subprocess.DEVNULL, timeout=300,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def bounded(self, line: str) -> Result:
        program, verb, rest = (line + " ").split(" ", 2)
        if line not in self.results:
            bounds = "" if "--merge" in rest else BOUNDS.get(verb, "")
            self.results[line] = self.shell(f"{program} {verb} {bounds} {rest}")
        return self.results[line]

    def ask(self, arguments: str, suggests: bool = False) -> Result:
        """Runs a command, and each one that it suggests."""
        r = self.last = self.bounded(f"{self.program} {arguments}")
        self.expect(r.returncode in BY_STATUS, "an unknown status", r)
        lines = [] if "--json" in arguments else [" ".join((a or b).split()) for a, b in SUGGESTION.findall(r.stdout)]
        self.expect(lines or not suggests, "it suggests no command", r)
        for line in lines:
            self.paste(line, r)
        return r

    def paste(self, line: str, source: Result) -> None:
        if line.endswith("--merge"):
            line += " *.shard"
        line = re.sub(r"(?<= )FILE\b", self.file, line)
        if len(line.split()) == 2:
            line += f" {self.own}"  # the text only names a command
        if line.split()[1] == "explain":
            line += " --json"  # its text also searches for a fix, and no option bounds that
        r = self.bounded(line)
        self.expect(r.returncode in ((0, 1, 4) if self.case == "bug" else (0, 4)), f"suggested by {source.args}", r)
        if line.split()[1] == "shrink" or "--only" in line:
            self.expect(self.rule in r.stdout, f"another failure than in {source.args}", r)

    def verdict(self, verb: str, operands: str) -> str:
        self.ask(f"{verb} {operands}")
        r = self.ask(f"{verb} {operands} --json")
        told = json.loads([line for line in r.stdout.splitlines() if line.startswith("{")][-1])
        told = told["cases"][0] if verb == "run" else told
        if told["verdict"] == "violates" or told["failed_expectations"]:
            lines = [e["text"].split(":")[0] for e in told["failed_expectations"]]
            self.expect(self.rule in lines + [v["invariant"] for v in told["violations"]], "another rule", r)
            return FAILS
        return UNDECIDED if told["undecided"] or told.get("not_judged") else told["verdict"]

    def replays(self, found: str) -> str:
        r = self.ask(f"run {found} --case {self.case}")
        self.expect(r.returncode == int(self.rule == "always"), "not as predicted", r)  # no case predicts a false line
        self.expect(self.verdict("run", f"{found} --case {self.case}") == FAILS, "no replay", r)
        return FAILS

    def answer(self, r: Result) -> str:
        if r.returncode == 2:
            self.expect(re.search(r"\bfuzz\b", r.stdout), "it refuses without the way out", r)
        return BY_STATUS[r.returncode]

    def budget(self, command: str) -> str:
        more = " --steps 1000" if command == "exhaust" else " --work 1"
        return more if (self.kind, self.case, command) in LONG else ""

    def search(self, command: str, found: str) -> str:
        r = self.ask(f"{command} {self.own} -o {found}" + self.budget(command))
        if r.returncode == 1:
            self.expect(SUGGESTION.search(r.stdout), "it suggests no command", r)
        return self.replays(found) if r.returncode == 1 else self.answer(r)

    def with_faults(self) -> str:
        """The operands of a run with the faults that break the bug, which the fix must survive."""
        if self.kind != "random" and not (self.folder / "faults.fence").exists():
            r = self.ask(f"fuzz {self.file} --case bug --json")
            faults = json.loads(r.stdout)["finding"]["faults"]
            (self.folder / "faults.fence").write_text((self.folder / self.file).read_text() + "\n".join(faults) + "\n")
        return self.own if self.kind == "random" else f"faults.fence --case {self.case}"

    def report(self) -> str:
        r = self.ask(f"report {self.with_faults()} -o pages")
        pictures = "".join(p.read_text("utf-8") for p in self.folder.glob("pages/*.svg"))
        shows_failure = ("violates line" if self.rule == "always" else self.rule) in pictures
        self.expect(pictures and shows_failure == (r.returncode == 1), "another picture", r)
        return self.answer(r)

    def shrink(self, operands: str, found: str) -> str:
        r = self.ask(f"shrink {operands} -o {found}")
        if "nothing to shrink" in r.stdout:
            return HOLDS
        return self.replays(found) if r.returncode == 0 else self.answer(r)

    def state(self) -> str:
        r = self.ask(f"fuzz {self.own} --state saved")
        found = [self.replays(f"saved/{p.name}") for p in self.folder.glob("saved/*.fence")]
        self.expect(bool(found) == (r.returncode == 1), "the folder disagrees", r)
        self.expect(self.shell(r.args).returncode == r.returncode, "it resumes with another answer", r)
        return self.answer(r)

    def shards(self) -> str:
        parts = [self.ask(f"fuzz {self.own} --shard {i}/2 -o {i}.shard", suggests=True).returncode for i in (1, 2)]
        r = self.ask("fuzz --merge 1.shard 2.shard -o merged", suggests=1 in parts)
        self.expect(r.returncode == max(parts), "the shards disagree", r)
        return self.shrink(f"{self.own} merged", "merged.fence") if r.returncode == 1 else self.answer(r)

    def shard_with_options(self) -> str:
        """The options turn the other case into this one, so the suggested command needs them."""
        safeguard = re.findall(r"case fixed with (\S+)", (self.folder / self.file).read_text())[0]
        other = "fixed --without" if self.case == "bug" else "bug --with"
        return self.answer(self.ask(f"fuzz {self.file} --case {other} {safeguard} --shard 1/1 -o 'a b'", True))

    def check(self) -> str:
        r = self.ask(f"check {self.own}" + self.budget("check"))
        self.expect(r.returncode != 1 or self.rule in r.stdout, "another rule", r)
        return ASKS if r.returncode == 4 and r.stdout.startswith("UNDECIDED, ") else self.answer(r)

    def coverage(self) -> str:
        """Neither its status nor its JSON has the verdict."""
        r = self.ask(f"coverage {self.own}" + self.budget("coverage"))
        text = " ".join(r.stdout.split())
        if r.returncode != 0:
            both = self.ask(f"coverage {self.file}")
            self.expect(both.returncode == 2 and both.stdout == r.stdout and "make coverage" in text, "a table", both)
            return self.answer(r)
        self.expect(("in samples" in text) == (self.kind == "served"), "it hides that it samples", r)
        if re.search(r"tested outcomes? do(es)? harm|NOT SAFE", text):
            return FAILS
        if re.search(r"^UNDECIDED, ", r.stdout, re.MULTILINE):
            return ASKS
        return HOLDS if re.search(r"^SAFE", r.stdout, re.MULTILINE) else UNDECIDED

    def libfuzzer(self) -> str:
        r = self.last = self.shell(f"export FENCEPOST_SCENARIO={self.file} FENCEPOST_CASE={self.case} && "
                                   "mkdir corpus && FENCEPOST_SEEDS=corpus fuzzer && "
                                   "fuzzer -runs=3000 -seed=1 -verbosity=0 -exact_artifact_path=input corpus")
        if r.returncode == 0:
            return UNDECIDED if "not judged" in r.stdout else HOLDS
        self.expect(self.rule in r.stdout, "another rule", r)
        return self.shrink(self.own + ("" if self.kind == "random" else " input"), "input.fence")  # a seed has no input


COMMANDS: dict[str, Callable[[Design], str]] = {
    "run": lambda d: d.verdict("run", d.with_faults()),
    "trace": lambda d: d.verdict("trace", d.with_faults()),
    "explain": lambda d: d.verdict("explain", d.with_faults()),
    "report": Design.report,
    "shrink": lambda d: d.shrink(d.with_faults(), "shrunk.fence"),
    "fuzz": lambda d: d.search("fuzz", "fuzzed.fence"),
    "state": Design.state,
    "shards": Design.shards,
    "options": Design.shard_with_options,
    "exhaust": lambda d: d.search("exhaust", "exhausted.fence"),
    "check": Design.check,
    "coverage": Design.coverage,
    "libfuzzer": Design.libfuzzer,
}


def is_left_out(kind: str, command: str) -> bool:
    if SAMPLES and kind in ("loop", "random", "eight") and command in ("explain", "exhaust", "check", "coverage"):
        return True
    return command == "libfuzzer" and not Path("fuzzer").exists()


def main() -> int:
    os.environ["PATH"] = os.getcwd() + os.pathsep + os.environ["PATH"]
    passed = failed = 0
    for case, right in (("bug", FAILS), ("fixed", HOLDS)):
        d = Design(Path(sys.argv[1]), case)
        for command, answer_of in COMMANDS.items():
            if is_left_out(d.kind, command):
                continue
            try:
                answer, wanted = answer_of(d), EXCEPTIONS.get((d.kind, case, command), right)
                d.expect(answer == wanted, f"'{answer}', not '{wanted}'", d.last)
            except AssertionError as error:
                print(f"{d.kind}, {case}, {command}: {error}")
                failed += 1
        passed += d.passed
    print(passed)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
