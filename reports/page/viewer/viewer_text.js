/* SPDX-License-Identifier: MIT
 *
 * viewer_text.js - what the page says in words: the head, the cards, the table, the file, the questions.
 *
 * Each function fills one element from the data and the moment that is looked at. While a question waits for
 * its answer, whatever would give it away is left out here, and hidden by the class "predicting" elsewhere.
 */

function removeAll(e) {
  while (e.firstChild) e.removeChild(e.firstChild);
  return e;
}

/* Names may be in any script and direction: each is isolated from the words round it. */
function named(parent, text, at) {
  return made(parent, "bdi", at || {}, text);
}

/* --- the head ------------------------------------------------------------------ */

const NEUTRAL_TITLE = "What happens next?";

function fillHead(e, data) {
  const kicker = made(e, "div", { class: "kicker" }, "Fencepost");
  named(made(kicker, "span", { class: "spoils wide-only" }, " \u00b7 "), data.file, { class: "mono" });
  const words = data.ofTable ? "the table of faults" : "all scenarios";
  if (data.index) made(made(kicker, "span", {}, " \u00b7 "), "a", { href: data.index }, words);
  const title = made(e, "h1", { dir: "auto" });
  made(title, "span", { class: "spoils" }, data.title);
  made(title, "span", { class: "predicting-only" }, NEUTRAL_TITLE);
  return made(e, "div", { class: "verdict" });
}

/** What the file says of itself. Gives the place for the facts of a run. @param {HTMLElement} e @returns {HTMLElement} */
function fillLede(e, data) {
  if (data.lesson) made(e, "p", { class: "lede", dir: "auto" }, data.lesson);
  const from = made(e, "p", { class: "source-line" });
  named(from, data.source);
  if (data.decidedBy) made(from, "span", {}, (data.source ? " \u00b7 " : "") + "prevented by " + data.decidedBy);
  return made(e, "p", { class: "facts mono" });
}

/* What was broken, by the case's own measure: a warning does not make a verdict. */
function brokenNames(run) {
  const names = bySeriousness(run).filter(s => s.role !== "warning" && s.role !== "then").map(s => s.invariant);
  return [...new Set(names)];
}

function verdictText(run) {
  if (run.verdict === "holds") return run.judgement ? "! holds, but " + run.judgement : "\u2713 holds";
  const names = brokenNames(run);
  return "\u2717 " + (names.length ? "violates " + shortList(names) : run.verdict) + (run.judgement ? ", " + run.judgement : "");
}

function isBad(run) {
  return run.verdict !== "holds" || run.judgement !== "";
}

function fillVerdict(e, run, hide) {
  removeAll(e);
  if (hide) return;
  made(e, "span", { class: "badge " + (isBad(run) ? "bad" : "ok") }, verdictText(run));
  if (!run.asExpected && !data.ofTable) made(e, "span", { class: "badge unexpected" }, "not as expected");
}

/** @param {any} run @returns {string} */
function factsText(run) {
  const count = run.window ? run.events.length + " of " + run.window[2] + " trace lines" : run.events.length + " events shown";
  return [count, "ends at " + seconds(run.end), run.digest].join(" \u00b7 ");
}

function gatesText(run) {
  return run.clause || "as written";
}

/* --- what was said of the run ---------------------------------------------------- */

const SIGN = { warning: "!", then: "\u2717 and then" };

function saidLine(list, s, go) {
  const li = made(list, "li", { class: s.role === "warning" ? "warning" : "broken" });
  made(li, "strong", {}, (SIGN[s.role] || "\u2717") + " " + s.invariant);
  made(li, "span", { class: "kind" }, s.role === "unexpected" && !data.ofTable ? "not expected" : "");
  named(li, s.text);
  if (s.event >= 0) button(li, { class: "link", "aria-label": "show " + seconds(s.at) }, "show", () => go(s.event));
}

