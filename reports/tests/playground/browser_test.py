#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""browser_test.py PAGE PROGRAM [PART-OF-NAME...]: tests the playground from file:// in one headless Chromium.

It calls each function test_*(tab) of each *_test.py in this folder; tab.py says what a tab can do. The tests share one
loaded page, so a test that spoils it loads it again. An error on the console, or a request, fails the test.
"""
import importlib
import os
import pathlib
import sys
import time
import traceback

sys.dont_write_bytecode = True
from tab import CHROMIUM, opened  # noqa: E402


def chosen_tests(parts):
    for file in sorted(pathlib.Path(__file__).parent.glob("*_test.py")):
        for name, test in vars(importlib.import_module(file.stem)).items():
            if name.startswith("test_") and any(part in f"{file.stem}.{name}" for part in parts or [""]):
                yield test


def main(page, program, *parts):
    if CHROMIUM is None and os.environ.get("CI"):
        return "there is no chromium here, and CI must have one"
    if CHROMIUM is None:
        print("skipped: there is no chromium here (make deps-ci)")
        return 0
    passed = failed = 0
    with opened(page, program) as tab:
        for test in chosen_tests(parts):
            try:
                begun = time.monotonic()
                test(tab)
                if time.monotonic() - begun > 3:
                    print(f"{test.__name__} ({time.monotonic() - begun:.0f} s)", flush=True)
                wrong = tab.take_complaints()
                assert not wrong, wrong
                passed += 1
            except Exception:
                print(f"FAIL  {test.__name__}\n{traceback.format_exc()}", *tab.take_complaints(), flush=True)
                failed += 1
                tab.load()
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 2 else __doc__)
