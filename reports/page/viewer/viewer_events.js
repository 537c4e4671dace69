/* SPDX-License-Identifier: MIT
 *
 * viewer_events.js - what happens at one instant: the events as dots, and the marks on those where a rule broke.
 */

/* --- events ------------------------------------------------------------------------------------ */

const FULL = new Set(["commits", "removes", "finishes", "rewrites", "grants", "effects", "takes-lead", "persists"]);
const NO = new Set(["refuses", "failed", "dead-letters", "overflows"]);

/* Events of one lane at one instant are one dot: the figure's points, each with its events. */
function pointsOf(p, notes) {
  const points = new Map(), flagged = new Set(p.flags.map(f => f.event));
  p.run.events.forEach((e, i) => {
    if ((e[6] && !notes && !flagged.has(i)) || p.run.unneeded?.has(i) || !visible(p, e[0], e[0]) || p.places.has(i) || p.run.lanes[e[1]]?.hidden) return;
    const key = p.pic.laneOf.get(e[1]) + ":" + e[0];
    if (!points.has(key)) points.set(key, { lane: p.pic.lanes[p.pic.laneOf.get(e[1])], at: e[0], events: [] });
    points.get(key).events.push(i);
  });
  return [...points.values()];
}

function netLine(p) {
  const row = p.pic.net[0];
  return row ? row.at + (p.down ? 0 : NET_ROW / 2) : p.lanesFrom - 3;
}

function drawPoint(p, point) {
  const [x, y] = p.geo.xy(p.geo.at(point.at), point.lane ? point.lane.line : netLine(p));
  const verbs = point.events.map(i => p.run.events[i]), lane = verbs[0][1];
  const loud = verbs.filter(e => !e[6]), full = loud.some(e => FULL.has(e[2])), no = loud.some(e => NO.has(e[2]));
  const shape = point.lane && point.lane.hue >= 0 ? Math.floor(point.lane.hue / HUES) % 4 : 0;
  const g = drawn(p.dots, "g", { class: "dot " + (lane < 0 ? "network" : hueOf(p, lane)) + (full ? " full" : "") });
  drawn(g, "path", { d: dotPath(shape, x, y, loud.length ? DOT : 2.4), class: "core" });
  if (no) drawn(g, "path", { class: "no", d: `M${x - 6} ${y + 6}l12 -12` });
  else if (loud.length > 1 && !full) drawn(g, "circle", { class: "more", cx: x, cy: y, r: 1.4 });
  p.points.push({ x, y, g, events: point.events });
  for (const i of point.events) p.places.set(i, [x, y]);
  p.room.take([x - 6, y - 6, x + 6, y + 6]);
}

/* Refusals and failures are said beside their dot. */
function sayBeside(p, i) {
  const e = p.run.events[i], place = p.places.get(i);
  if (!NO.has(e[2]) || !place || p.down) return;
  const text = e[9].slice(e[9].indexOf(" ") + 1).replace("the request of ", ""), w = widthOf(text, 11.5, 600), [x, y] = place;
  for (const [dx, dy] of [[9, 14], [-w - 9, 14], [9, 18], [-w - 9, 18], [9, -8], [-w - 9, -8], [9, 4]]) {
    if (x + dx < 1 || x + dx + w > p.width) continue;
    if (!p.room.takeIfFree([x + dx, y + dy - 11, x + dx + w, y + dy + 3])) continue;
    label(p.late, x + dx, y + dy, text, { class: "no-text halo" });
    return;
  }
}

const NAMED = { "decides": "", "renews-lead": "", "disk-hangs": "disk hangs", "disk-slows": "disk is slow",
  "gets-sigterm": "SIGTERM", "throws": "exception" };