function fillSaid(e, run, gate, go) {
  removeAll(e);
  const list = made(e, "ul", {}), warnings = run.said.filter(s => s.role === "warning");
  for (const s of bySeriousness(run)) if (s.role !== "warning") saidLine(list, s, go);
  for (const text of run.misses) named(made(list, "li", { class: "broken" }, "\u2717 not as the file expects: "), text);
  if (run.error) named(made(list, "li", { class: "broken" }, "\u2717 error: "), run.error);
  for (const text of run.undecided) named(made(list, "li", {}, "? undecided: "), text);
  if (run.decided) named(made(list, "li", { class: "decided" }, "\u2192 " + gate + ": "), run.decided);
  if (!list.firstChild) list.remove();
  if (warnings.length) fillWarnings(e, warnings, go);
}

function fillWarnings(e, warnings, go) {
  const more = made(e, "details", {});
  made(more, "summary", {}, warnings.length + (warnings.length > 1 ? " warnings" : " warning"));
  const list = made(more, "ul", {});
  for (const s of warnings) saidLine(list, s, go);
}

/* --- the sentence of the moment ----------------------------------------------------- */

/* The event that is looked at, else the last one up to t. */
function eventAt(run, look) {
  if (look.chosen >= 0) return look.chosen;
  let found = -1;
  run.events.forEach((e, i) => {
    if (e[0] <= look.t && (look.notes || !e[6])) found = i;
  });
  return found;
}

function captionOf(event) {
  return event[9];
}

function omittedText(run) {
  const stretches = run.omitted.map(([from, to]) => `from ${seconds(from)} to ${seconds(to)}`);
  return `The run is too long to draw. Events ${stretches.join(" and ")} are left out.`;
}

function sentenceOf(run, i) {
  const e = run.events[i];
  return seconds(e[0]) + ", " + captionOf(e);
}

function fillSay(e, run, look) {
  removeAll(e);
  const i = eventAt(run, look);
  if (look.whole) return sayWhole(e, run);
  if (i < 0) return void made(e, "span", {}, "Nothing has happened yet.");
  const event = run.events[i];
  made(e, "b", {}, seconds(event[0]) + " ");
  named(e, captionOf(event));
  if (event[6]) made(e, "span", { class: "kind" }, "note");
  if (event[4] >= 0 && !look.projector) made(e, "span", { class: "soft" }, " (after " + captionOf(run.events[event[4]]) +
    " at " + seconds(run.events[event[4]][0]) + ")");
  for (const s of run.said) if (s.event === i && !look.hide) sayBroken(e, s);
  return undefined;
}

function sayBroken(e, s) {
  const line = made(e, "div", { class: s.role === "warning" ? "warning" : "broken" });
  made(line, "b", {}, (SIGN[s.role] || "\u2717") + " " + s.invariant + ": ");
  named(line, s.text);
}

function sayWhole(e, run) {
  const first = run.said.find(s => s.role !== "warning");
  if (first) sayBroken(e, first);
  else made(e, "b", {}, !isBad(run) ? "\u2713 It " + run.reason + ". " : verdictText(run) + ". ");
  for (const note of run.notes) made(e, "div", { class: "warning" }, "Note: " + note + ".");
  if (look.projector && !run.window) return;
  made(e, "span", { class: "soft" }, (run.window ? omittedText(run) : "The whole run is shown.") + " Step through it with the arrows, or drag the slider.");
}

/* --- cards ------------------------------------------------------------------------- */

const STATES = new Set(["paused", "suspended", "down", "stopping", "slow"]);

function barsAt(run, lane, t) {
  return run.bars.filter(b => lane.members.includes(b.lane) && b.from <= t && (t < b.to || (t === b.to && t === run.end && b.b < 0)));
}

function stateOf(bars) {
  const found = bars.filter(b => STATES.has(b.kind)).map(b => b.kind + (b.kind === "paused" && b.of ? ": " + b.of : ""));
  return found.length ? found.join(", ") : "running";
}

