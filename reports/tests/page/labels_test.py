#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""labels_test.py PROGRAM: the pictures of the lessons and starters, in a headless Chromium at 1280 by 720."""
import contextlib
import pathlib
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "reports/tests/playground"))
from tab import Tab  # noqa: E402

PROGRAM = pathlib.Path(sys.argv[1]).resolve()
SCRIPTS = [pathlib.Path(__file__).with_name(name) for name in ("picture_flaws.js", "label_flaws.js")]
FLAWS = "".join(script.read_text("utf-8") for script in SCRIPTS) + ";labelFlaws()"
FILES = sorted([*ROOT.glob("scenarios/lessons/*.fence"), *ROOT.glob("scenarios/start/*.fence")])
SHOWN = """setCase(0); setProjector(true); whole();
[panels[0].messages.map(each => each.m.what), page.legend.innerText.split("\\n")]"""


def label_flaws(tab: Tab, file: pathlib.Path, out: pathlib.Path) -> list[str]:
    made = subprocess.run([PROGRAM, "report", "-o", out, file], capture_output=True, encoding="utf-8")
    if made.returncode != 0:
        return [made.stdout + made.stderr]
    tab.go((out / f"{file.stem}.html").as_uri())
    return tab.js(FLAWS)


def first_slide_flaws(tab: Tab, out: pathlib.Path) -> list[str]:
    """The stale write of lesson 1 depends on both grants and both writes, but not on the store's replies."""
    tab.go((out / f"{FILES[0].stem}.html").as_uri())
    shown = tab.js(SHOWN)
    right = [["ask", "grant", "ask", "grant", "write, token 2", "write, token 1"],
             ["thinks it holds it, but does not", "acts, though its lease check would fail", "message", "failure"]]
    return [] if shown == right else [f"it shows {shown}"]


def main() -> bool:
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        out = pathlib.Path(folder)
        with contextlib.closing(Tab(str(out / "home"), out, PROGRAM)) as tab:
            tab.resize(1280, 720)
            found = {file.stem: label_flaws(tab, file, out / "pages") for file in FILES}
            found["the projector begins with what the failure depends on"] = first_slide_flaws(tab, out / "pages")
    for name, flaws in found.items():
        for flaw in flaws:
            print(f"FAIL  {name}: {flaw}")
    failed = sum(map(bool, found.values()))
    print(f"{len(found) - failed} passed, {failed} failed")
    return failed > 0


if __name__ == "__main__":
    sys.exit(main())
