#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""browser_test.py PROGRAM AXE: the pages of reports in a headless Chromium. AXE is the script of axe-core."""
import contextlib
import html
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
DESIGNS = ROOT / "reports/tests/coverage/designs"
MARKUP = "<img src=x>&\"'"
FAILING = ("mail-twice", "counter", "skew")  # the failure of the last one has no name
COPIES = 10  # of the first one. That makes sixteen files, which is one too many for a card each
GALLERIES = ("course", "few", "grouped")
CARDS = """[...document.querySelectorAll('.card')].map(card => ({
  kind: card.classList[1], verdict: card.querySelector('.verdict b').textContent, text: card.innerText,
  caption: card.querySelector('svg title')?.textContent ?? null, box: card.getBoundingClientRect().toJSON(),
  files: [...card.querySelectorAll('a, button')].map(each => ({
    name: each.textContent, page: each.getAttribute('href'), isShown: each.checkVisibility(),
    counts: each.closest('li, .card').querySelector('.outcome-bar').textContent })) }))"""


def write_designs(folder):
    """Files that fail, and one each that is safe, is undecided, and has errors."""
    folder.mkdir()
    for name in (*FAILING, "fenced-write"):
        shutil.copy(DESIGNS / f"{name}.fence", folder)
    (folder / f"{MARKUP}.fence").write_text("fencepost 2\nlok\n")
    (folder / "blind.fence").write_text(
        'fencepost 2\nscenario "<img src=y> & co"\nstore db\nnode a b\na, b:\n  write db unique + 1\n')