function row(dl, name, value, exact) {
  made(dl, "dt", {}, name);
  return made(dl, "dd", exact ? { class: "mono" } : {}, value);
}

function fillClocks(dl, machine, t) {
  row(dl, "monotonic", clockText(reading(machine.mono, t), 9), true);
  row(dl, "boottime", clockText(reading(machine.boot, t), 9), true);
  row(dl, "wall", wallText(reading(machine.wall, t), 9), true);
}

function isUntrue(bar, t) {
  return bar.truth !== undefined && !bar.truth.some(([from, to]) => from <= t && (t < to || to === bar.to));
}

const UNSAID = new Set(["paused", "suspended", "down", "stopping", "slow", "works", "mark", "rounds"]);

/* What is not as it should be about a bar at t, in words. */
function doubtOf(bar, bars, t) {
  if (isUntrue(bar, t)) return ", but the service disagrees";
  const own = bars.some(b => (b.kind === "believes" || b.kind === "has") && b.of === bar.of && b.token === bar.token);
  return bar.kind === "acts" && !own ? ", though its own lease check would fail" : "";
}

function fillCard(e, pic, lane, t) {
  const card = made(e, "div", { class: "card" }), bars = barsAt(pic.run, lane, t);
  const h = made(card, "h3", {});
  made(h, "span", { class: "swatch " + (lane.hue < 0 ? "service" : "h" + lane.hue % HUES), "aria-hidden": "true" });
  named(h, lane.name);
  const dl = made(card, "dl", {});
  if (lane.machine >= 0) row(dl, "state", stateOf(bars));
  if (lane.machine >= 0 && (lane.wrongClock || look.clocks)) fillClocks(dl, pic.run.machines[lane.machine], t);
  for (const b of bars) {
    if (UNSAID.has(b.kind)) continue;
    const doubt = doubtOf(b, bars, t), p = made(card, "p", doubt ? { class: "doubt" } : {});
    named(p, b.text + (b.lapsed ? " (its lease is over)" : ""));
    made(p, "span", {}, doubt);
  }
}

function fillCards(e, pic, t) {
  removeAll(e);
  for (const lane of pic.lanes) fillCard(e, pic, lane, t);
}

/* --- the table ------------------------------------------------------------------------ */

function cellLink(tr, name, value, text) {
  const td = made(tr, "td", { class: "num" });
  if (text) made(td, "a", { href: "#", ["data-" + name]: value }, text);
}

function fillRow(body, run, i, broken) {
  const e = run.events[i], tr = made(body, "tr", { "data-event": i });
  tr.className = (e[6] ? "note " : "") + (broken.has(i) ? "bad" : "");
  const th = made(tr, "th", { scope: "row", class: "num" });
  made(th, "a", { href: "#", "data-go": i }, String(i));
  made(tr, "td", { class: "num mono" }, seconds(e[0]));
  named(made(tr, "td", { class: "who" }), e[7] || (e[1] < 0 ? "net" : run.lanes[e[1]].name));
  named(made(tr, "td", {}), captionOf(e));
  cellLink(tr, "go", e[4], e[4] >= 0 ? String(e[4]) : "");
  cellLink(tr, "line", e[5], e[5] > 0 ? String(e[5]) : "");
}

function fillTable(e, run) {
  removeAll(e);
  const table = made(e, "table", {}), broken = brokenEvents(run);
  made(table, "caption", {}, "Every event of case " + run.name + ", in order" + (run.watchers || run.bars.some(b => b.kind === "rounds") ? ", but for folded rounds" : ""));
  const tr = made(made(table, "thead", {}), "tr", {});
  for (const [name, cls] of [["#", "num"], ["time", "num"], ["who", ""], ["what happened", ""], ["cause", "num"], ["line", "num"]])
    made(tr, "th", { scope: "col", class: cls }, name);
  const body = made(table, "tbody", {});
  run.events.forEach((event, i) => fillRow(body, run, i, broken));
  return [...body.rows];
}