/* Decisions, renewals and faults of a disk have no bar, so they get words before the bars take the room. */
function nameStep(p, i) {
  const e = p.run.events[i];
  if (!(e[2] in NAMED) || e[6] || !p.places.has(i) || p.flags.some(f => f.event === i && f.label)) return;
  const whole = e[9].slice(e[9].indexOf(" ") + 1), a = p.geo.at(e[0]), c = lineOf(p, e[1]).line + (p.down ? 0 : 18);
  const end = p.down ? p.height : p.width, at = { class: "no-text halo" + (NAMED[e[2]] ? " net-text" : "") };
  for (const reach of [16, 60])
    for (const text of [whole, NAMED[e[2]] || whole.replace(/ for index .*|^\w+ its /, ""), e[2]]) {
      const w = widthOf(text, 11.5, 600) + reach;
      if (labelAlong(p, a, Math.min(end, a + w), c, text, 11.5, at) || labelAlong(p, Math.max(2, a - w), a, c, text, 11.5, at)) return;
    }
}

function drawPoints(p, notes) {
  const points = pointsOf(p, notes);
  for (const point of points) drawPoint(p, point);
}

/* --- lost writes ------------------------------------------------------------------------------- */

/* A full diamond where a write was acknowledged, and an empty one where it was lost. Both would answer a question. */
function drawLosses(p) {
  for (const mark of p.run.marks) {
    const lane = lineOf(p, mark.lane);
    if (!mark.brief || look.hide || !visible(p, mark.at, mark.at)) continue;
    const a = p.geo.at(mark.at), c = lane.line - 15, [x, y] = p.geo.xy(a, c), kind = "loss" + (mark.kind === "told" ? " filled" : "") + (mark.relied ? " relied" : "");
    const end = p.down ? p.height : p.width, at = { class: kind + " halo" };
    drawn(p.late, "path", { class: kind, d: dotPath(2, x, y, 4) });
    p.room.take([x - 6, y - 6, x + 6, y + 6]);
    [mark.text, mark.brief, mark.brief.replace(/.* /, "")].some(text => {
      const w = widthOf(text, 12, 600), write = from => labelAlong(p, Math.max(2, from), Math.min(end, from + w + 60), c, text, 12, at);
      return write(a + 10) || (a > w + 12 && labelAlong(p, a - w - 10, a - 9, c, text, 12, at)) || write(a - w - 70);
    });
  }
}

/* --- what was broken --------------------------------------------------------------------------- */

/* One flag for each dot at which something broke, with the names of the rules. Those of the conflict come first. */
function flagsOf(run) {
  const flags = new Map(), conflict = run.said[run.conflict?.broken];
  const add = (key, event, label) => flags.set(key, { event, label, at: run.events[event][0], lane: run.events[event][1], names: [] });
  for (const s of conflict ? new Set([conflict, ...run.said]) : run.said) {
    if (s.event < 0 || s.role === "warning") continue;
    const dot = run.events[s.event].slice(0, 2).join();
    if (!flags.has(dot)) add(dot, s.event, s === conflict && run.conflict.event);
    flags.get(dot).names.push(s.invariant);
    if (s === conflict && s.other >= 0) add("earlier", s.other, run.conflict.other);
  }
  const rule = ([first, ...more]) => first && "\u2717 " + first + (more.length ? ` and ${more.length} more` : "");
  return [...flags.values()].map(f => ({ ...f, lines: [f.label, rule(f.names)].filter(Boolean) }));
}

function shortList(names) {
  return names.slice(0, 2).join(", ") + (names.length > 2 ? " and " + (names.length - 2) + " more" : "");
}

/* How many pixels farther from its event a flag would rather stand than cover such a thing. */
const DETOUR = { flag: 1000, dot: 70, bar: 50, arrow: 20 };
const REACH = 90, CLEARLY_NEARER = 24;

/** @param {number[]} box @param {number[]} point */
function nearestIn([left, top, right, bottom], [x, y]) {
  return [Math.max(left, Math.min(right, x)), Math.max(top, Math.min(bottom, y))];
}

/** @param {number[]} box @param {number[]} point */
function distanceTo(box, point) {
  const [x, y] = nearestIn(box, point);
  return Math.hypot(x - point[0], y - point[1]);
}

