#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""browser_test.py PROGRAM AXE: the pages of reports in a headless Chromium. AXE is the script of axe-core."""
import contextlib
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import traceback

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "reports/tests/playground"))
from tab import Tab  # noqa: E402

PROGRAM, AXE = (pathlib.Path(each).resolve() for each in sys.argv[1:3])
BALANCE = "scenarios/start/balance.fence"
FLAWS = pathlib.Path(__file__).with_name("layout_flaws.js").read_text("utf-8") + ";layoutFlaws()"
VOTE = "vote/05-a-vote-cast-twice.html"
PROJECTOR = "#predict=1&projector=1"


def write_pages(out):
    def run(*words):
        return subprocess.run([PROGRAM, *words], cwd=ROOT, capture_output=True, encoding="utf-8").stdout

    (out / "broken.fence").write_text("fencepost 2\nlok\n")
    run("check", "scenarios/start/sql-lock.fence", "scenarios/systems/shedlock.fence", out / "broken.fence",
        "-o", out / "many")
    run("report", "scenarios/lessons/04-blind-to-sleep.fence", "-o", out / "lesson")
    run("report", "--case", "happened", "scenarios/lessons/05-a-vote-cast-twice.fence", "-o", out / "vote")
    run("coverage", *ROOT.glob("scenarios/lessons/0[3479]-*.fence"), *ROOT.glob("scenarios/lessons/1[01]-*.fence"),
        "--work", "10%", "-o", out / "course")
    for student, lessons in (("ann", "*"), ("bob", "0[69]-*"), ("a-student-with-a-long-name", "*")):
        (out / "handed-in" / student).mkdir(parents=True)
        for lesson in ROOT.glob(f"scenarios/lessons/{lessons}.fence"):
            shutil.copy(lesson, out / "handed-in" / student)
    run("check", out / "handed-in", "--time", "1ms", "-o", out / "class")
    run("coverage", BALANCE, "-o", out / "design")
    run("coverage", "scenarios/start/idempotency-key.fence", "-o", out / "keys")
    return json.loads(run("check", BALANCE, "--json", "-o", out / "one"))


def visit(tab, path, fragment=""):
    tab.url = path.as_uri()
    tab.go("about:blank")
    tab.go(tab.url + fragment)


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


def test_a_cell_of_the_overview_opens_the_details_of_its_file(tab, out, answer):
    for width in (1280, 390):
        tab.resize(width, 720)
        visit(tab, out / "many/index.html")
        assert "takeover after" not in tab.js("document.body.innerText")
        tab.click(".overview td.harm button")
        details = tab.js("document.querySelector(':popover-open').innerText")
        assert "NOT SAFE" in details and "takeover after" in details
        assert tab.js(FLAWS) == []
        report = tab.js("document.querySelector(':popover-open a').getAttribute('href')")
        assert (out / "many" / report).exists()


def test_all_lessons_of_a_student_are_in_one_line_on_a_projector(tab, out, answer):
    visit(tab, out / "class/index.html")
    tops = tab.js("[...document.querySelector('.overview tbody tr').cells].map(each => each.offsetTop)")
    assert len(tops) == 1 + len(list(ROOT.glob("scenarios/lessons/*.fence"))) and len(set(tops)) == 1


def test_the_table_and_its_answer_fit_a_projector(tab, out, answer):
    visit(tab, out / "one/index.html")
    assert tab.js("document.querySelector('.faults').getBoundingClientRect().bottom") <= 720


def pages(out):
    return [out / "one/index.html", out / "many/index.html", out / "many/designs/shedlock.html",
            out / "class/index.html", out / "design/index.html", out / "course/answers/index.html",
            *(out / f"lesson/04-blind-to-sleep-{part}.html" for part in ("lesson", "worksheet", "answers"))]


def test_no_page_is_wider_than_a_phone_or_asks_for_anything(tab, out, answer):
    tab.resize(400, 720)
    for page in pages(out):
        tab.events.clear()
        visit(tab, page)
        tab.js("document.querySelectorAll('details').forEach(each => each.open = true)")
        assert tab.js("document.documentElement.scrollWidth") <= 400, page.name
        assert tab.take_complaints() == [], page.name


def test_no_page_has_a_broken_word_a_clipped_column_a_hidden_timeline_or_overlapping_labels(tab, out, answer):
    """The matrices of counts are left out: on a phone they scroll in their own box."""
    others = ("course/index.html", "course/designs/11-confirmed-and-gone.html", "keys/index.html",
              "lesson/index.html", "lesson/lessons.html", "one/index.runs/1-worker-pauses.html", VOTE)
    views = [(page, "") for page in [*pages(out), *(out / each for each in others)]] + [(out / VOTE, PROJECTOR)]
    found = []
    for width in (1280, 390):
        tab.resize(width, 720)
        for page, fragment in views:
            assert page.exists(), page
            visit(tab, page, fragment)
            tab.js("document.querySelectorAll('details').forEach(each => { each.name = ''; each.open = true })")
            found += [f"{width} {page.relative_to(out)}{fragment}: {flaw}" for flaw in tab.js(FLAWS)[:3]]
    assert not found, "\n".join(found)


def test_each_flaw_of_a_layout_is_noticed(tab, out, answer):
    for page, selector, style, flaw in (
            ("course/index.html", ".overview th a", "display: block; width: 30px", "broken word"),
            ("course/index.html", "main table", "min-width: 1500px", "clipped column"),
            ("design/index.html", "svg text", "font-size: 30px", "overlapping labels"),
            (VOTE, "figure svg", "display: none", "hidden timeline")):
        visit(tab, out / page)
        tab.js("(all, style) => document.querySelectorAll(all).forEach(each => each.style = style)", selector, style)
        assert any(each.startswith(flaw) for each in tab.js(FLAWS)), flaw


def test_the_projector_shows_the_crash_of_the_voter(tab, out, answer):
    visit(tab, out / VOTE, PROJECTOR)
    tab.wait("document.documentElement.dataset.drawn")
    bar, lane = tab.js("""[document.querySelector('figure svg .crashed .body'),
      [...document.querySelectorAll('.lname')].find(each => each.textContent === 'redlock.3').closest('.who').parentNode
    ].map(each => each.getBoundingClientRect().toJSON())""")
    assert lane["top"] <= bar["top"] < bar["bottom"] <= lane["bottom"] <= 720 and bar["width"] > 100
    assert re.search("down|crash", tab.js("document.querySelector('figure svg text.stopped').textContent"))


def test_each_number_of_a_headline_is_what_its_table_shows(tab, out, answer):
    for page in ("course", "many", "class"):
        visit(tab, out / page / "index.html")
        rows = tab.js("""[...document.querySelectorAll('.overview tbody tr')].map(row => [...row.querySelectorAll(
          'td b, td > span')].map(cell => cell.textContent.replace('has errors', 'with errors')))""")
        parts = tab.text(".answer").split("After the fix")
        columns = [sum(rows, [])] if page == "class" else [[row[0] for row in rows], sum((row[1:] for row in rows), [])]
        assert len(parts) == len(columns)
        for part, cells in zip(parts, columns, strict=True):
            said = {words: int(n) for n, words in re.findall(r"(\d+) ([a-z ]+)", part.split(":")[1])}
            assert said == {words: cells.count(words) for words in cells}, part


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