/* --- the file --------------------------------------------------------------------------- */

/* Lines that tell how the story ends: verdicts, expectations, what a choice is true for, comments.
 * An `expect` step is part of its program, and stays. */
const TELLS = /^\s*(\[[^\]]*\]\s*)?(scenario\b|source\b|reach\b|ask\b|case\b|lesson\b|decided-by\b|".*" if\b|#|(.*:\s*)?(at|before|after|within|always|every)\b.*\bexpect\b)/;

function withoutComment(line) {
  return /^(?:[^"#]|"(?:\\.|[^"\\])*")*/.exec(line)[0];
}

function fillLines(e, data, hide) {
  removeAll(e);
  return data.lines.map((text, i) => {
    const li = made(e, "li", { "data-line": i + 1, id: "line-" + (i + 1) });
    const told = hide && TELLS.test(text);
    made(li, "code", { class: "mono" }, told ? "\u00b7\u00b7\u00b7" : (hide ? withoutComment(text) : text) || " ");
    return li;
  });
}

function markLine(items, line) {
  items.forEach((li, i) => {
    if (i + 1 === line) li.setAttribute("aria-current", "true");
    else li.removeAttribute("aria-current");
  });
  const li = items[line - 1];
  if (li) li.parentNode.scrollTop = Math.max(0, li.offsetTop - li.parentNode.clientHeight / 2);
}

/* --- questions ----------------------------------------------------------------------------- */

function choice(list, ask, k, look, answer) {
  const b = button(list, { "aria-pressed": look.answered === k }, "", () => answer(k));
  made(b, "span", { class: "letter", "aria-hidden": "true" }, String.fromCharCode(65 + k % 26) + ")");
  named(b, ask.choices[k]);
  if (look.answered < 0) return;
  b.disabled = true;
  if (k === ask.answer) b.classList.add("right");
}

function answerText(ask, k) {
  if (ask.answer < 0) return ["Nobody can say: ", "this run gives no single answer."];
  return [k === SHOWN ? "" : k === ask.answer ? "Right. " : "Not in this run. ", "The answer is: " + ask.choices[ask.answer] + "."];
}

/* `act`: { answer, next, leave }. */
function fillQuiz(e, run, look, act) {
  removeAll(e);
  const ask = run.asks[look.ask];
  e.hidden = !ask;
  if (!ask) return;
  made(e, "p", { class: "soft setting" }, "Question " + (look.ask + 1) + " of " + run.asks.length + ", at " + seconds(ask.at) +
    ". Case \u201c" + run.name + "\u201d runs " + gatesText(run) + ".");
  made(e, "h2", { dir: "auto" }, ask.question);
  const list = made(e, "div", { class: "choices", role: "group", "aria-label": "Your prediction" });
  ask.choices.forEach((text, k) => choice(list, ask, k, look, act.answer));
  const why = made(e, "p", { "aria-live": "polite", class: "answer", tabindex: "-1" });
  if (look.answered >= 0) answerText(ask, look.answered).forEach((t, i) => made(why, i ? "bdi" : "b", {}, t));
  const foot = made(list, "div", { class: "choices foot" }), key = look.projector ? " (Enter)" : "";
  if (look.answered < 0) button(foot, {}, "Show the answer" + key, () => act.answer(SHOWN));
  if (look.answered >= 0 && run.asks[look.ask + 1]) button(foot, {}, "Next question" + key, act.next);
  if (!look.hide && !look.projector) button(foot, {}, "Close", act.leave);
  made(e, "p", { class: "on-paper" }, "Because:");
}

/* --- legend --------------------------------------------------------------------------------- */

/* Whether a client acts only while it believes that it holds, or has, what it acts under. */
function isOwn(run, act) {
  return run.bars.some(b => (b.kind === "believes" || b.kind === "has") && b.lane === act.lane && b.of === act.of && b.token === act.token &&
    b.from <= act.from && b.to >= act.to);
}

const hasEntry = is => run => run.bars.some(b => b.entries?.some(is));
const ENTRY_KEY = { x: 9, y: 1, width: 12, height: 12 };

const LEGEND = [
  ["entry", "an entry, coloured by value; index 1 is first", hasEntry(() => true), ["rect", ENTRY_KEY]],
  ["entry decided", "decided (committed)", hasEntry(([, , decided]) => decided), ["rect", ENTRY_KEY]],
  ["entry", "replaces another entry", hasEntry(([, , , replaces, overwrites]) => replaces && !overwrites), ["rect", { class: "replaces", ...ENTRY_KEY }]],
  ["entry", "has overwritten a decided entry", hasEntry(([, , , , overwrites]) => overwrites), ["rect", { class: "overwrites", ...ENTRY_KEY }]],
  ["held", "holds the lock or job", r => r.bars.some(b => b.kind === "holds" || b.kind === "believes" || b.kind === "attempt"),
    ["rect", { class: "bar h0", x: 1, y: 2, width: 28, height: 10, rx: 3 }]],
  ["false", "thinks it holds it, but does not", r => r.bars.some(b => b.lapsed || (b.truth && falseParts(b).length)),
    ["rect", { class: "bar h0 false", x: 1, y: 2, width: 28, height: 10, rx: 3, style: "fill:url(#legend-false0)" }]],
  ["primary", "primary", r => r.bars.some(b => b.kind === "primary"), ["rect", { class: "bar primary", x: 1, y: 2, width: 28, height: 10, rx: 3 }]],
  ["rival", "two primaries at once", r => r.bars.some(b => b.kind === "rival"), ["rect", { class: "bar rival", x: 2, y: 2, width: 26, height: 10, rx: 3 }]],
  ["leads", "leads", r => r.bars.some(b => b.kind === "leads"), ["rect", { class: "bar h0", x: 1, y: 2, width: 28, height: 10, rx: 3 }]],
  ["leaders", "several lead at once", r => r.bars.some(b => b.kind === "leaders"), ["rect", { class: "bar leaders", x: 2, y: 2, width: 26, height: 10, rx: 3 }]],
  ["standby", "standby", r => r.bars.some(b => b.kind === "standby"), ["rect", { class: "bar", x: 1, y: 2, width: 28, height: 10, rx: 3 }]],
  ["counts", "a write is confirmed", r => !look.hide && r.marks.some(m => m.brief), ["path", { class: "loss filled", d: dotPath(2, 15, 7, 4) }]],
  ["gone", "that write is lost", r => !look.hide && r.marks.some(m => m.brief), ["path", { class: "loss", d: dotPath(2, 15, 7, 4) }]],
  ["waits", "waits", r => r.bars.some(b => b.kind === "waits"), ["path", { class: "waiting-line h0", d: "M1 7h28" }]],
  ["rounds", "the same again, folded", r => r.bars.some(b => b.kind === "rounds"), ["path", { class: "rounds-line h0", d: "M4 7h26" }]],
  ["works", "works", r => r.bars.some(b => b.kind === "works"), ["rect", { class: "body h0", x: 1, y: 4, width: 28, height: 6, rx: 3 }]],
  ["hand", "acts, though its lease check would fail", r => r.bars.some(b => b.kind === "acts" && !isOwn(r, b)),
    ["rect", { class: "bar h0 hand", x: 1, y: 2, width: 28, height: 10, rx: 3, style: "fill:url(#legend-hand0)" }]],
  ["acts", "acts as the holder", r => r.bars.some(b => b.kind === "acts"), ["rect", { class: "acts h0", x: 1, y: 6, width: 28, height: 3 }]],
  ["paused", "paused", r => r.bars.some(b => b.kind === "paused" || b.kind === "suspended"),
    ["rect", { class: "body", x: 1, y: 2, width: 28, height: 10, rx: 3, fill: "url(#legend-paused)", stroke: "var(--pause)" }]],
  ["net", "network cut", r => r.bars.some(b => b.lane < 0), ["rect", { x: 1, y: 1, width: 28, height: 12, fill: "url(#legend-net)" }]],
  ["message", "message", r => r.messages.length > 0, ["path", { class: "arrow", d: arrowPath(1, 11, 29, 3, 0) }]],
  ["lost", "message lost", r => r.messages.some(m => m.fate === "lost"), ["path", { class: "fate", d: "M1 11L17 7" + crossPath(23, 7, 4) }]],
  ["break", "quiet time, shortened", (r, scale) => breaksOf(scale).length > 0, ["path", { class: "break", d: "M13 0l4 4l-4 4l4 4" }]],
  ["gap", "events left out", r => r.omitted.length > 0, ["rect", { class: "omitted", x: 1, y: 1, width: 28, height: 12 }]],
  ["sign", "warning", r => r.said.some(s => s.role === "warning" && s.event >= 0), ["path", { class: "sign", d: "M15 2l6 10h-12z" }]],
  ["star", "the step that the explanation begins with", r => r.decisive >= 0, ["path", { class: "star", d: starPath(15, 8) }]],
  ["bad", "failure", r => r.said.some(s => s.role !== "warning" && s.event >= 0),
    ["path", { class: "cross-bad", d: dotPath(0, 15, 7, 6) + crossPath(15, 7, 3) }]],
];

/* The projector begins without these: they have words in the picture, or do not help to read the failure. */
const MINOR_KEYS = new Set(["held", "primary", "standby", "leads", "waits", "rounds", "works", "acts", "paused", "net", "break", "sign"]);

/* Of the part of each run that may be seen. */
function fillLegend(e, runs, scale) {
  removeAll(e);
  const shared = drawn(e, "svg", { class: "nowhere", width: 0, height: 0, "aria-hidden": "true" });
  hatches(shared, "legend-");
  for (const [name, text, has, [tag, at]] of LEGEND) {
    if (!runs.some(r => has(r, scale)) || (look.projector && !look.all && (runs[0].slice || look.hide) && MINOR_KEYS.has(name))) continue;
    const item = made(e, "span", ["bad", "sign", "star"].includes(name) ? { class: "spoils" } : {});
    const kind = "service " + (name === "message" ? "message" : name === "lost" ? "message lost" : name);
    const g = drawn(drawn(item, "svg", { viewBox: "0 0 30 14", "aria-hidden": "true" }), "g", { class: kind });
    drawn(g, tag, at);
    item.appendChild(document.createTextNode(text));
  }
  if (runs.length === 1 && runs[0].overwrite && !look.hide) made(e, "span", { class: "overwriter" }, runs[0].overwrite);
}

/* --- tips ------------------------------------------------------------------------------------ */

function fillTip(e, run, events, look) {
  removeAll(e);
  const shown = events.filter(i => look.notes || !run.events[i][6]).slice(0, 8);
  for (const i of shown) named(made(e, "div", {}), captionOf(run.events[i]));
  if (shown.length < events.length && shown.length === 8) made(e, "div", { class: "soft" }, "and more");
  const first = run.events[events[0]], lane = run.lanes[first[1]];
  made(e, "div", { class: "mono soft" }, "simulated time " + seconds(first[0]));
  if (!lane || lane.machine < 0) return;
  const machine = run.machines[lane.machine];
  made(e, "div", { class: "mono soft" }, "monotonic " + clockText(reading(machine.mono, first[0]), 9));
  made(e, "div", { class: "mono soft" }, "wall " + wallText(reading(machine.wall, first[0]), 9));
}