def write_pages(out):
    def run(*words):
        return subprocess.run([PROGRAM, *words], cwd=ROOT, capture_output=True, encoding="utf-8").stdout

    (out / "broken.fence").write_text("fencepost 2\nlok\n")
    run("check", "scenarios/start/sql-lock.fence", "scenarios/systems/shedlock.fence", out / "broken.fence",
        "-o", out / "many")
    run("report", "scenarios/lessons/04-blind-to-sleep.fence", "-o", out / "lesson")
    run("report", "--case", "happened", "scenarios/lessons/05-a-vote-cast-twice.fence", "-o", out / "vote")
    run("coverage", "scenarios/lessons", "--work", "3%", "-o", out / "course")
    write_designs(out / "designs")
    run("coverage", out / "designs", "-o", out / "few")
    for i in range(COPIES):
        text = (DESIGNS / f"{FAILING[0]}.fence").read_text("utf-8")
        (out / f"designs/copy-{i}.fence").write_text(text + ("test at 1ms: crash w1\n" if i < COPIES // 2 else ""))
    run("coverage", out / "designs", "-o", out / "grouped")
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


def cards_of(tab, out, gallery):
    visit(tab, out / gallery / "index.html")
    return tab.js(CARDS)


def test_the_cards_of_all_lessons_fit_a_projector(tab, out, answer):
    cards = cards_of(tab, out, "course")
    assert [card["files"][0]["name"].split()[0] for card in cards] == [str(n) for n in range(1, 16)]
    for card in cards:
        assert 0 < card["box"]["top"] < card["box"]["bottom"] <= 720 and card["caption"], card
    assert tab.js("[...document.querySelectorAll('.card svg')].every(svg => svg.getBoundingClientRect().height > 100)")


def test_a_card_has_the_failure_the_run_and_the_counts_that_its_page_opens_with(tab, out, answer):
    for gallery in GALLERIES:
        failing = [card for card in cards_of(tab, out, gallery) if card["kind"] == "fails"]
        assert len(failing) >= len(FAILING)
        for card in failing:
            for i, file in enumerate(card["files"]):
                page = (out / gallery / file["page"]).read_text("utf-8")
                heading = re.search('<h1 class="verdict"><b class="bad">(.*?),</b>', page)[1]
                assert html.unescape(heading).split(": ")[-1].lower() == card["verdict"], file
                tested, total = re.findall(r"\d+", file["counts"])
                assert f"Your tests reach {'all' if tested == total else tested + ' of'} {total} " in page, file
                caption = re.search('class="panel first.*?<title>(.*?)</title>', page, re.DOTALL)[1]
                assert i > 0 or html.unescape(caption) == card["caption"], file


def test_what_is_unknown_has_its_reason_in_place_of_a_picture_and_is_not_safe(tab, out, answer):
    cards = {card["files"][0]["name"]: card for card in cards_of(tab, out, "few")}
    for name, verdict, reason in ((MARKUP, "has errors", "unknown statement"),
                                  ("<img src=y> & co", "undecided", "prove too little")):
        card = cards[name]
        assert (card["kind"], card["verdict"], card["caption"]) == ("unknown", verdict, None) and reason in card["text"]
    safe = [card["files"][0]["page"] for card in cards.values() if card["kind"] == "safe"]
    assert safe == ["designs/fenced-write.html"]
    assert tab.js("document.images.length") == 0
    tab.click(".card button")
    assert "unknown statement" in tab.text(":popover-open")


def test_many_files_are_grouped_by_failure_with_the_least_tested_first(tab, out, answer):
    cards = cards_of(tab, out, "grouped")
    names = [file["name"] for card in cards for file in card["files"]]
    assert sorted(names) == sorted(file.stem for file in (out / "designs").iterdir())
    assert len({card["verdict"] for card in cards}) == len(cards) and cards[-1]["kind"] == "safe"
    files = cards[0]["files"]
    shares = [int(tested) / int(total) for tested, total in (file["counts"].split(" of ") for file in files)]
    assert shares == sorted(shares) and shares[0] < shares[-1]
    assert sum(file["isShown"] for file in files) == 4 and f"and {COPIES + 1 - 4} more" in cards[0]["text"]
    tab.click(".card summary")
    assert all(file["isShown"] for file in tab.js(CARDS)[0]["files"])


def test_the_field_finds_a_failure_and_a_folded_file(tab, out, answer):
    for gallery, words, found in (("course", "Disagreement paxos", ["14 Paxos agrees on one value"]),
                                  ("grouped", "copy-3", ["copy-3"]), ("grouped", "no such file", [])):
        visit(tab, out / gallery / "index.html")
        tab.click(".views input")
        tab.call("Input.insertText", text=words)
        assert [file["name"] for card in tab.js(CARDS) for file in card["files"] if file["isShown"]] == found
        assert ("Nothing matches" in tab.text("main")) == (found == [])


def test_the_table_is_one_click_away_also_without_scripts(tab, out, answer):
    views = "['#gallery', '.overview', 'h1'].map(each => document.querySelector(each)).map(each => " \
            "each.checkVisibility() && each.getBoundingClientRect().top >= 0)"
    tab.call("Emulation.setScriptExecutionDisabled", value=True)
    try:
        visit(tab, out / "course/index.html")
        assert tab.js(views) == [True, False, True] and not tab.js("document.querySelector('input').checkVisibility()")
        for link, shown in (("#table", [False, True, True]), ("#gallery", [True, False, True])):
            tab.click(f'a[href="{link}"]')
            tab.wait(f"location.hash === '{link}'")
            assert tab.js(views) == shown
    finally:
        tab.call("Emulation.setScriptExecutionDisabled", value=False)


def test_nothing_sticks_out_of_a_card_on_a_projector_or_a_small_phone(tab, out, answer):
    for width in (1280, 360):
        tab.resize(width, 720)
        for gallery in GALLERIES:
            visit(tab, out / gallery / "index.html")
            assert tab.js("document.documentElement.scrollWidth") <= width
            assert tab.js("""[...document.querySelectorAll('.card')].filter(card =>
              card.scrollWidth > card.clientWidth || card.scrollHeight > card.clientHeight).map(card => card.innerText)
            """) == [], (width, gallery)


def pages(out):
    return [out / "one/index.html", out / "many/index.html", out / "many/designs/shedlock.html",
            out / "class/index.html", out / "design/index.html", out / "course/answers/index.html",
            *(out / gallery / "index.html" for gallery in GALLERIES),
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
    others = ("course/designs/11-confirmed-and-gone.html", "keys/index.html",
              "lesson/index.html", "lesson/lessons.html", "one/index.runs/1-worker-pauses.html", VOTE)
    views = [(page, "") for page in [*pages(out), *(out / each for each in others)]]
    views += [(out / VOTE, PROJECTOR), (out / "course/index.html", "#table")]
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
            ("course/answers/index.html", ".overview th a", "display: block; width: 30px", "broken word"),
            ("course/answers/index.html", "main table", "min-width: 1500px", "clipped column"),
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
        visit(tab, out / page / "index.html", "#table")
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
        for page, fragment in [*((page, "") for page in pages(out)), (out / "course/index.html", "#table")]:
            visit(tab, page, fragment)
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
