#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""browser_test.py PROGRAM AXE: the pages of `check` in a headless Chromium. AXE is the script of axe-core."""
import contextlib
import json
import pathlib
import subprocess
import sys
import tempfile
import traceback

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "reports/playground/tests"))
from tab import Tab  # noqa: E402

PROGRAM, AXE = (pathlib.Path(each).resolve() for each in sys.argv[1:3])
BALANCE = "scenarios/start/balance.fence"


def write_pages(out):
    def run(*words):
        return subprocess.run([PROGRAM, *words], cwd=ROOT, capture_output=True, encoding="utf-8").stdout

    (out / "broken.fence").write_text("fencepost 2\nlok\n")
    run("check", "scenarios/start/sql-lock.fence", "scenarios/systems/shedlock.fence", out / "broken.fence",
        "-o", out / "many")
    run("report", "scenarios/lessons/04-blind-to-sleep.fence", "-o", out / "lesson")
    return json.loads(run("check", BALANCE, "--json", "-o", out / "one"))


def visit(tab, path):
    tab.url = path.as_uri()
    tab.go(tab.url)


def click_through(tab, selector):
    """Returns the verdicts of the run that opens."""
    tab.click(selector)
    while not any(each["method"] == "Page.loadEventFired" for each in tab.events):
        tab.events.append(tab.message())
    tab.wait("document.documentElement.dataset.drawn")
    return tab.js("document.querySelector('#static table').textContent"), tab.js("document.body.innerText")


def test_a_red_cell_opens_a_run_that_breaks_its_rule(tab, out, answer):
    red = [(i, cell) for i, design in enumerate(answer["designs"]) for cell in design["cells"]
           if cell["result"] == "harm"]
    visit(tab, out / "one/index.html")
    assert len(red) == tab.js("document.querySelectorAll('.faults td.harm').length") > 5
    for i, cell in red:
        visit(tab, out / "one/index.html")
        tab.events.clear()
        verdicts, seen = click_through(tab, f'td.harm[data-cell="{i} {cell["row"]}"] a')
        assert "violates" in verdicts and cell["rule"] in verdicts and cell["rule"] in seen, cell


def test_a_green_cell_opens_a_run_that_holds(tab, out, answer):
    visit(tab, out / "one/index.html")
    tab.events.clear()
    verdicts, seen = click_through(tab, 'td.safe[data-cell="0 worker-crashes"] a')
    assert "no-lost-update:" not in verdicts and "crashes" in seen


def test_a_red_cell_of_many_files_opens_its_run(tab, out, answer):
    visit(tab, out / "many/index.html")
    tab.events.clear()
    assert "violates" in click_through(tab, "td.harm a")[0]


def test_the_table_and_its_answer_fit_a_projector(tab, out, answer):
    visit(tab, out / "one/index.html")
    assert tab.js("document.querySelector('.faults').getBoundingClientRect().bottom") <= 720


def pages(out):
    return [out / "one/index.html", out / "many/index.html", out / "many/designs/shedlock.html",
            *(out / f"lesson/04-blind-to-sleep-{part}.html" for part in ("lesson", "worksheet", "answers"))]


def test_no_page_is_wider_than_a_phone_or_asks_for_anything(tab, out, answer):
    tab.resize(400, 720)
    for page in pages(out):
        tab.events.clear()
        visit(tab, page)
        tab.js("document.querySelectorAll('details').forEach(each => each.open = true)")
        assert tab.js("document.documentElement.scrollWidth") <= 400, page.name
        assert tab.take_complaints() == [], page.name


def axe_finds(tab):
    tab.js(AXE.read_text("utf-8") + ";0")
    return tab.js("axe.run().then(all => all.violations.map(each => each.id + ': ' + each.nodes[0].html))")


def test_axe_finds_nothing_in_light_or_dark(tab, out, answer):
    for scheme in ("dark", "light"):
        tab.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
        for page in pages(out):
            visit(tab, page)
            tab.js("document.querySelectorAll('details').forEach(each => each.open = true)")
            found = axe_finds(tab)
            assert found == [], (scheme, page.name, found)
    tab.js("document.querySelector('main').append(document.createElement('button'))")
    assert axe_finds(tab) != [], "axe cannot fail"


def main():
    tests = [each for name, each in globals().items() if name.startswith("test_")]
    failed = 0
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        out = pathlib.Path(folder)
        answer = write_pages(out)
        with contextlib.closing(Tab(str(out / "home"), out, PROGRAM)) as tab:
            for test in tests:
                try:
                    tab.resize(1280, 720)
                    test(tab, out, answer)
                except Exception:
                    failed += 1
                    print("FAIL ", test.__name__, traceback.format_exc())
    print(f"{len(tests) - failed} passed, {failed} failed")
    return failed > 0


if __name__ == "__main__":
    sys.exit(main())
