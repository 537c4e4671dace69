#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""pages_check.py FOLDER: opens every page below FOLDER from file:// in one headless chromium, and says what is wrong.

  1. No error on the console, no exception, and no request but for the page itself.
  2. The page says data-drawn, unless it has no script, and its table has a row for every event, in each of its cases.
  3. A page has at most 400 KB.
  4. No arrow crosses a label, except behind an opaque box. At 1280 x 720 the question is on the screen, and the
     title and the verdict are not. At 400 px the failure is within the screen's width.
  5. A run page opens on its first case that fails, but for a class on its first. At both widths the first screen has
     the overview, which names a fault and a failure if the run has them. No words cover others or leave the picture.

Ends with "N pages, N wrong". Where there is no chromium it says that it is skipped.
`make pages-test` gives it the whole library, and overview_test.sh a few pages.
The browser is spoken to through a pipe (--remote-debugging-pipe): messages of JSON that end in NUL, and no port.
"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import urllib.parse
from collections.abc import Iterator
from typing import Any

MOST_BYTES = 400_000

Message = dict[str, Any]

# For each case: switches to it by its link, and counts the rows of the table.
COUNT = """(async () => {
  const data = document.getElementById("run"), counts = [];
  if (!data) return {drawn: document.documentElement.dataset.drawn, scripts: document.scripts.length, counts};
  for (const c of JSON.parse(data.textContent).cases) {
    const come = new Promise(done => addEventListener("hashchange", done, {once: true}));
    location.hash = "case=" + encodeURIComponent(c.run.case) + "&visit=" + counts.length;
    await come;
    await new Promise(done => setTimeout(done));
    counts.push([c.run.case, c.events.length, document.querySelectorAll("tr[data-event]").length]);
  }
  return {drawn: document.documentElement.dataset.drawn, scripts: document.scripts.length, counts};
})()"""

# What is wrong with the first screen of a run page.
OVERVIEW = """(() => {
  const wrong = [];
  if (!document.getElementById("run")) return wrong;
  const rect = e => e.getBoundingClientRect();
  const visible = () => [...document.querySelectorAll(".timeline")].filter(e => rect(e).width);
  const go = link => {
    history.replaceState(null, "", link);
    readLink();
    scrollTo(0, 0);
  };
  for (const link of ["#predict=1", "#projector=1"]) {
    go(link);
    if (look.case !== 0) wrong.push(link + " does not open on the first case");
    if ((look.hide || look.projector) && visible().length) wrong.push(link + " shows the overview");
  }
  go("#");
  if (look.case !== Math.max(0, data.cases.findIndex(isBad))) wrong.push("it opens on case " + current().name);
  if (visible().length !== 1) return [...wrong, visible().length + " overviews are shown"];
  const [svg] = visible(), frame = rect(svg), words = [...svg.querySelectorAll("text")];
  if (Number(svg.parentNode.dataset.case) !== look.case) wrong.push("the overview is of another case");
  if (frame.bottom > innerHeight || frame.right > innerWidth) wrong.push("the overview is cut off");
  // The overview ends with the failure, so it need not name a later fault.
  const {said, verdict, marks, bars, events} = current();
  const end = (verdict === "violates" ? said.find(v => v.rank === 0)?.at : undefined) ?? Infinity;
  const faulted = marks.some(m => m.at <= end) || bars.some(b => b.from <= end && (b.lane < 0 || STATES.has(b.kind))) ||
    events.some(e => e[0] <= end && ["loses", "delays", "duplicates", "reorders", "restores"].includes(e[2]));
  if (faulted && !svg.querySelector("text.fault")) wrong.push("the overview names no fault");
  if (current().verdict === "violates" && !svg.querySelector("text.alarm")) wrong.push("the overview names no failure");
  words.forEach((text, i) => {
    const a = rect(text), air = a.height / 5;
    if (a.left < frame.left || a.right > frame.right || a.bottom > frame.bottom + air)
      wrong.push("outside: " + text.textContent);
    for (const other of words.slice(i + 1)) {
      const b = rect(other);
      if (a.left < b.right && b.left < a.right && a.top + air < b.bottom && b.top + air < a.bottom)
        wrong.push(text.textContent + " covers " + other.textContent);
    }
  });
  return wrong;
})()"""

