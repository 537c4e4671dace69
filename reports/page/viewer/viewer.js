/* SPDX-License-Identifier: MIT
 *
 * viewer.js - the page itself: its parts, its keys, its beginning.
 *
 * Single keys work while the figure has the focus, and in the projector view (WCAG 2.1.4).
 */

/* --- the page ---------------------------------------------------------------------------------- */

function caseButton(group, run, k) {
  const b = button(group, { title: gatesText(run) }, "", () => setCase(k));
  made(b, "span", { class: "spoils " + (isBad(run) ? "x" : "v") }, isBad(run) ? "\u2717 " : "\u2713 ");
  named(b, run.name);
  made(b, "span", { class: "unseen spoils" }, isBad(run) ? ", violates" : ", holds");
  return b;
}

function buildCompare(bar) {
  if (data.cases.length < 2) return;
  const wrap = made(bar, "label", { class: "pick wide-only" }, "compare with ");
  page.otherPick = made(wrap, "select", {});
  made(page.otherPick, "option", { value: "-1" }, "nothing");
  data.cases.forEach((run, k) => made(page.otherPick, "option", { value: k }, run.name));
  page.otherPick.addEventListener("change", () => {
    look.other = Number(page.otherPick.value);
    rebuild();
  });
}

function toggle(bar, text, key, at) {
  const b = button(bar, at || {}, text, () => {
    look[key] = !look[key];
    rebuild();
  });
  page.toggles.push([b, key]);
  return b;
}

function buildChoices(root) {
  const bar = made(root, "div", { class: "tools" }), group = made(bar, "div", { class: "seg", role: "group", "aria-label": "Which case to show" });
  page.caseButtons = data.cases.map((run, k) => caseButton(group, run, k));
  if (data.cases.some(c => c.asks.length))
    page.predict = button(bar, { class: "predict" }, "Predict first", () => (look.hide ? whole() : current().asks.length && askAt(0)));
  button(bar, { class: "wide-only" }, "Projector", () => setProjector(true));
}

/* The page without scripts has a picture of each case. */
function buildOverview(root) {
  page.overview = made(root, "section", { class: "overviews spoils", "aria-label": "The run at a glance" });
  page.overview.append(...document.querySelectorAll("#static .overview"));
}

/* The picture shrinks to what is left of the first screen, but stays readable. */
function showOverview() {
  [...page.overview.children].forEach(figure => (figure.hidden = Number(figure.dataset.case) !== look.case));
  const room = innerHeight - page.overview.getBoundingClientRect().top - scrollY - 6;
  page.overview.style.setProperty("--room", Math.max(380, room) + "px");
}

function buildBar(root) {
  const bar = made(root, "div", { class: "tools" });
  page.toggles = [];
  buildCompare(bar);
  page.causeButton = button(bar, { "aria-pressed": "false" }, "What led to this", toggleCause);
  toggle(bar, "Notes", "notes", { title: "Also show what nodes think, and when messages arrive" });
  toggle(bar, "Clocks", "clocks", { class: "wide-only" });
  toggle(bar, "Linear time", "even", { title: "Draw time to scale" });
  const zoom = made(bar, "div", { class: "seg", role: "group", "aria-label": "Zoom" });
  button(zoom, { "aria-label": "Zoom out" }, "\u2212", () => zoomBy(-1));
  button(zoom, { "aria-label": "Zoom in" }, "+", () => zoomBy(1));
  button(bar, { class: "push" }, "Whole run", whole);
  page.theme = button(bar, {}, "Theme: auto", () => {
    setTheme((look.theme + 1) % 3);
    writeLink();
  });
}

function buildBelow(root) {
  page.cardsHead = made(root, "h2", { class: "sub", id: "cards-head" });
  page.cards = made(root, "section", { class: "cards", "aria-labelledby": "cards-head" });
  const two = made(root, "div", { class: "two" });
  page.table = made(two, "section", { class: "log", "aria-label": "Every event" });
  const file = made(two, "section", { class: "file", "aria-label": "The scenario file" });
  made(file, "h2", {}, "The scenario file");
  page.lines = made(file, "ol", { class: "lines", tabindex: "0" });
  const keys = made(root, "p", { class: "keys" }, "Click the timeline, then press: ");
  for (const [key, text] of KEY_NAMES) {
    made(keys, "kbd", {}, key);
    keys.appendChild(document.createTextNode(" " + text + " \u00a0 "));
  }
  page.table.addEventListener("click", clickTable);
}

function buildPage() {
  const root = document.getElementById("app");
  page.root = made(root, "div", { class: "wrap" });
  page.verdict = fillHead(made(page.root, "header", {}), data);
  buildChoices(page.root);
  buildOverview(page.root);
  page.said = made(page.root, "section", { class: "said spoils", "aria-label": "What the run showed" });
  page.facts = fillLede(made(page.root, "div", { class: "told spoils" }), data);
  made(page.root, "h2", { class: "sub steps" }, "Step by step");
  buildBar(page.root);
  page.about = made(page.root, "p", { class: "about-case" });
  page.quiz = made(page.root, "section", { class: "quiz", "aria-label": "Predict, then look", hidden: "" });
  buildFigure(page.root, KEYS);
  fill(page.scroll, null, { tabindex: "0", role: "group", "aria-label": "The timeline" });
  page.link = made(page.scrub, "a", { class: "link", href: "#" }, "Link");
  page.link.setAttribute("aria-label", "Link to this moment");
  page.all = toggle(page.scrub, "All messages (M)", "all", { class: "projector-only" });
  button(page.scrub, { class: "projector-only" }, "Leave (Esc)", () => setProjector(false));
  buildBelow(page.root);
  page.onClick = clickPanel;
  page.onMoment = fillBelow;
}