/* The cheapest place near its event. A rule's name beside another ring would seem to blame that event. */
function placeFlag(p, f, rooms) {
  const w = Math.max(...f.lines.map(text => widthOf(text, 12.5, 700))) + 12, h = f.lines.length * FLAG_LINE + 4, [x, y] = f.place;
  const edge = p.down ? Math.min(p.width, Math.max(page.shown, lineOf(p, f.lane)?.to ?? 0)) : p.width;
  let lowest = Infinity;
  for (let top = Math.min(y + REACH, p.height - h - 1); top >= Math.max(p.down ? 0 : p.lanesFrom, y - h - REACH); top -= 2)
    for (let at = x + REACH; at >= x - w - REACH; at -= 6) {
      const left = Math.max(p.down ? TIME_COLUMN : 1, Math.min(at, edge - w - 2)), box = [left, top, left + w, top + h], own = distanceTo(box, f.place);
      let cost = own + Math.abs(left + w / 2 - x) / 16 + (top < y + 4 ? 10 : 0);
      for (const o of p.flags) if (o !== f) cost += (o.names.length ? 1 : 3) * Math.max(0, own + CLEARLY_NEARER - distanceTo(box, o.place));
      for (const kind in rooms) if (cost < lowest && !rooms[kind].isFree(box)) cost += DETOUR[kind];
      if (cost < lowest) [lowest, f.box] = [cost, box];
    }
  p.room.take(rooms.flag.take(f.box.map((side, i) => side + (i < 2 ? -2 : 2))));
}

function placeFlags(p) {
  const rooms = { flag: roomOf(), dot: roomOf(), bar: roomOf(), arrow: p.room }, around = ([x, y], r) => [x - r, y - r, x + r, y + r];
  for (const f of p.flags) {
    f.place = p.places.get(f.event) || p.geo.xy(p.inView(f.at), netLine(p));
    p.room.take(rooms.flag.take(around(f.place, 12)));
  }
  for (const place of p.places.values()) rooms.dot.take(around(place, 7));
  for (const lane of p.pic.lanes) takeBars({ ...p, room: rooms.bar }, lane);
  for (const f of p.flags) placeFlag(p, f, rooms);
}

function drawFlag(p, f) {
  const g = drawn(p.svg, "g", { class: "flag spoils" + (f.lines.length > 1 ? " guilty" : "") }), [left, top, right, bottom] = f.box;
  const [x, y] = f.place, [x2, y2] = nearestIn([left + 3, top, right - 3, bottom], f.place), ring = 10 / Math.max(10, Math.hypot(x2 - x, y2 - y));
  drawn(g, "line", { class: "lead", x1: x + (x2 - x) * ring, y1: y + (y2 - y) * ring, x2, y2 });
  drawn(g, "rect", { x: left, y: top, width: right - left, height: bottom - top, rx: 4 });
  const start = (/** @type {number} */ w) => Math.max(left + 6, Math.min(x - w / 2, right - 6 - w)); /* as near to the event as it can */
  f.lines.forEach((text, i) => label(g, start(widthOf(text, 12.5, 700)), top + (i + 1) * FLAG_LINE - 1.5, text, {}));
}

function drawBroken(p) {
  const g = drawn(p.svg, "g", { class: "spoils" }), star = p.places.get(p.run.decisive);
  if (star) drawn(drawn(g, "path", { class: "star", d: starPath(...star) }), "title", {}, p.run.reason);
  for (const s of bySeriousness(p.run)) {
    const place = p.places.get(s.event);
    if (!place) continue;
    if (s.role === "warning") warnAt(p, g, s, place);
    else drawn(g, "circle", { class: "ring-bad", cx: place[0], cy: place[1], r: 11 });
    if (s.role !== "warning") drawn(g, "path", { class: "cross-bad", d: crossPath(place[0], place[1], 3.2) });
    const other = p.places.get(s.other);
    if (other && s === p.run.said[p.run.conflict?.broken]) drawn(g, "circle", { class: "ring-other", cx: other[0], cy: other[1], r: 9.5 });
  }
}

function warnAt(p, g, s, [x, y]) {
  if (p.broken.has(s.event) || p.run.unneeded || p.flags.some(f => distanceTo(f.box, [x, y - 15]) < 8)) return;
  drawn(g, "path", { class: "sign", d: `M${x} ${y - 20}l6 10.5h-12z` });
  label(g, x, y - 11, "!", { class: "sign-text", "text-anchor": "middle" });
}
