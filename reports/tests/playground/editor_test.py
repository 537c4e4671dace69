# SPDX-License-Identifier: MIT
"""The first screen, the editor, the library and the lessons."""
import json

OWN = """fencepost 1
scenario "Two bakers"
case night without all violates no-stale-write
lock oven central ttl 7s
store shelf
node ann bob
ann bob:
  acquire oven
  write shelf me
before ann writes shelf: pause ann for 23s
"""


def type_text(tab, text):
    tab.js("editor.area.focus(); editor.area.selectionStart = app.text.length")
    tab.call("Input.insertText", text=text)
    tab.wait("!app.playing")


def press(tab, key, code, control=False):
    for kind in ("keyDown", "keyUp"):
        tab.call("Input.dispatchKeyEvent", type=kind, key=key, windowsVirtualKeyCode=code, modifiers=2 * control)
    tab.wait("!app.playing")


def start_from(tab, words):
    tab.wait("libraryDialog.files.length")
    tab.js("words => { byId('library-filter').value = words; byId('open-library').click(); }", words)
    tab.js("document.querySelector('#shelves details:last-child button').click()")
    tab.wait("!app.playing")


def test_following_the_invitation_breaks_the_lock_and_tells_why(tab):
    start_from(tab, "starters first 10-second")
    assert "violates" not in tab.text("#verdicts") and "try to break it" in tab.text("#invitation")
    tab.click("#picture .works .body")
    tab.js("[...document.querySelectorAll('button')].find(each => each.innerText.startsWith('Pause')).click()")
    tab.wait("byId('invitation').innerText.includes('ran out')")
    assert "pause worker-1" in tab.text(".code-added")
    assert tab.text("#colours u") == "plain" and "failed: case plain violates" in tab.text("#problems")
    tab.click("#verdicts .case-holds")
    tab.wait("byId('invitation').innerText.includes('fencing token')")


def test_a_typed_scenario_has_the_native_verdict_and_digest(tab):
    tab.show("")
    type_text(tab, OWN)
    [native] = json.loads(tab.native("run", "--json", "-", text=OWN))["cases"]
    assert native["as_expected"] and "violates no-stale-write" in tab.text("#verdicts")
    assert native["digest"] in tab.text("#digest")


def test_an_error_is_underlined_and_the_old_picture_stays_until_undo(tab):
    tab.show(OWN)
    type_text(tab, "at 1s: puase bob")
    assert tab.text("#colours u") == "puase"
    assert "Line 11, column 8" in tab.text("#problems") and "did you mean 'pause'?" in tab.text("#problems")
    assert "is old" in tab.text("#old") and "oven" in tab.text("#picture")
    press(tab, "z", 90, control=True)
    assert tab.js("editor.area.value") == OWN and tab.text("#old") == tab.text("#problems") == ""
    press(tab, "y", 89, control=True)
    assert tab.text("#colours u") == "puase"


def test_tab_completes_words_and_names_and_then_leaves_the_editor(tab):
    tab.show(OWN)
    tab.wait("editor.words.size")
    for start in ("at 1s: cra", " ov"):
        type_text(tab, start)
        press(tab, "Tab", 9)
    assert tab.js("app.text") == OWN + "at 1s: crash oven"
    assert tab.text("#colours > :last-child .code-fault:nth-child(n+2)") == "crash"
    press(tab, "Tab", 9)
    assert tab.js("document.activeElement.id") != "text"


def test_a_lesson_tells_nothing_before_its_questions_are_answered(tab):
    start_from(tab, "lessons stops nobody client-1 storage")
    shown = tab.text("body")
    assert "What is x after client-1 wakes up?" in shown and "storage stores storage/x = 2 for client-2" in shown, shown
    assert not [told for told in ("violates", "stale", "stops nobody", "expect", "Answer") if told in shown]
    tab.js("document.querySelectorAll('#lesson label:first-of-type').forEach(each => each.click())")
    tab.click("#show-answers")
    assert "Answer: 1. You were right." in tab.text("#lesson")
    assert "Answer: client-2. You said: client-1." in tab.text("#lesson")
    assert "violates" in tab.text("body")


def test_a_lesson_names_its_fix_only_on_request(tab):
    for open_lesson in (lambda: tab.load("#lesson=01-a-lock-that-stops-nobody"),
                        lambda: (start_from(tab, "lessons stops nobody client-1 storage"), tab.click("#show-answers"))):
        open_lesson()
        tab.js("faultTable.done")
        shown = tab.text("body")
        assert "Your turn" in shown and "violates" in shown, shown
        assert not [told for told in ("store-token", "must reject", "would have stopped") if told in shown]
        tab.click("#lesson details:last-child summary")
        tab.wait("byId('switches').offsetHeight && document.body.innerText.includes('store-token')")


def test_the_overview_follows_the_text_and_leads_to_the_steps(tab):
    tab.load("#lesson=01-a-lock-that-stops-nobody")
    title = "document.querySelector('#overview:not([hidden]) svg > title')?.textContent"
    tab.wait(title)
    before = tab.js(title)
    tab.js("app.edit(app.text.replace(/case yours.*/, 'case yours with store-token holds'), 'typing')")
    tab.wait(f"{title} !== {json.dumps(before)}")
    tab.click("#show-steps")
    assert tab.js("panels[0].svg.clientHeight > 0 && current().verdict") == "holds"
    assert tab.js("document.activeElement.id") == "show-overview"
    tab.click("#show-overview")
    tab.wait(title)


def test_a_phone_shows_the_picture_before_the_text_and_needs_no_sideways_scrolling(tab):
    tab.resize(400, 720)
    try:
        tab.show(OWN)
        assert tab.js("document.documentElement.scrollWidth") <= 400
        assert tab.js("byId('picture').getBoundingClientRect().bottom <= byId('editor').getBoundingClientRect().top")
    finally:
        tab.resize(1280, 720)


def test_an_old_error_goes_while_the_new_text_waits_for_its_result(tab):
    tab.show(OWN + "wrong")
    tab.js("""text => {
      const { play } = engine;
      engine.play = () => new Promise(done => (window.finishRun = () => done(play(text))));
      app.edit(text, "typing");
      engine.play = play;
    }""", OWN)
    tab.wait("byId('old').innerText.includes('Running') && !byId('problems').innerText")
    tab.js("finishRun()")
    tab.wait("byId('old').hidden")


def test_narrow_comments_change_no_run_of_a_starter(tab):
    starters = tab.js("libraryDialog.files.filter(file => file.folder === 'start').map(file => file.text)")
    assert starters
    for text in starters:
        narrow = tab.js("withNarrowComments", text)
        assert max(len(line) for line in narrow.splitlines() if "# " in line) <= 48
        before, after = (json.loads(tab.native("run", "--json", "-", text=each))["cases"] for each in (text, narrow))
        assert [case["digest"] for case in before] == [case["digest"] for case in after]
