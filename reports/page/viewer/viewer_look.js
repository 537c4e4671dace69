/* SPDX-License-Identifier: MIT
 *
 * viewer_look.js - what is looked at, and the page that follows from it.
 *
 *  1. `look` is all that can change; `redraw` makes the picture from it, `follow` only moves the moment.
 *  2. Nothing behind `limit` can be seen, chosen or stepped to while a question waits for its answer.
 */

/* Joins the description of a run, as `run --json` prints it, with what the page adds for drawing. */
function caseOf({ run, broken, ...drawing }) {
  return {
    ...run, ...drawing, name: run.case, end: run.end_ns, asExpected: run.as_expected,
    omitted: drawing.omitted || [], bars: drawing.bars.filter(b => !drawing.lanes[b.lane]?.hidden),
    said: run.violations.map((v, i) => ({ ...v, ...broken[i], at: v.at_ns })),
    undecided: run.undecided.map(u => `${u.invariant} ${u.resource}: ${u.text}`),
    misses: run.failed_expectations.map(m => `line ${m.line}: ${m.text.trim()}: found ${m.found}`),
    asks: (run.asks || []).map(a => ({ ...a, at: a.at_ns, answer: a.choices.indexOf(a.answer) })),
  };
}

let data = null;

function setData(json) {
  data = { ...json, cases: json.cases.map(caseOf) };
}

const NAMES = 150;        /* pixels for the lanes' names, as in viewer.css */
const WIDE_FROM = 760;    /* pixels of width from which time runs to the right */
const SQUEEZE = 0.55;     /* how far the natural length may shrink before the picture scrolls */
const DRAWN_AT_ONCE = 2000;
const PAPER = 1040;       /* width of a landscape page */
const SHOWN = Infinity;   /* as look.answered: the answer is shown, and nobody chose */
const ZOOMS = [1, 1.6, 2.5, 4, 8, 16, 32, 64];

const look = { case: 0, other: -1, t: 0, chosen: -1, whole: true, ask: -1, answered: -1, hide: false, cause: false,
  clocks: false, projector: false, all: false, notes: false, even: false, zoom: 0, open: new Set(), theme: 0, middle: -1 };
/** The figure's elements, and what the page around it sets: onClick(panel, event), onMoment(run) and onDrawn().
 * @type {Record<string, any>} */
const page = { left: 0, shown: 0, wideFrom: WIDE_FROM, fitFrom: SQUEEZE, downFactor: 1.1, rows: [], onDrawn() {} };
let panels = [], scale = null, playing = 0, paper = 0;

function current() {
  return data.cases[look.case];
}

/* Nothing later than this may be seen. */
function limit() {
  return look.hide ? current().asks[look.ask].at : current().end;
}

function veil() {
  return look.hide ? "hide" : look.whole ? "none" : "dim";
}

/* --- drawing ----------------------------------------------------------------------------------- */

function shownCases() {
  const own = [current()];
  return (look.other >= 0 && look.other !== look.case ? own.concat(data.cases[look.other]) : own).map(run => seenOf(look.projector && !look.all ? sliceOf(run) : run));
}

/* The stretch to draw: all of a short run; of a long one so many events round the middle. */
function viewOf(run) {
  const most = DRAWN_AT_ONCE, n = run.events.length;
  if (n <= most) return { from: 0, to: scale.length };
  const middle = look.middle >= 0 ? look.middle : firstOfInterest(run);
  const first = Math.max(0, Math.min(n - most, middle - (most >> 1)));
  const last = Math.min(n - 1, first + most - 1);
  return { from: placeOf(scale, first ? run.events[first][0] : 0),
    to: placeOf(scale, last === n - 1 ? run.end : run.events[last][0]) };
}

/** The violations of a run, the most serious first. @param {any} run @returns {any[]} */
function bySeriousness(run) {
  return [...run.said].sort((a, b) => a.rank - b.rank);
}

function firstOfInterest(run) {
  const s = bySeriousness(run).find(x => x.role !== "warning" && x.event >= 0);
  return look.chosen >= 0 ? look.chosen : s ? s.event : 0;
}

/* Pixels for each unit of the scale: as wide as there is room, and never so narrow that nothing can be read. */
function factorOf(view, room) {
  const natural = view.to - view.from || 1, fit = room / natural;
  if (paper || look.projector) return fit;
  return (scale.even || fit >= page.fitFrom ? fit : SQUEEZE) * ZOOMS[look.zoom];
}

