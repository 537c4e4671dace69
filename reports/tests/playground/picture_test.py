# SPDX-License-Identifier: MIT
"""The picture and its controls, used by mouse, finger and keyboard."""
import re

from editor_test import start_from
from tab import full_strip, leader_without_fault

CALM = leader_without_fault()
PAUSE = "before w1 writes ledger: pause w1 for "
KEY_CODES = {"Enter": 13, "Escape": 27, "Home": 36, "ArrowRight": 39, "ArrowDown": 40}


def press(tab, *keys):
    for key in keys:
        text = "\r" if key == "Enter" else ""
        tab.call("Input.dispatchKeyEvent", type="keyDown", key=key, text=text, windowsVirtualKeyCode=KEY_CODES[key])


def touch(tab, start, *moves):
    for kind, points in [("touchStart", [start]), *(("touchMove", [each]) for each in moves), ("touchEnd", [])]:
        tab.call("Input.dispatchTouchEvent", type=kind, touchPoints=[{"x": x, "y": y} for x, y in points])


def spot(tab, lane, seconds):
    """Where a moment of a lane is on the screen. After a change of the window's width, the redraw takes two frames."""
    return tab.js("""async (name, seconds) => {
      for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame);
      const p = panels[0];
      const [x, y] = p.geo.xy(p.geo.at(seconds * 1e9), p.pic.lanes.find(lane => lane.name === name).line);
      const { left, top } = p.svg.getBoundingClientRect();
      return [left + x, top + y];
    }""", lane, seconds)


def outcome(tab, before=CALM):
    """The last line and the verdict, once the text has changed and is drawn."""
    tab.wait(f"app.text !== {before!r} && picture.text === app.text")
    return tab.js("app.text").splitlines()[-1], tab.js("current().verdict")


def test_a_click_adds_a_pause_that_changes_the_verdict(tab):
    tab.show(CALM)
    assert tab.js("current().verdict") == "holds"
    tab.click_at(*spot(tab, "w1", 1.003))
    tab.click("#fault-choices button")
    assert outcome(tab) == (PAUSE + "20s", "violates")
    assert tab.js("app.undo(), app.text") == CALM


def test_a_click_on_an_arrow_delays_that_message(tab):
    tab.show(CALM)
    tab.click_at(*(0.75 * a + 0.25 * b for a, b in zip(spot(tab, "w1", 1.003), spot(tab, "ledger", 1.004))))
    press(tab, "Enter")
    assert outcome(tab) == ("before w1 writes ledger: delay w1 -> ledger by 20s", "violates")


def test_a_delayed_heartbeat_makes_two_leaders(tab):
    text = ('fencepost 2\nnode a b\na:\n  lead\n  wait 1s\n  send b "beat"\n  wait 9s\n'
            'b:\n  receive "beat" within 2s\n  on timeout: lead\n  wait 5s\n')
    tab.show(text)
    assert tab.js("current().verdict") == "holds"
    tab.click_at(*(0.5 * a + 0.5 * b for a, b in zip(spot(tab, "a", 1), spot(tab, "b", 1.001))))
    press(tab, "Enter")
    assert outcome(tab, text) == ("before a sends b: delay a -> b by 10s", "violates")
    assert tab.js("panels[0].svg.querySelectorAll('rect.leaders').length") == 1
    tab.click_at(*spot(tab, "leaders", 2))
    press(tab, "Escape")


def test_the_picture_keeps_its_width_when_a_scroll_bar_comes(tab):
    tab.show("fencepost 2\nnode a\na:\n  lead\n")
    measure = "[page.figure.clientWidth, byId('results').scrollHeight > byId('results').clientHeight]"
    width, scrolls = tab.js(measure)
    assert not scrolls
    tab.show(CALM + PAUSE + "12s\n")
    assert tab.js(measure) == [width, True]


def test_a_fault_names_the_time_if_its_event_would_strike_earlier(tab):
    text = CALM + PAUSE + "12s\n"
    tab.show(text)
    tab.click(".fault-end")
    press(tab, "ArrowDown", "Enter")
    assert outcome(tab, text) == ("at 13.003s: crash w1 for 20s", "holds")


def test_a_drag_shortens_a_pause_in_one_undo_step(tab):
    text = CALM + PAUSE + "12s # GC\n"
    tab.show(text)
    for kind, seconds in [("mousePressed", 13.003), ("mouseMoved", 9.003), ("mouseMoved", 6.003),
                          ("mouseReleased", 6.003)]:
        x, y = spot(tab, "w1", seconds)
        tab.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)
    assert outcome(tab, text) == (PAUSE + "5s # GC", "holds")
    assert tab.js("app.undo(), app.text") == text


def test_keys_alone_add_a_fault_and_keep_the_focus(tab):
    tab.show(CALM)
    tab.js("page.figure.focus()")
    press(tab, "ArrowRight", "ArrowRight", "Enter", "Escape")
    assert "leader is granted to w1" in tab.text(".say")
    press(tab, "Enter", "ArrowDown", "Enter")
    assert outcome(tab)[0] == "before leader grants w1: crash leader for 20s"
    assert tab.js("document.activeElement === page.figure")


