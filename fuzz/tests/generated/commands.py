# SPDX-License-Identifier: MIT
"""Runs one command of Fencepost, and tells whether it ended in good health."""
import json
import os
import re
import resource
import shlex
import signal
import subprocess
from pathlib import Path
from typing import NamedTuple

# It only ends a command that hangs. The budgets of the searches are counted in events, and most stay far below this.
# But the search for a plainer finding does not count its reference runs: `exhaust` of the small design 185 takes about
# a minute.
CPU_SECONDS = int(os.environ.get("FENCEPOST_CPU_LIMIT", 240))

ANSWERS = (0, 1, 4)  # the exit statuses for: nothing found, something found, undecided
REPLAYS = (*ANSWERS, 2)  # a finding may be an error of the scenario, such as a limit that it reaches
ALARMS = re.compile(r".*(fencepost: bug|runtime error:|Sanitizer|searched it died|did not start, or died).*")


class Trouble(Exception):
    """Ends the test of one design. The commands show it again."""

    def __init__(self, what, *commands):
        super().__init__(what)
        self.what, self.commands = what, commands


class Result(NamedTuple):
    command: str
    status: int
    out: str
    err: str

    def json(self):
        try:
            return json.loads(self.out.splitlines()[0])
        except (ValueError, IndexError):
            raise Trouble(f"the answer is no JSON: {self.err.strip()[-200:]}", self.command) from None


def set_limits():
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS + 1))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def execute(folder, *words):
    words = [str(word) for word in words]
    # A wrapped line could split an alarm.
    done = subprocess.run(words, cwd=folder, capture_output=True, text=True, errors="replace", preexec_fn=set_limits,
                          stdin=subprocess.DEVNULL, env={**os.environ, "COLUMNS": "1000"})
    return Result(shlex.join(words), done.returncode, done.stdout, done.stderr)


def illness(result, answers=ANSWERS):
    """What went wrong with the command itself, or None."""
    alarm = ALARMS.search(result.err) or ALARMS.search(result.out)
    if alarm:
        return f"says: {alarm.string[max(alarm.start(), alarm.start(1) - 80):alarm.end()][:240]}"
    if result.status == -signal.SIGXCPU:
        return f"ran out of its {CPU_SECONDS} s of CPU time"
    if result.status < 0:
        return f"died of {signal.Signals(-result.status).name}"
    if result.status not in answers:
        complaints = [line for line in result.err.splitlines() if "error:" in line or line.startswith("fencepost:")]
        return f"ended with status {result.status}: {' '.join(complaints[:1]) or result.out[:200]}"
    return None


def ask(folder, *words, after=(), answers=ANSWERS):
    """The result of a command that must end in good health. `after` has the commands that made its input."""
    result = execute(folder, *words)
    what = illness(result, answers)
    if what:
        raise Trouble(f"the command {what}", *after, result.command)
    return result


def program_path(text):
    """Commands run in other folders."""
    return Path(text).resolve()