/* All that depends on the case and on how it is looked at. */
function rebuild() {
  const run = current();
  document.body.classList.toggle("predicting", look.hide);
  document.body.classList.toggle("asking", look.ask >= 0);
  document.body.classList.toggle("projector", look.projector);
  document.title = (look.hide || look.projector ? NEUTRAL_TITLE : data.title) + " - Fencepost";
  document.body.classList.toggle("with-notes", look.notes);
  if (page.tableOf !== run) page.rows = fillTable(page.table, page.tableOf = run);
  fillVerdict(page.verdict, run, look.hide);
  page.facts.textContent = factsText(run);
  fillSaid(page.said, run, data.decidedBy, goEvent);
  fillAbout(run);
  for (const why of document.querySelectorAll("#why > section")) why.hidden = Number(why.dataset.case) !== look.case;
  page.lineItems = fillLines(page.lines, data, look.hide);
  fillQuiz(page.quiz, run, look, { answer, next: () => askAt(look.ask + 1), leave: whole });
  redraw();
  showChoices(run);
  showOverview();
  showFailingLane();
}

function fillBelow(run) {
  const i = eventAt(run, look), key = look.whole ? firstOfInterest(run) : -1;
  const t = look.whole ? (run.said.some(s => s.role !== "warning") ? run.events[key][0] : run.end) : look.t;
  page.cardsHead.textContent = "Every lane at " + seconds(t) + (look.whole && key > 0 ? ", when the failure happens" : "");
  fillCards(page.cards, panels[0].pic, t);
  markLine(page.lineItems, look.whole || i < 0 ? 0 : run.events[i][5]);
  page.causeButton.setAttribute("aria-pressed", String(look.cause));
  writeLink();
}

function fillAbout(run) {
  removeAll(page.about);
  made(page.about, "b", {}, "Case ");
  named(page.about, run.name, { class: "mono" });
  page.about.appendChild(document.createTextNode(" runs " + gatesText(run) + "."));
  if (run.window) made(page.about, "span", {}, " The run is long. This page shows events " + run.window[0] + " to " + run.window[1] + " of " + run.window[2] +
    ", and those that led to them.");
  if (run.watchers) made(page.about, "span", {}, " " + run.watchers);
  if (!look.hide && run.bars.some(b => b.kind === "rounds"))
    made(page.about, "span", {}, " Rounds that only repeat are folded. The command \u201cfencepost trace\u201d prints them all.");
}

function showChoices(run) {
  page.caseButtons.forEach((b, k) => b.setAttribute("aria-pressed", String(k === look.case)));
  for (const [b, key] of page.toggles) b.setAttribute("aria-pressed", String(look[key]));
  page.all.hidden = !run.slice && !look.hide; /* during a question, its absence would tell that the case holds */
  if (page.otherPick) page.otherPick.value = String(look.other);
  if (!page.predict) return;
  page.predict.hidden = !run.asks.length;
  page.predict.textContent = look.hide ? "Stop predicting" : "Predict first";
}

/* --- keys -------------------------------------------------------------------------------------- */

const KEY_NAMES = [["\u2190", ""], ["\u2192", "previous and next event"], ["Home", ""], ["End", "first and last"], ["space", "play"],
  ["N", "next case"], ["C", "what led to this"], ["A", "whole run"], ["P", "predict"], ["V", "projector view (there Enter shows the answer, and M all messages)"]];

const KEYS = {
  ...STEP_KEYS,
  n: () => setCase((look.case + 1) % data.cases.length), c: toggleCause, a: whole, v: () => setProjector(!look.projector),
  m: () => look.projector && page.all.click(),
  p: () => page.predict && !page.predict.hidden && page.predict.click(),
};

/* --- start ------------------------------------------------------------------------------------- */

/* A figure that is taller than what is left of the page is drawn smaller, and wider by as much. */
function onPaper(width) {
  paper = width;
  page.figure.style.zoom = "";
  setTheme(look.theme);
  redraw();
  if (!width) return;
  const bars = [...document.querySelectorAll(".tools")].reduce((sum, bar) => sum + bar.offsetHeight, 0);
  const head = page.figure.getBoundingClientRect().top + scrollY - bars;
  /* On paper each choice has its own line, and there is room to write. */
  const quiz = look.hide ? 34 * current().asks[look.ask].choices.length : 0;
  const tall = page.plot.offsetHeight + 80, part = (710 - head - quiz) / tall, whole = 700 / tall;
  const zoom = Math.max(0.35, Math.min(1, part >= 0.6 ? part : whole));
  if (zoom === 1) return;
  paper = width / zoom;
  redraw();
  page.figure.style.zoom = zoom;
}

function start() {
  setData(JSON.parse(document.getElementById("run").textContent));
  buildPage();
  readLink();
  const fixed = document.getElementById("static");
  if (fixed) fixed.hidden = true;
  let wait = 0;
  addEventListener("resize", () => {
    clearTimeout(wait);
    wait = setTimeout(() => paper || redraw(), 60);
    showOverview();
  });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => setTheme(look.theme));
  addEventListener("keydown", onProjectorKey);
  addEventListener("hashchange", readLink);
  addEventListener("beforeprint", () => onPaper(PAPER));
  addEventListener("afterprint", () => onPaper(0));
}

start();
