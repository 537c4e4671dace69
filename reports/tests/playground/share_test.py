# SPDX-License-Identifier: MIT
"""Links, files and the browser's storage. Python packs the links, so their format cannot change unnoticed."""
import base64
import pathlib
import tempfile
import zlib

from editor_test import OWN, press, start_from, type_text


def link(text, version=1):
    packed = base64.urlsafe_b64encode(zlib.compress(text.encode())).decode().rstrip("=")
    return f"#v={version}&case=night&text={packed}"


def drop(tab, text):
    tab.js("""text => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "my.fence"));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    }""", text)


def paste(tab, text):
    tab.js("""text => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      document.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
    }""", text)


def saved_file(tab):
    with tempfile.TemporaryDirectory() as folder:
        tab.call("Page.setDownloadBehavior", behavior="allow", downloadPath=folder)
        press(tab, "s", 83, control=True)
        while not any(event.get("params", {}).get("state") == "completed" for event in tab.events):
            tab.events.append(tab.message())
        [file] = pathlib.Path(folder).glob("*.fence")
        return file.read_text("utf-8")


def test_a_link_opens_as_text_and_overwrites_nothing(tab):
    tab.show(OWN)
    type_text(tab, "# my-own-words")
    theirs = OWN.replace("Two bakers", "<hr> café").replace("shelf me", 'shelf "<hr>"')
    tab.load(link(theirs))
    assert tab.js("app.text") == theirs and "night" in tab.text("#verdicts")
    assert tab.text("#title") == "<hr> café" and tab.js("!document.querySelector('hr')")
    assert tab.js("packLink(app.text, 'night').then(unpackLink)") == {"text": theirs, "caseName": "night"}
    type_text(tab, "# changed")
    tab.load(tab.js("location.hash"))
    assert tab.js("app.text") == theirs + "# changed"
    start_from(tab, "my-own-words")
    assert tab.js("app.text") == OWN + "# my-own-words"


def test_a_bad_link_gives_a_message_and_the_text_stays(tab):
    tab.show(OWN)
    for fragment, message in ((link(OWN)[:-4], "cut short"), ("#v=1&text=%!", "damaged"), ("#v=1", "damaged"),
                              (link(OWN, 2), "newer version"), (link("a" * 5_000_000), "more than 1 MB")):
        tab.js("fragment => { app.say(''); location.hash = fragment; }", fragment)
        tab.wait("byId('message').innerText")
        assert message in tab.text("#message") and tab.js("app.text") == OWN
    tab.click("#dismiss")


def test_a_page_on_disk_offers_the_text_and_takes_it_back(tab):
    tab.show(OWN)
    tab.click("#open-share")
    assert "Copy the link" not in tab.text("#share") and tab.js("byId('shared').value") == OWN
    tab.click("#share form button")
    paste(tab, OWN + "# pasted")
    tab.wait("app.text.endsWith('# pasted')")
    paste(tab, tab.url + link(OWN + "# linked"))
    tab.wait("app.text.endsWith('# linked')")
    drop(tab, OWN + "# dropped")
    tab.wait("app.text.endsWith('# dropped')")
    drop(tab, "\0PNG")
    tab.wait("byId('message').innerText.includes('not text')")
    assert tab.js("app.undo(); app.text") == OWN + "# linked"


def test_what_another_tab_wrote_is_not_overwritten(tab):
    tab.show(OWN)
    type_text(tab, "# here")
    tab.js("localStorage.setItem(app.origin.draft, JSON.stringify({ text: 'there', time: 1 }))")
    type_text(tab, " again")
    assert {"there", OWN + "# here again"} <= set(tab.js("drafts.all().map(draft => draft.text)"))


def test_without_storage_the_page_warns_until_the_text_is_saved(tab):
    tab.js("localStorage.clear(); sessionStorage.clear()")
    tab.load(before="Object.defineProperty(window, 'localStorage', { get() { throw new Error('denied'); } })")
    assert "try to break it" in tab.text("#invitation") and "does not keep" not in tab.text("#editor")
    type_text(tab, "# only-in-memory")
    assert "does not keep your text" in tab.text("#editor")
    tab.show(OWN)
    assert tab.js("!dispatchEvent(new Event('beforeunload', { cancelable: true }))")
    start_from(tab, "only-in-memory")
    assert saved_file(tab).endswith("# only-in-memory") and "does not keep" not in tab.text("#editor")
    tab.load()


def test_a_reload_keeps_the_lesson_its_answers_and_the_case(tab):
    tab.show(OWN)
    type_text(tab, "# an earlier draft")
    start_from(tab, "lessons stops nobody client-1 storage")
    for selector in ("#lesson label", "#show-answers", "#verdicts button:last-child"):
        tab.click(selector)
    tab.wait("!app.playing")
    before = tab.js("[app.text, app.caseName]")
    tab.load()
    assert tab.js("[app.text, app.caseName]") == before and "You were right" in tab.text("#lesson")


def test_an_error_is_explained_after_a_reload_and_no_message_covers_it(tab):
    tab.show(OWN)
    type_text(tab, "wrong")
    tab.load("#v=1")
    assert "Fix the error in line 11" in tab.text("#results") and "damaged" in tab.text("#message")
    assert tab.js("byId('editor-foot').getBoundingClientRect().bottom <= byId('notice').getBoundingClientRect().top")
    tab.click("#dismiss")
    tab.show(OWN)
    assert "no picture" not in tab.text("#results")
