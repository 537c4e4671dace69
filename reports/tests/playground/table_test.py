# SPDX-License-Identifier: MIT
"""The table of `check` beside the timeline, and the strips that come from its search."""
import json
import os
import pathlib
import re
import tempfile

from picture_test import press
from tab import ROOT, full_strip

FIRST = (ROOT / "reports/playground/first.fence").read_text("utf-8")
PAUSED = FIRST + "param nap = 12s\nbefore worker-1 writes database: pause worker-1 for nap\n"
# A pause of 1s does harm unless the lease is longer than the work and the pause together.
BOUNDED = FIRST.replace("wait 11s", "wait 1s") + "may pause worker-1 up to 1s\n"
SLOW = (ROOT / "scenarios/systems/redlock.fence").read_text("utf-8")
CLASSES = {"harm": "harm", "safe": "safe", "two-holders": "two", "undecided": "open", "measured": "takeover",
           "no-harm-found": "safe",
           "skipped": "none", "not-tried": "none"}


def full_table(tab):
    """The class and the words of each cell."""
    tab.wait("!app.playing && byId('check').dataset.state !== 'waiting'")
    return tab.js("""Object.fromEntries([...document.querySelectorAll('#check [data-cell]')].map(
      cell => [cell.dataset.cell, [cell.className, cell.textContent]]))""")


def native_page(tab, text):
    """The JSON of the native `check`, and the words of the cells on its page."""
    with tempfile.TemporaryDirectory() as folder:
        answer = json.loads(tab.native("check", "--json", "-o", folder, "-", text=text))
        page = (pathlib.Path(folder) / "index.html").read_text("utf-8")
    cells = re.findall(r'data-cell="(.*?)">(.*?)</td>', page)
    return answer, {name: tab.js("html => Object.assign(made(null, 'p'), { innerHTML: html }).textContent", html)
                    for name, html in cells}


def assert_native(tab, text):
    table, (answer, words) = full_table(tab), native_page(tab, text)
    assert tab.text("#check-headline") == answer["answer"]
    assert {name: cell[1] for name, cell in table.items()} == words
    runs = tab.js("engine.check(app.text, '', faultTable.kept).then(answer => answer.runs)")
    faults = {run["cell"]: run["faults"] for run in runs}
    for i, design in enumerate(answer["designs"]):
        for cell in design["cells"]:
            name = f"{i} {cell['row']}"
            assert faults.get(name, []) == cell["faults"], name
            if cell["result"] != "not-tried" and cell["row"] not in ("takeover-cut", "takeover-hang"):
                assert table[name][0] == CLASSES[cell["result"]], name


def click_cell(tab, name):
    text = tab.js("app.text")
    tab.click(f'[data-cell="{name}"] button')
    tab.wait(f"app.text !== {text!r} && picture.text === app.text")
    return full_table(tab)


def test_the_table_is_that_of_the_native_check_also_with_kept_cells(tab):
    for text in (BOUNDED, FIRST, PAUSED):
        tab.show(text)
        assert_native(tab, text)


def test_the_table_and_the_timeline_share_the_first_screen(tab):
    tab.show(FIRST)
    full_table(tab)
    for selector in ("#check table", "#picture .plot"):
        box = tab.js("selector => document.querySelector(selector).getBoundingClientRect().toJSON()", selector)
        assert box["top"] > 0 and box["bottom"] <= 720 and box["right"] <= 1280 and box["width"] > 250, selector
    tab.click("#toggle-table")
    assert tab.js("page.figure.clientWidth") > 750
    tab.click("#toggle-table")


def test_a_red_cell_shows_a_run_that_breaks_its_rule_and_undo_leads_back(tab):
    tab.show(PAUSED, "fenced")
    red = [name for name, cell in full_table(tab).items() if cell[0] == "harm" and "own" not in name]
    assert len(red) == 5, red
    for name in red:
        click_cell(tab, name)
        assert tab.js("[app.caseName, verdicts.chosen().rule]") == ["plain", "no-stale-write"], name
        assert tab.js("app.text").count("\n") == PAUSED.count("\n") + 1, "old faults pile up"
    assert tab.js("count => { while (count--) app.undo(); return [app.text, app.caseName]; }", 5) == [PAUSED, "fenced"]


