# SPDX-License-Identifier: MIT
"""The button "Find a break"."""
import json

from editor_test import start_from
from tab import leader_without_fault

CALM = leader_without_fault()


def search(tab):
    tab.click("#search-button")
    tab.wait("!finder.running && !app.playing")
    return tab.text("#search")


def test_it_finds_the_native_break_adds_it_and_explains_it(tab):
    faults = json.loads(tab.native("fuzz", "--json", "--case", "checked", "-", text=CALM))["finding"]["faults"]
    tab.show(CALM, "checked")
    assert "ledger accepted a stale write from w1" in search(tab)
    assert faults and tab.js("app.text") == CALM + "\n" + "\n".join(faults) + "\n"
    assert tab.js("app.result.cases.map(each => each.verdict)") == ["violates", "violates", "holds"]
    assert "already violates the rule no-stale-write" in search(tab)
    tab.click("#undo")
    assert tab.js("app.text") == CALM and not tab.text("#search-status")


def test_an_open_question_is_no_pass(tab):
    text = "fencepost 2\nstore db a 100 b 100\nnode app\napp:\n  write db/a 90\n  write db/b 110\nmay crash app\n"
    tab.show(text, "today")
    status = search(tab)
    assert "Case today is undecided" in status and "`ignore rule whole-work`" in status, status
    assert "Nothing found" not in status


def test_a_long_search_shows_progress_and_can_be_stopped(tab):
    tab.show(CALM, "fenced")
    tab.js("""new Promise(done => {
      new MutationObserver((_, observer) => {
        if (!finder.count.textContent) return;
        observer.disconnect();
        done(finder.button.click());
      }).observe(finder.count, { childList: true });
      finder.button.click();
    })""")
    tab.wait("!finder.running")
    status = tab.text("#search-status")
    assert status.startswith("Stopped.") and "no proof" in status and " 0 runs" not in status, status
    assert tab.js("app.text") == CALM


def test_an_edit_stops_the_search_and_stays(tab):
    tab.show(CALM, "checked")
    tab.js("text => { finder.button.click(); app.edit(text, 'typing'); }", CALM + "# mine\n")
    tab.wait("!finder.running && !app.playing")
    assert "The text changed" in tab.text("#search-status")
    assert tab.js("app.text") == CALM + "# mine\n"


def test_the_first_scenario_tells_its_break_once_and_play_stays_in_view(tab):
    start_from(tab, "starters first 10-second")
    search(tab)
    tab.wait("byId('invitation').innerText.includes('ran out')")
    assert tab.text("body").count("ran out") == 1 and "Found after" in tab.text("#message")
    assert tab.js("page.play.getBoundingClientRect().bottom <= innerHeight")