/* A run up to the question. A bar that ends later ends here, so that neither its label nor the legend tells more. */
function seenOf(run) {
  if (!look.hide) return run;
  const t = limit(), cut = b => (b.to <= t ? b : Object.assign({}, b, { to: t, b: -1, count: 0,
    truth: b.truth && b.truth.filter(s => s[0] <= t).map(s => [s[0], Math.min(t, s[1])]) }));
  const underWay = m => (m.at <= t ? m : Object.assign({}, m, { at: t, b: -1, fate: "under way" }));
  return Object.assign({}, run, { end: t, said: [], decisive: undefined, overview: undefined, events: run.events.filter(e => e[0] <= t),
    bars: run.bars.filter(b => b.from <= t).map(cut), marks: run.marks.filter(m => m.at <= t),
    omitted: run.omitted.filter(([from]) => from < t).map(([from, to]) => [from, Math.min(t, to)]),
    messages: run.messages.filter(m => m.sent <= t).map(underWay) });
}

function altText(run) {
  const lanes = run.lanes.filter(l => !l.hidden).map(l => l.name).join(", ");
  const verdict = look.hide ? "" : " " + verdictText(run) + ".";
  return "Timeline of case " + run.name + "." + verdict + " Lanes: " + lanes + ". The table below lists every event.";
}

function nameLane(parent, pic, lane, panelTop) {
  const div = made(parent, "div", { class: "lane-name" });
  div.style.top = panelTop + lane.from + "px";
  div.style.height = lane.to - lane.from + "px";
  const head = made(div, "div", { class: "who" });
  head.style.top = (lane.kind === "voters" ? 14 : Math.max(0, lane.line - lane.from - 17)) + "px";
  made(head, "span", { class: "swatch " + (lane.hue < 0 ? "service" : "h" + lane.hue % HUES), "aria-hidden": "true" });
  named(head, lane.name, { class: "lname" });
  made(head, "span", { class: "lrole", dir: "auto" }, lane.about);
  if (lane.lock) foldButton(head, lane);
  for (const row of lane.rows)
    if (row.named) made(div, "span", { class: "rname" }, row.of).style.top = row.at - lane.from + 3 + "px";
  if (!lane.rulers) return;
  for (const [text, c] of [["monotonic", 2], ["wall", 17]])
    made(div, "span", { class: "rname" }, text).style.top = lane.rulers - lane.from + c - 3 + "px";
}

function foldButton(parent, lane) {
  const folded = lane.kind === "voters";
  button(parent, { class: "fold", "aria-expanded": !folded }, folded ? "unfold" : "fold", () => {
    if (folded) look.open.add(lane.lock); else look.open.delete(lane.lock);
    redraw();
  });
}

/* The names stand outside what scrolls. */
function nameLanes(pic, p, top) {
  const head = made(page.names, "div", { class: "panel-name" });
  head.style.top = top + p.lanesFrom - 27 + "px";
  if (look.other >= 0) named(head, pic.run.name, { class: "mono" });
  else head.textContent = "simulated time";
  for (const lane of pic.lanes) nameLane(page.names, pic, lane, top);
}

/* If a name is wider than its column, all are written downwards, as the labels of the bars are. */
function nameColumns(pic) {
  const longest = Math.max(...pic.lanes.flatMap(l => l.name.split(" ").map(word => widthOf(word, 12.5, 650))));
  const turned = pic.lanes.some(l => longest > l.to - l.from - 4), height = turned ? Math.min(longest, 120) + 8 : 40;
  for (const lane of pic.lanes) {
    const div = made(page.names, "div", { class: "column-name" });
    div.style.left = lane.from + "px";
    div.style.width = lane.to - lane.from + "px";
    const name = made(div, "div", { class: turned ? "turned" : "" });
    if (turned) name.style.height = height - 6 + "px";
    named(name, lane.name, { class: "lname" });
    if (lane.lock) foldButton(div, lane);
  }
  page.names.style.height = height + (pic.lanes.some(l => l.lock) ? 26 : 0) + "px";
}

