/* SPDX-License-Identifier: MIT
 *
 * viewer_projector.js - the view for a class: the question, the picture as large as the screen allows, and one key.
 */

const LARGEST = 2.5, SMALLEST = 0.8;
const SENTENCE = 40; /* pixels for the first line below the picture */

function setProjector(on) {
  Object.assign(look, { projector: on, all: false, clocks: false, other: -1, zoom: 0 });
  if (on && current().asks.length) askAt(Math.max(0, look.ask));
  else rebuild();
  scrollTo(0, 0);
  page.figure.focus({ preventScroll: true });
}

/** The run with only the messages that its failure depends on. `unneeded` has the events of the others.
 * A lost message stays, because it works by what does not happen. A reply keeps its request. @param {any} run */
function sliceOf(run) {
  if (!run.slice) return run;
  const failing = run.said.filter(s => s.role !== "warning").flatMap(s => [s.event, s.other]).filter(i => i >= 0);
  const needed = new Set([...run.slice, ...failing]), dot = (/** @type {number} */ i) => run.events[i]?.slice(0, 2).join();
  for (const i of needed) if (dot(run.events[i][4]) === dot(i)) needed.add(run.events[i][4]);
  const isNeeded = (/** @type {any} */ m) => {
    const verb = run.events[m.a]?.[2];
    if (m.fate !== "arrives") return !failing.length || failing.some(i => m.sent <= run.events[i][0]);
    return verb === "sends" ? needed.has(m.a) : needed.has(m.b) || (needed.has(m.a) && ["answers", "votes", "grants"].includes(verb));
  };
  const replies = new Set(run.messages.filter(m => isNeeded(m) && run.lanes[m.from].kind !== "client").map(m => m.to + ":" + dot(m.a)));
  const messages = run.messages.filter(m => isNeeded(m) || replies.has(m.from + ":" + dot(m.b)));
  const kept = new Set([...needed, ...messages.flatMap(m => [m.a, m.b])].map(dot));
  const dropped = new Set(run.messages.flatMap(m => [m.a, m.b]).map(dot).filter(each => !kept.has(each)));
  return { ...run, messages, unneeded: new Set([...run.events.keys()].filter(i => dropped.has(dot(i)) && run.events[i][2] !== "effects")) };
}

/** A projector cannot scroll, so what leads to the last failure gets at least half of the width.
 * @param {any} scale @param {any} run */
function favourFailure(scale, run) {
  const before = placeOf(scale, Math.max(0, ...flagsOf(run).map(f => f.at))), after = scale.length - before;
  if (before === 0 || before >= after) return;
  scale.places = scale.places.map((/** @type {number} */ a) => (a <= before ? a : before + (a - before) * before / after));
  scale.length = 2 * before;
}

/* How much to enlarge the picture so that it fills the screen below the question. */
function enlargement(width) {
  if (!look.projector || paper) return 1;
  const height = layAcross(pictureOf(shownCases()[0], look.open), false);
  const room = innerHeight - page.figure.getBoundingClientRect().top - scrollY - page.scrub.offsetHeight - page.legend.offsetHeight - SENTENCE;
  return Math.max(SMALLEST, Math.min(LARGEST, width / (WIDE_FROM + 1), room / height));
}

/* Shows the answer, or else the next question. */
function advanceQuestion() {
  const asks = current().asks;
  if (look.hide && look.answered < 0) answer(SHOWN);
  else if (asks.length) askAt((look.ask + 1) % asks.length);
}

/* A lecturer should not have to find the focus first, so these keys work on the whole page. */
function onProjectorKey(ev) {
  if (ev.defaultPrevented) return;
  if (!look.projector) {
    /* The letters work before anything has the focus. The arrow keys and Space must still scroll the page. */
    if (ev.target === document.body && /^[a-z]$/i.test(ev.key)) onKey(ev);
  } else if (ev.key === "Escape") setProjector(false);
  else if (ev.key !== "Enter") onKey(ev);
  else if (!ev.target.closest("button, a")) advanceQuestion();
}
