# SPDX-License-Identifier: MIT
"""The playground in a tab of a headless Chromium, for the tests and for speed.py."""
import contextlib
import json
import pathlib
import select
import shutil
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / ".make"))
from pages_check import Browser, complaints  # noqa: E402

CHROMIUM = next(filter(None, map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))), None)
PATIENCE = 30  # seconds; it only keeps a broken page from hanging the tests


class Tab(Browser):
    def __init__(self, home, path, program):
        super().__init__(CHROMIUM, home)
        self.path, self.program = pathlib.Path(path).resolve(), program
        self.url = self.path.as_uri()
        self.resize(1280, 720)

    def message(self):
        if b"\0" not in self.rest and not select.select([self.into], [], [], 2 * PATIENCE)[0]:
            raise RuntimeError("the browser does not answer")
        return super().message()

    def resize(self, width, height):
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=False)

    def load(self, fragment="", before=""):
        """Loads the page again. The script `before` runs ahead of the page's own."""
        self.js("addEventListener('beforeunload', event => event.stopImmediatePropagation(), true)")
        self.go("about:blank")
        script = self.call("Page.addScriptToEvaluateOnNewDocument", source=before)
        self.go(self.url + fragment)
        self.call("Page.removeScriptToEvaluateOnNewDocument", **script)
        self.wait("app.text && !app.playing")

    def js(self, code, *arguments):
        """The value of an expression, or of its promise. With arguments, the code is a function to call."""
        if arguments:
            code = f"({code})(...{json.dumps(arguments)})"
        answer = self.call("Runtime.evaluate", expression=code, awaitPromise=True, returnByValue=True)
        assert "exceptionDetails" not in answer, answer["exceptionDetails"]
        return answer["result"].get("value")

    def wait(self, condition):
        end = time.monotonic() + PATIENCE
        while not self.js(f"Boolean({condition})"):
            assert time.monotonic() < end, \
                f"this never became true: {condition}; {list(complaints(self.events, self.url))}"
            time.sleep(0.02)

    def show(self, text, case=""):
        """Opens a scenario, and waits for its result."""
        self.js("(text, name) => app.open({ text }, name)", text, case)
        self.wait("!app.playing")

    def text(self, selector):
        return self.js("selector => document.querySelector(selector).innerText", selector)

    def click_at(self, x, y):
        for kind in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def click(self, selector):
        self.click_at(*self.js("""selector => {
          const element = document.querySelector(selector);
          element.scrollIntoView({ block: "nearest" });
          const { x, y, width, height } = element.getBoundingClientRect();
          return [x + width / 2, y + height / 2];
        }""", selector))

    def native(self, *words, text=""):
        """What the native program prints."""
        return subprocess.run([self.program, *words], input=text, capture_output=True, encoding="utf-8").stdout

    def take_complaints(self):
        """The errors and requests since the last call. A blob is made by the page itself."""
        events, self.events = self.events, []
        return [each for each in complaints(events, self.url) if not each.startswith("request: blob:")]


@contextlib.contextmanager
def opened(path, program=None):
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as home, \
            contextlib.closing(Tab(home, path, program)) as tab:
        tab.load()
        yield tab


def leader_without_fault():
    text = (ROOT / "scenarios/seeds/f1-paused-leader.fence").read_text("utf-8")
    return text.replace("before w1 writes ledger: pause w1 for 12s\n", "")


def full_strip(tab):
    """The words of the first slider, once all its values are known."""
    tab.wait("document.querySelector('.ranges span') && !document.querySelector('.ranges .unknown')")
    return tab.text(".slider")