# What is wrong with the layout of a run page, in its first case that fails. It uses the viewer's own names.
LAYOUT = """(() => {
  const wrong = [];
  if (!document.getElementById("run")) return wrong;
  const rect = e => e.getBoundingClientRect();
  setCase(Math.max(0, data.cases.findIndex(isBad)));
  const p = panels[0], {x: left, y: top} = rect(p.svg);
  for (const text of p.svg.querySelectorAll("text:not(.unknown, .sign-text, .entry text, .flag text)")) {
    const r = rect(text).toJSON();
    const inside = (x, y) => x > r.left + 2 && x < r.right - 2 && y > r.top + 2 && y < r.bottom - 2;
    const through = ({ends: [x1, y1, x2, y2]}) => {
      for (let s = 0; s <= 1; s += 0.01) if (inside(left + x1 + (x2 - x1) * s, top + y1 + (y2 - y1) * s)) return true;
    };
    if (p.messages.some(through)) wrong.push("an arrow crosses " + text.textContent);
  }
  const ring = p.svg.querySelector(".cross-bad");
  if (p.down && ring && (rect(ring).left < 0 || rect(ring).right > innerWidth))
    wrong.push("the failure is off the screen");
  if (p.down || !current().asks.length) return wrong;
  askAt(0);
  if (rect(page.quiz).bottom > Math.min(innerHeight, rect(page.figure).top)) wrong.push("the question is not on top");
  if (rect(page.overview).height) wrong.push("while predicting it shows the overview");
  for (const told of [data.title, "violates"])
    if ((document.title + document.body.innerText).includes(told)) wrong.push("while predicting it shows: " + told);
  setProjector(true);
  for (let i = 1; i < 2 * current().asks.length; i++)
    document.body.dispatchEvent(new KeyboardEvent("keydown", {key: "Enter", bubbles: true}));
  if (!look.whole) wrong.push("Enter does not lead through the questions");
  if (rect(page.plot).bottom > innerHeight) wrong.push("the projector's picture is cut off");
  setProjector(false);
  whole();
  return wrong;
})()"""


