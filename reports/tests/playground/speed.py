#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""speed.py PAGE: measures the playground in a headless Chromium. Run it on a quiet machine.

A play is the whole of engine.play(): all cases of a file, their pictures' data, and the way to the worker and back.
The search is the first of a fresh page, from the click until the explanation is shown.
The table is that of the first screen, from the start of loading until its last cell.
"""
import statistics
import sys

sys.dont_write_bytecode = True
from tab import CHROMIUM, ROOT, full_strip, leader_without_fault, opened  # noqa: E402

PLAY_TARGET_MS, SEARCH_TARGET_MS, TABLE_TARGET_MS = 5, 2000, 3000


def milliseconds(tab, call, text=""):
    timed = f"async text => {{ const begun = performance.now(); await {call}; return performance.now() - begun; }}"
    return tab.js(timed, text)


def main(page):
    if CHROMIUM is None:
        return "there is no chromium here (make deps-ci)"
    paths = sorted({line.split()[1] for line in (ROOT / "scenarios/golden.digests").read_text("utf-8").splitlines()})
    with opened(page) as tab:
        table = tab.js("faultTable.done.then(() => performance.now())")
        assert tab.text("#check-headline").startswith("NOT SAFE"), tab.text("#check")
        print(f"table: {table:.0f} ms (target: {TABLE_TARGET_MS} ms)")
        tab.show(leader_without_fault(), "checked")
        search = milliseconds(tab, "findBreak()")
        assert tab.text("#search-faults"), tab.text("#search")
        print(f"search: {search:.0f} ms (target: {SEARCH_TARGET_MS} ms)")
        full_strip(tab)  # after that, no search runs in the background
        for name in ("first play", "second play"):
            times = {path: milliseconds(tab, "engine.play(text)", (ROOT / path).read_text("utf-8")) for path in paths}
            median, slowest = statistics.median(times.values()), max(times, key=times.get)
            print(f"{name} of {len(paths)} files: median {median:.1f} ms (target: {PLAY_TARGET_MS} ms); "
                  f"slowest {times[slowest]:.0f} ms, {slowest}")
    return 0 if median < PLAY_TARGET_MS and search < SEARCH_TARGET_MS and table < TABLE_TARGET_MS else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