def test_the_text_of_a_cell_runs_for_every_file_of_the_library(tab):
    assert tab.js("""(async () => {
      for (const { text } of libraryDialog.files.filter((file, i) => i %% %d === 0))
        await faultTable.textWith(text, { caseName: (await engine.play(text)).cases[0].name, faults: [] });
      return libraryDialog.files.length;
    })()""" % (5 if os.environ.get("FENCEPOST_SHALLOW") else 1)) > 100


def test_enter_shows_the_run_of_a_cell_and_keeps_the_focus_there(tab):
    tab.show(FIRST)
    full_table(tab)
    tab.js("""document.querySelector('[data-cell="1 link-cut"] button').focus()""")
    press(tab, "Enter")
    tab.wait("app.caseName === 'fenced'")
    full_table(tab)
    assert tab.js("document.activeElement.parentElement.dataset.cell") == "1 link-cut"
    assert tab.js("app.text").startswith(FIRST) and tab.js("app.text") != FIRST


def test_an_edit_empties_the_table_and_the_strip_at_once(tab):
    tab.show(FIRST, "fenced")
    full_table(tab)
    tab.wait("document.querySelector('.ranges .safe')")
    edited = FIRST.replace(" with store-token", " with lease-check")
    left = tab.js("text => { app.edit(text, 'typing'); return byId('check').innerText + byId('sliders').innerText; }",
                  edited)
    assert "not known yet" in left and not re.search("\u2713|\u2717|SAFE|\tsafe|holders", left), left
    assert full_table(tab)["1 worker-pauses"][0] == "harm"
    tab.js("app.edit('wrong ' + app.text, 'typing')")
    assert not full_table(tab) and "does not run" in tab.text("#check")


def test_a_slow_table_fills_cell_by_cell_and_an_edit_ends_its_work(tab):
    tab.show(SLOW)
    tab.wait("document.querySelector('#check [data-cell]') && byId('check').innerText.includes('not known yet')")
    assert tab.js("""async text => {
      const { worker } = engine.threads.check, old = faultTable.done;
      app.edit(text, "typing");
      await Promise.race([old, new Promise(done => setTimeout(done))]);
      return Boolean(worker) && engine.threads.check.worker !== worker;
    }""", BOUNDED)
    assert set(full_table(tab)) >= {"0 worker-pauses", "1 worker-pauses"} and "fenced" in tab.text("#check thead")


def test_a_file_without_a_table_gets_one_sentence(tab):
    cases = "".join(f"case c{i}\n" for i in range(12)) + "".join(f"[c{i}] until {i + 1}m\n" for i in range(12))
    for text, why in [("fencepost 2\nparam nap = 1s\nnode a\na:\n  work nap\n", "There is nothing to check: it has no "
                       "lock, job, write, side effect or rule."),
                      (FIRST + cases, "Its cases have more than 11 designs, which is too many for one table.")]:
        tab.show(text)
        assert not full_table(tab) and tab.text("#check").strip() == "There is no table. " + why, tab.text("#check")
        assert "\u2713" not in full_strip(tab)


def test_the_first_screen_does_not_approve_a_lease_of_500ms(tab):
    tab.show(FIRST)
    assert tab.js("engine.verdicts", FIRST, "plain", "expiry", ["500ms"])[0]["verdict"] == "holds"
    assert "? not known yet 500ms" in tab.text(".slider")
    said = full_strip(tab)
    assert "\u2717 not safe 500ms\u201330s" in said and "One pause of a worker" in said and "\u2713" not in said, said


def test_a_strip_turns_safe_where_the_native_check_does(tab):
    tab.show(BOUNDED)
    said = full_strip(tab)
    last, first = re.search("\u2717 not safe \\S*?([\\d.]+s)\n\u2713 safe (\\S+)\u201330s", said).groups()
    answer = json.loads(tab.native("check", "--json", "--case", "plain", "--vary", f"expiry={last},{first},30s", "-",
                                   text=BOUNDED))
    assert [design["result"] for design in answer["designs"]] == ["harm", "safe", "safe"], said
    assert "that the `may` lines allow" in said


def test_a_value_that_the_search_leaves_undecided_is_not_safe(tab):
    tab.show("fencepost 2\nparam n = 2\nlock l central ttl 1m\nnode a\na:\n  acquire l\n  work 1s * n\n  release l\n"
             "limit events 20\n")
    said = full_strip(tab)
    assert "? undecided 1\u201310" in said and "\u2713" not in said, said