function drawCase(run, vertical, room) {
  const pic = pictureOf(run, look.open), view = viewOf(run);
  const p = drawPanel(page.plot, pic, { scale, view, vertical, width: room, clocks: look.clocks, notes: look.notes, words: altText(run),
    tail: vertical ? 40 : TAIL, factor: vertical ? page.downFactor * ZOOMS[look.zoom] : factorOf(view, room - LEFT - TAIL - RIGHT) });
  p.svg.addEventListener("click", ev => page.onClick(p, ev));
  p.svg.addEventListener("pointermove", ev => hoverPanel(p, ev));
  p.svg.addEventListener("pointerleave", hideTip);
  return p;
}

function redraw() {
  const began = performance.now();
  scale = scaleOf(shownCases(), look.even);
  if (look.projector && !look.even) favourFailure(scale, shownCases()[0]);
  fillLegend(page.legend, shownCases(), scale);
  const full = paper || page.figure.clientWidth - 2, larger = enlargement(full);
  const width = Math.floor(full / larger), vertical = width < page.wideFrom;
  page.scroll.parentNode.style.zoom = larger;
  removeAll(page.plot);
  removeAll(page.names);
  hideTip();
  page.figure.classList.toggle("down", vertical);
  const room = vertical ? width : width - NAMES;
  page.shown = room;
  panels = shownCases().slice(0, vertical ? 1 : 2).map(run => drawCase(run, vertical, room));
  if (vertical) nameColumns(panels[0].pic);
  else nameAllLanes();
  drawStrip();
  page.onDrawn();
  follow();
  document.documentElement.dataset.drawn = Math.max(1, Math.round(performance.now() - began));
}

/* A narrow screen may not hold all lanes. */
function showFailingLane() {
  const p = panels[0], flag = p.flags[0], lane = flag && lineOf(p, p.run.events[flag.event][1]);
  if (p.down && lane) page.scroll.scrollLeft = lane.to + 4 - page.shown;
}

function nameAllLanes() {
  let top = 0;
  for (const p of panels) {
    nameLanes(p.pic, p, top);
    top += p.height;
  }
  page.names.style.height = top + "px";
}

/* --- the strip over long runs ------------------------------------------------------------------ */

function stripNeeded() {
  const p = panels[0];
  return !paper && (p.run.events.length > DRAWN_AT_ONCE || (!p.geo.vertical && p.width > page.shown + 4));
}

function stripBar(svg, pic, b, x, height) {
  const lane = pic.lanes[pic.laneOf.get(b.lane)], k = pic.lanes.indexOf(lane);
  const look = lane ? hueOf(pic, b.who) : "network";
  drawn(svg, "rect", { x: x(b.from), width: Math.max(1, x(b.to) - x(b.from)), y: lane ? 2 + k * height : 0,
    height: lane ? Math.max(1, height - 1) : 40, class: "mini " + look });
}

const IN_STRIP = new Set(["holds", "leads", "believes", "attempt", "votes", "value", "primary", "rival", "partition", "paused", "down"]);

function drawStrip() {
  removeAll(page.strip);
  page.strip.hidden = !stripNeeded();
  if (page.strip.hidden) return;
  const width = page.shown + (panels[0].geo.vertical ? 0 : NAMES) - 28, { run, pic } = panels[0];
  const x = t => placeOf(scale, t) / scale.length * width;
  const svg = drawn(page.strip, "svg", { width, height: 42, viewBox: `0 0 ${width} 42`, "aria-hidden": "true" });
  drawn(svg, "rect", { class: "strip-ground", width, height: 42 });
  for (const b of run.bars) if (IN_STRIP.has(b.kind)) stripBar(svg, pic, b, x, 38 / pic.lanes.length);
  for (const s of run.said)
    if (s.role !== "warning" && s.event >= 0) drawn(svg, "path", { class: "strip-bad spoils", d: `M${x(s.at)} 0v42` });
  if (run.overview) drawDensity(run, width);
  page.window = drawn(svg, "rect", { class: "strip-window", y: 1, height: 40 });
  page.stripHead = drawn(svg, "path", { class: "strip-head" });
  page.stripWidth = width;
  moveStrip();
}

/* How full the whole run is, in even time, where the page has only a part of it; the part is darker. */
function drawDensity(run, width) {
  const most = Math.max(1, ...run.overview), each = width / run.overview.length, last = run.events.length - 1;
  const svg = drawn(page.strip, "svg", { width, height: 22, viewBox: `0 0 ${width} 22`, role: "img",
    "aria-label": "Events over the whole run; those on this page are darker" });
  run.overview.forEach((n, i) => {
    const from = run.end * i / run.overview.length, to = run.end * (i + 1) / run.overview.length;
    const here = to >= run.events[0][0] && from <= run.events[last][0];
    const h = n ? 2 + 18 * n / most : 0;
    drawn(svg, "rect", { class: here ? "density here" : "density", x: i * each, y: 21 - h, width: Math.max(0.5, each - 0.5), height: h });
  });
}

