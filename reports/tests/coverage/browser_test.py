#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""browser_test.py PROGRAM AXE [FILE...]: coverage pages in a headless Chromium. AXE is the script of axe-core.

It takes all lessons, starters and textbook designs, a sample of them with FENCEPOST_SHALLOW,
or the files that are named.
If SCREENSHOTS names a folder, the first screen of each page is saved there.
"""
import base64
import contextlib
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import traceback

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
sys.path.append(str(HERE.parent / "playground"))
from tab import Tab  # noqa: E402

PROGRAM, AXE, *NAMED = (pathlib.Path(each).resolve() for each in sys.argv[1:])
LAYOUT = (HERE.parent / "survey/layout_flaws.js").read_text("utf-8") + ";layoutFlaws()"
PICTURES = (HERE.parent / "page/picture_flaws.js").read_text("utf-8") + ";pictureFlaws()"
SAMPLE = ("skew", "01-a-lock-that-stops-nobody", "13-one-term-two-leaders", "fencing")
TEXTBOOK_SAMPLE = ("Two-node cluster", "Two locks", "Acknowledge first", "Two-phase commit")
EXAMPLE = HERE / "designs/heartbeats.fence"
SAFE = HERE / "designs/fenced-write.fence"  # all other designs have a bug

SMALL_LABELS = """[...document.querySelectorAll('.program :is(text, label, code, p, summary)')].filter(e =>
  e.checkVisibility() && e.getBoundingClientRect().width > 0 &&
  parseFloat(getComputedStyle(e).fontSize) * (e.getScreenCTM?.().a ?? 1) < 14).map(e => e.textContent)"""
SUGGESTIONS = """[...document.querySelector('section').querySelectorAll('.panel[id]:has(pre)')].map(panel => [
  panel.querySelector('h2').textContent, panel.querySelector('pre').textContent,
  document.getElementById(panel.id.replace('p', 'c')).parentNode.className])"""


def designs():
    files = [file for folder in (HERE / "designs", ROOT / "scenarios/lessons", ROOT / "scenarios/start")
             for file in sorted(folder.glob("*.fence")) if file != EXAMPLE]
    return NAMED or [EXAMPLE, *(file for file in files if file.stem in SAMPLE or not os.getenv("FENCEPOST_SHALLOW"))]


def textbook_designs(folder):
    stories = (HERE.parent / "check/classics/textbook.stories").read_text("utf-8")
    for i, story in enumerate(re.split(r"(?m)^(?=fencepost 2)", stories)[1:]):
        is_sampled = any(f'scenario "{title}' in story for title in TEXTBOOK_SAMPLE)
        if not NAMED and (is_sampled or not os.getenv("FENCEPOST_SHALLOW")):
            file = pathlib.Path(folder, f"textbook-{i}.fence")
            file.write_text(re.sub(r"(?m)^#>.*\n", "", story), "utf-8")
            yield file


def cover(file, work, *words):
    done = subprocess.run([PROGRAM, "coverage", file.name, "-j", "1", "--work", work, *words], cwd=file.parent,
                          capture_output=True, encoding="utf-8", env={**os.environ, "COLUMNS": "1000"})
    assert done.returncode == 0, (file.name, done.returncode, done.stderr)
    return done.stdout


def shown(tab, selector):
    """The text and the lower edge of each such element that is displayed."""
    return tab.js("""all => [...document.querySelectorAll(all)].filter(e => e.checkVisibility()).map(e =>
      ({ text: e.textContent, bottom: e.getBoundingClientRect().bottom }))""", selector)


def press(tab, key, code, text=""):
    tab.call("Input.dispatchKeyEvent", type="keyDown", key=key, windowsVirtualKeyCode=code, text=text)
    tab.call("Input.dispatchKeyEvent", type="keyUp", key=key, windowsVirtualKeyCode=code)


def each_first_screen_has_the_verdict_the_whole_picture_and_the_fix(tab, file, out):
    if folder := os.getenv("SCREENSHOTS"):
        picture = base64.b64decode(tab.call("Page.captureScreenshot")["data"])
        pathlib.Path(folder, file.stem + ".png").write_bytes(picture)
    assert tab.text("h1").startswith("Safe " if file == SAFE else ("Not safe,", "Not safe: "))
    for selector in ("h1", ".reach") if file == SAFE else ("h1", ".reach", ".panel svg", ".panel .fix"):
        assert [each["bottom"] <= 720 for each in shown(tab, selector)] == [True], (selector, shown(tab, selector))
    if file == SAFE:
        assert shown(tab, ".panel .fix") == []
    else:
        assert (out / tab.js("document.querySelector('.first .actions a').getAttribute('href')")).exists()
    assert shown(tab, "pre, table") == []
    assert tab.take_complaints() == []


def each_label_is_readable_on_a_laptop_and_a_phone_also_with_the_fix(tab, file, out):
    for width in (1280, 390):
        tab.resize(width, 720)
        for _ in ("as it is", "with the fix"):
            flaws = tab.js(SMALL_LABELS) + tab.js(LAYOUT) + tab.js(PICTURES)
            assert flaws == [], (width, flaws)
            tab.js("document.querySelector('.first .fix input')?.click()")


def each_suggested_test_parses_and_reaches_its_outcome(tab, file, out):
    text, line_of = file.read_text("utf-8"), {}
    suggestions = tab.js(SUGGESTIONS)
    assert suggestions
    for _, test, _ in suggestions:
        if test not in line_of:
            line_of[test] = text.count("\n") + 1
            text += test + "\n"
    (out / file.name).write_text(text, "utf-8")
    case = re.search(r" case (\S+)$", tab.text(".place"))
    answer = cover(out / file.name, "1%", *(["--case", case[1]] if case else []))
    reached = dict(re.findall(r"The test in line (\d+) reaches: ([^.]*)\.", " ".join(answer.split())))
    for heading, test, classes in suggestions:
        if classes.startswith("outcome untested"):
            assert heading.lower() in reached.get(str(line_of[test]), "").split("; "), (heading, test)
    assert "No test r" not in answer, answer


def test_a_click_shows_only_the_hint_until_more_is_asked_for(tab):
    tab.click(".outcome.untested:not(.harm)")
    assert "Hint:" in shown(tab, ".panel p")[0]["text"] and shown(tab, "svg, pre, .fix") == []
    panel = "#p" + tab.js("document.querySelector(':checked').id")[1:]
    tab.click(panel + " .run summary")
    assert len(shown(tab, "svg")) == 1 and shown(tab, "pre") == []
    tab.click(panel + " .test summary")
    assert shown(tab, "pre")[0]["text"].startswith("test ")


def test_the_keyboard_reaches_every_outcome_its_test_line_and_the_fix(tab):
    headings = set()
    count = int(re.search(r"of (\d+) outcomes", tab.text(".reach"))[1])
    press(tab, "Tab", 9)
    for _ in range(count):
        press(tab, "ArrowRight", 39)
        (heading,) = shown(tab, ".panel h2")
        headings.add(heading["text"])
    assert len(headings) == count == len(shown(tab, ".shares i"))
    press(tab, "Tab", 9)
    press(tab, "Enter", 13, "\r")
    assert len(shown(tab, "pre")) == 1
    press(tab, "Tab", 9)
    press(tab, "Tab", 9)
    press(tab, " ", 32, " ")
    assert len(shown(tab, ".after svg")) == len(shown(tab, "svg")) == 1


def test_only_harm_is_red(tab):
    assert tab.js("""[...document.querySelectorAll('.report *')].filter(e => e.checkVisibility() &&
      getComputedStyle(e).color === getComputedStyle(document.querySelector('h1 b')).color &&
      !e.closest('.harm, .alarm, h1')).length""") == 0


def test_a_phone_shows_the_picture_first_and_an_outcome_below_its_line(tab):
    tab.resize(390, 720)
    assert shown(tab, "svg")[0]["bottom"] <= 720
    tab.click(".outcome.untested:not(.harm)")
    assert 0 < shown(tab, ".panel:not(.first) h2")[0]["bottom"] - shown(tab, ".step:has(:checked)")[0]["bottom"] < 80


def test_paper_has_both_pictures_and_the_tables_but_no_test_line(tab):
    tab.resize(700, 1000)
    tab.call("Emulation.setEmulatedMedia", media="print")
    assert len(shown(tab, "svg")) == 2 and shown(tab, "table") and shown(tab, "pre, .panel summary") == []
    assert tab.js("document.documentElement.scrollWidth") <= 700


def test_axe_finds_nothing_in_light_or_dark(tab):
    tab.js(AXE.read_text("utf-8") + ";0")
    grounds = set()
    for scheme in ("light", "dark"):
        tab.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
        grounds.add(tab.js("getComputedStyle(document.querySelector('.panel')).backgroundColor"))
        found = tab.js("axe.run().then(all => all.violations.map(each => each.id + ': ' + each.nodes[0].html))")
        assert found == [], (scheme, found)
    assert len(grounds) == 2


def test_a_picture_with_flaws_is_noticed(tab):
    tab.js("""[...document.querySelectorAll('svg.timeline')].find(e => e.checkVisibility()).innerHTML =
      '<rect class="down" x="9" y="9" width="50" height="24"/><path class="message" d="M20 33L20 90"/>' +
      '<text x="10" y="70">1.004s</text><text x="40" y="70">near</text>'""")
    assert len(tab.js(PICTURES)) == 4, tab.js(PICTURES)


def the_page_asks_for_nothing_but_itself(tab):
    assert tab.js("performance.getEntriesByType('resource').length") == 0 and tab.take_complaints() == []


def passes(tab, test, *arguments):
    try:
        tab.resize(1280, 720)
        tab.call("Emulation.setEmulatedMedia", media="", features=[])
        tab.go("about:blank")
        tab.events.clear()
        tab.go(tab.url)
        test(tab, *arguments)
        return True
    except Exception:
        print("FAIL ", test.__name__, tab.url, traceback.format_exc(limit=-1), flush=True)
        return False


def main():
    results = []
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder, \
            contextlib.closing(Tab(folder + "/home", folder, PROGRAM)) as tab:
        for file in designs():
            out = pathlib.Path(folder, file.stem)
            cover(file, "3%", "-o", out)
            tab.url = (out / "index.html").as_uri()
            results += [passes(tab, test, file, out) for name, test in globals().items() if name.startswith("each_")]
            if file == EXAMPLE:
                results += [passes(tab, test) for name, test in globals().items() if name.startswith("test_")]
        for file in textbook_designs(folder):
            out = pathlib.Path(folder, file.stem)
            cover(file, "20%", "-o", out)
            tab.url = (out / "index.html").as_uri()
            results += [passes(tab, each_label_is_readable_on_a_laptop_and_a_phone_also_with_the_fix, file, out),
                        passes(tab, test_axe_finds_nothing_in_light_or_dark),
                        passes(tab, the_page_asks_for_nothing_but_itself)]
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return not all(results)


if __name__ == "__main__":
    sys.exit(main())
