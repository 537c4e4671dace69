# SPDX-License-Identifier: MIT
"""Runs scenarios on the model."""
import json
import subprocess
from pathlib import Path
from typing import Any

from story import Fault


class Model:
    def __init__(self, program: Path, folder: Path) -> None:
        self.program = program
        self.folder = folder

    def agrees(self, scenarios: list[str]) -> list[bool]:
        return [result["as_expected"] for result in self.run(scenarios)]

    def differences(self, scenario: str) -> list[str]:
        """The rules that the model breaks, and each false expectation with what the model has instead."""
        case = self.run([scenario])[0]["cases"][0]
        broken: list[str] = [violation["invariant"] for violation in case["violations"]]
        return broken + [f"{miss['text']}, but {miss['found']}" for miss in case["failed_expectations"]]

    def run(self, scenarios: list[str]) -> list[Any]:
        """Runs them all in one process. A file that the model cannot run is a fault, and stays for a look."""
        if not scenarios:
            return []
        files = [self.folder / f"running-{number}.fence" for number in range(len(scenarios))]
        for file, text in zip(files, scenarios):
            file.write_text(text)
        run = subprocess.run([self.program, "run", "--json", *files], capture_output=True, text=True, check=False)
        results = [json.loads(line) for line in run.stdout.splitlines() if line.endswith("}")]
        if run.returncode not in (0, 1, 4) or len(results) != len(files):
            errors = [line for line in run.stderr.splitlines() if "error:" in line]
            errors += [case["error"] for result in results for case in result.get("cases", []) if case.get("error")]
            raise Fault("\n".join([f"{self.program} ended with status {run.returncode}", *errors[:5]]))
        by_file = {result["file"]: result for result in results}
        for file in files:
            file.unlink()
        return [by_file[str(file)] for file in files]