def test_a_finger_adds_a_pause_and_drags_it_on_a_phone(tab):
    tab.resize(400, 1600)
    try:
        tab.show(CALM)
        touch(tab, spot(tab, "w1", 0.5))
        tab.wait("faultMenu.dialog?.open")
        tab.click("#fault-choices button")
        assert outcome(tab) == ("at 500ms: pause w1 for 20s", "violates")
        tab.wait("document.querySelector('.ranges span')")
        text = tab.js("app.text")
        touch(tab, spot(tab, "w1", 20.5), spot(tab, "w1", 5.5))
        assert outcome(tab, text) == ("at 500ms: pause w1 for 5s", "holds")
        assert tab.js("document.documentElement.scrollWidth") <= 400
    finally:
        tab.resize(1280, 720)


def test_a_strip_shows_where_the_verdict_changes_and_its_slider_gets_there(tab):
    for line in (PAUSE, PAUSE + "gc\nparam gc = "):
        text = CALM + line + "12s\n"
        tab.show(text)
        said = full_strip(tab)
        assert "This run holds from 1s to 10s, but it is not safe" in said, said
        assert "This run violates no-stale-write from 11s to 1m." in said, said
        tab.js("document.querySelector('.slider input').focus()")
        press(tab, "Home", "ArrowRight")
        assert outcome(tab, text) == (line.splitlines()[-1] + "2s", "holds")
        assert tab.js("app.undo(), app.text") == text


def test_a_switch_changes_the_line_of_its_case(tab):
    text = CALM + PAUSE + "12s\n"
    tab.show(text)
    tab.js("byId('switch-store-token').click()")
    assert outcome(tab, text)[1] == "holds"
    assert re.search(r"^case advisory +with store-token violates", tab.js("app.text"), re.M)
    for old, by_default, on, new in [
            (" holds # holds", True, False, " without safe-clock holds # holds"),
            (" without all holds", True, True, " without all with safe-clock holds"),
            (" without all with safe-clock  holds", False, False, " without all  holds"),
            (" without safe-clock with clock wall holds", True, True, " holds"),
            (" with clock wall violates x", False, True, " with safe-clock violates x"),
            ("", False, True, " with safe-clock"), (" with safe-clock", False, False, ""),
            ("  # it holds", False, True, "  with safe-clock # it holds"),
            (" with safe-clock # it holds", False, False, " # it holds")]:
        safeguard = {"name": "safe-clock", "byDefault": by_default}
        assert tab.js("rewrite.safeguard", f"case a{old}\ncase ab\n", "a", safeguard, on) == f"case a{new}\ncase ab\n"


def test_a_switch_writes_what_the_language_of_the_text_needs(tab):
    body = "\nstore s\nnode w\nw:\n  acquire l\n  write s 1\n  release l\n"
    for language, name, was_on, clause in [(2, "store-token", False, "with"), (2, "durable-grant", False, "with"),
                                           (2, "release-token", True, "without"), (1, "store-token", True, "without"),
                                           (1, "durable-grant", True, "without")]:
        lock = "central ttl 10s" if name == "store-token" else "redis-nx"  # which gives no tokens
        text, switch = f"fencepost {language}\nlock l {lock}{body}", f"byId('switch-{name}')"
        tab.show(text)
        assert tab.js(switch + ".checked") == was_on, name
        for checked, line in [(not was_on, f"case today {clause} {name}"), (was_on, "case today")]:
            tab.js(switch + ".click()")
            tab.wait("!app.playing")
            assert (tab.js("app.text"), tab.js(switch + ".checked")) == (f"{text}\n{line}\n", checked)


def test_an_old_picture_adds_no_fault(tab):
    tab.show(CALM)
    tab.js("app.edit('wrong ' + app.text, 'typing')")
    tab.wait("app.old")
    tab.click("#add-fault")
    assert "picture is old" in tab.text("#message") and not tab.js("faultMenu.dialog?.open")


def test_a_repeated_event_is_named_by_its_number(tab):
    tab.show('fencepost 1\nscenario "x"\ncase a holds\nstore s\nnode w\n'
             'w:\n  write s/a 1\n  write s/b 1\n  write s/a 2\n')
    assert tab.js("current().events.filter(event => event[2] === 'writes').map(event => event[8])") == [
        "before w writes s/a", "before w writes s/b", "before w writes s/a #2"]


def test_the_image_for_a_slide_has_names_verdict_and_title_as_text(tab):
    tab.show(CALM.replace("A paused", "<b>A</b> paused") + PAUSE + "12s\n")
    source = tab.js("slideImage.source()")
    assert all(text in source for text in ("&lt;b&gt;A", ">ledger<", "violates no-stale-write"))
    assert tab.js("slideImage.paint().then(canvas => [canvas.width, canvas.height])") == [2560, 1440]


def test_the_table_of_a_protocol_is_drawn_only_once_a_fault_hits_it(tab):
    start_from(tab, "starters redis-lock")
    tab.click("#show-steps")
    text = tab.js("app.text")
    assert "redis.keys" not in tab.text("#picture .names")
    tab.click_at(*spot(tab, "redis", 15))
    press(tab, "ArrowDown", "Enter")
    assert "crash" in outcome(tab, text)[0] and "redis.keys" in tab.text("#picture .names")


def test_events_that_are_left_out_are_not_drawn_as_quiet_time(tab):
    tab.show('fencepost 1\nscenario "x"\ncase a holds\nnode w\nw:\n  repeat:\n    work 1ms\nuntil 5s\n')
    assert "to 5.000s are left out" in tab.text(".say") and "events left out" in tab.text(".plot")
    assert "quiet" not in tab.text(".legend")
    tab.show(CALM)