class Browser:
    """One chromium, one tab."""

    def __init__(self, program: str, home: str) -> None:
        to_read, self.out = os.pipe()
        self.into, to_write = os.pipe()

        def ends() -> None:  # the browser reads commands from 3 and answers on 4
            a, b = os.dup(to_read), os.dup(to_write)
            os.dup2(a, 3)
            os.dup2(b, 4)

        self.process = subprocess.Popen(
            [program, "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run",
             "--disable-background-networking", "--disable-component-update", "--remote-debugging-pipe",
             "--user-data-dir=" + home, "about:blank"],
            close_fds=False, preexec_fn=ends, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        os.close(to_read)
        os.close(to_write)
        self.rest, self.number, self.session = b"", 0, ""
        self.events: list[Message] = []
        target = self.call("Target.createTarget", url="about:blank")["targetId"]
        self.session = self.call("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]
        for domain in ("Page", "Runtime", "Log", "Network"):
            self.call(domain + ".enable")
        self.call("Page.setLifecycleEventsEnabled", enabled=True)

    def message(self) -> Any:
        while b"\0" not in self.rest:
            more = os.read(self.into, 1 << 20)
            if not more:
                raise RuntimeError("the browser is gone")
            self.rest += more
        one, self.rest = self.rest.split(b"\0", 1)
        return json.loads(one)

    def call(self, method: str, **params: object) -> Any:
        self.number += 1
        command = {"id": self.number, "method": method, "params": params}
        if self.session:
            command["sessionId"] = self.session
        os.write(self.out, json.dumps(command).encode() + b"\0")
        while True:
            m = self.message()
            if m.get("id") == self.number:
                if "error" in m:
                    raise RuntimeError(method + ": " + m["error"]["message"])
                return m["result"]
            self.events.append(m)

    def go(self, url: str) -> None:
        """Loads a page, and waits until that very load is done."""
        loader = self.call("Page.navigate", url=url)["loaderId"]

        def done(e: Message) -> bool:
            p = e.get("params", {})
            return bool(e["method"] == "Page.lifecycleEvent" and p["name"] == "load" and p["loaderId"] == loader)

        while not any(map(done, self.events)):
            m = self.message()
            if "method" in m:
                self.events.append(m)

    def open(self, url: str) -> tuple[Message, list[Message]]:
        """Returns what COUNT says of a page, and all that happened meanwhile."""
        self.go("about:blank")
        self.events = []
        self.go(url)
        found = self.call("Runtime.evaluate", expression=COUNT, awaitPromise=True, returnByValue=True)
        return found["result"].get("value") or {}, self.events

    def close(self) -> None:
        self.process.terminate()
        self.process.wait()


def complaints(events: list[Message], url: str) -> Iterator[str]:
    for e in events:
        p = e.get("params", {})
        if e["method"] == "Runtime.exceptionThrown":
            yield "exception: " + p["exceptionDetails"].get("exception", {}).get("description", "?")
        elif e["method"] == "Runtime.consoleAPICalled" and p["type"] in ("error", "warning", "assert"):
            yield "console: " + " ".join(str(a.get("value", "?")) for a in p["args"])
        elif e["method"] == "Log.entryAdded" and p["entry"]["level"] in ("error", "warning"):
            yield "log: " + p["entry"]["text"]
        elif e["method"] == "Network.requestWillBeSent":
            asked = p["request"]["url"].split("#")[0]
            if asked != url and not asked.startswith("data:"):
                yield "request: " + asked


def check(browser: Browser, path: str) -> tuple[list[str], int]:
    url = "file://" + urllib.parse.quote(os.path.abspath(path))
    found, events = browser.open(url)
    wrong = list(complaints(events, url))
    if found.get("drawn") is None and found.get("scripts") != 0:
        wrong.append("it does not say that it is drawn")
    for name, events_of, rows in found.get("counts", []):
        if events_of != rows:
            wrong.append(f"case {name}: {rows} rows for {events_of} events")
    for width in (400, 1280):
        browser.call("Emulation.setDeviceMetricsOverride", width=width, height=720, deviceScaleFactor=1, mobile=False)
        for script in (OVERVIEW, LAYOUT):
            result = browser.call("Runtime.evaluate", expression=script, returnByValue=True)["result"]
            wrong += [f"at {width} px: {w}" for w in result.get("value", [result.get("description")])]
    if os.path.getsize(path) > MOST_BYTES:
        wrong.append(f"{os.path.getsize(path)} bytes")
    return wrong, int(found.get("drawn") or 0)


def main() -> int:
    program = shutil.which("chromium") or shutil.which("chromium-browser") or shutil.which("google-chrome")
    if program is None:
        print("skipped: there is no chromium here")
        return 0
    pages = sorted(os.path.join(d, f) for d, _, names in os.walk(sys.argv[1]) for f in names if f.endswith(".html"))
    bad, slowest = 0, (0, "")
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as home:
        browser = Browser(program, home)
        for path in pages:
            wrong, drawn = check(browser, path)
            bad += bool(wrong)
            slowest = max(slowest, (drawn, path))
            for w in wrong:
                print(f"{path}: {w}")
        browser.close()
    print(f"drawn in at most {slowest[0]} ms: {slowest[1]}")
    print(f"{len(pages)} pages, {bad} wrong")
    return 1 if bad or not pages else 0


if __name__ == "__main__":
    sys.exit(main())