function moveStrip() {
  if (page.strip.hidden) return;
  const g = panels[0].geo, left = page.left, shown = page.shown;
  const across = a => (g.view.from + Math.max(0, a - g.start) / g.factor) / scale.length * page.stripWidth;
  const from = g.vertical ? g.view.from / scale.length * page.stripWidth : across(left);
  const to = g.vertical ? g.view.to / scale.length * page.stripWidth : across(Math.min(left + shown, g.start + g.length));
  fill(page.window, null, { x: from, width: Math.max(3, to - from) });
  fill(page.stripHead, null, { d: `M${placeOf(scale, look.t) / scale.length * page.stripWidth} 0v42` });
}

function clickStrip(ev) {
  const box = page.strip.firstChild.getBoundingClientRect();
  const t = Math.min(limit(), timeAt(scale, (ev.clientX - box.left) / box.width * scale.length));
  stop();
  moveTo(t, -1);
}

/* --- following the moment ---------------------------------------------------------------------- */

/* The causes of an event, and of the fact that it conflicts with, back to their beginnings. */
function pastOf(run, i) {
  const past = new Set(), ends = [i];
  for (const s of run.said) if (s.event === i && s.other >= 0) ends.push(s.other);
  for (let e of ends) for (; e >= 0 && !past.has(e); e = run.events[e][4]) past.add(e);
  return past;
}

function follow() {
  const run = current(), kept = look.cause && look.chosen >= 0 ? pastOf(run, look.chosen) : null;
  panels.forEach((p, k) => {
    moveOverlay(p, look.t, veil(), k === 0 ? look.chosen : -1);
    keepOnly(p, k === 0 ? kept : null);
  });
  moveStrip();
  fillMoment(run, kept);
  page.onMoment(run);
}

/* Only what is new is said: a screen reader repeats whatever is written there. */
function sayOnce(run, i) {
  const what = [run.name, i, look.whole, look.hide, look.projector].join("\n");
  if (what !== page.saidOf) fillSay(page.say, run, look);
  page.saidOf = what;
}

function fillMoment(run, kept) {
  const i = eventAt(run, look);
  sayOnce(run, i);
  page.time.textContent = seconds(look.t);
  page.slider.value = String(Math.round(placeOf(scale, look.t) / scale.length * 10000));
  page.slider.setAttribute("aria-valuetext", i >= 0 ? sentenceOf(run, i) : seconds(look.t));
  markRows(look.whole ? -1 : i, kept);
}

function markRows(chosen, kept) {
  const run = current(), last = limit();
  page.rows.forEach((tr, i) => {
    tr.classList.toggle("chosen", i === chosen);
    tr.classList.toggle("led", kept !== null && kept.has(i));
    tr.classList.toggle("later", look.hide && run.events[i][0] > last);
  });
}

/* Brings the moment into what can be seen of the picture. */
function reveal() {
  const p = panels[0], a = p.geo.at(look.t);
  if (look.t < p.geo.first || look.t > p.geo.last) {
    look.middle = Math.max(0, eventAt(current(), look));
    return redraw();
  }
  const s = page.scroll;
  if (!p.geo.vertical && (a < s.scrollLeft + 30 || a > s.scrollLeft + s.clientWidth - 60)) s.scrollLeft = a - s.clientWidth / 2;
  return undefined;
}

function moveTo(t, chosen) {
  if (t > limit()) return;
  look.t = t;
  look.chosen = chosen;
  look.whole = false;
  reveal();
  follow();
}

function goEvent(i) {
  stop();
  moveTo(current().events[i][0], i);
}

function canStep(i) {
  const e = current().events[i];
  return (look.notes || !e[6]) && e[0] <= limit() && !panels[0].run.unneeded?.has(i);
}

/* To the next event, or the one before; from the whole run, to its first or last. */
function step(by) {
  const n = current().events.length;
  let i = look.whole ? (by > 0 ? -1 : n) : eventAt(current(), look);
  if (!look.whole && look.chosen < 0 && by < 0) i++;
  for (i += by; i >= 0 && i < n; i += by) if (canStep(i)) return goEvent(i);
  return undefined;
}
