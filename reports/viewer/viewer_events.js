/* SPDX-License-Identifier: MIT
 *
 * viewer_events.js - what happens at one instant: the events as dots, and the marks on those where a rule broke.
 */

/* --- events ------------------------------------------------------------------------------------ */

const FULL = new Set(["commits", "removes", "finishes", "rewrites", "grants", "effects", "takes-lead", "persists"]);
const NO = new Set(["refuses", "failed", "dead-letters", "overflows"]);

/* Events of one lane at one instant are one dot: the figure's points, each with its events. */
function pointsOf(p, notes) {
  const points = new Map();
  p.run.events.forEach((e, i) => {
    if ((e[6] && !notes) || !visible(p, e[0], e[0]) || p.places.has(i) || p.run.lanes[e[1]]?.hidden) return;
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

const NAMED = { "decides": "", "renews-lead": "", "disk-hangs": "disk hangs", "disk-slows": "disk is slow" };

/* Decisions, renewals and faults of a disk have no bar, so they get words before the bars take the room. */
function nameStep(p, i) {
  const e = p.run.events[i];
  if (!(e[2] in NAMED) || e[6] || !p.places.has(i)) return;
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

/* One flag for each event at which something broke, with the names of the rules. */
function flagsOf(run) {
  const flags = new Map();
  for (const s of run.said) {
    if (s.event < 0 || s.role === "warning") continue;
    if (!flags.has(s.event)) flags.set(s.event, { event: s.event, at: run.events[s.event][0], names: [] });
    flags.get(s.event).names.push(s.invariant);
  }
  return [...flags.values()].map(f => Object.assign(f, { text: "\u2717 " + shortList(f.names) }));
}

function shortList(names) {
  return names.slice(0, 2).join(", ") + (names.length > 2 ? " and " + (names.length - 2) + " more" : "");
}

/* Gives each flag a row and a side, so that none covers another; returns how many rows. */
function layFlags(flags, geo, width) {
  const rows = [];
  for (const f of flags) {
    const w = widthOf(f.text, 12.5, 700) + 18, a = geo.inView(f.at);
    f.x = a + w > width - 4 ? Math.max(2, a - w) : a;
    f.w = w;
    f.row = rows.findIndex(end => end + 6 < f.x);
    if (f.row < 0) f.row = rows.push(0) - 1;
    rows[f.row] = f.x + w;
  }
  return rows.length;
}

/* Above the lanes. In the narrow picture: at the first free place below the event, ending where its lane ends. */
function placeFlag(p, f) {
  const lane = lineOf(p, p.run.events[f.event][1]), a = p.inView(f.at), place = p.places.get(f.event);
  f.y = f.row * FLAG_ROW + 2;
  if (place) p.room.take([place[0] - 12, place[1] - 10, place[0] + 12, place[1] + 10]);
  if (!p.down) return;
  f.x = Math.max(TIME_COLUMN, (lane ? lane.to : p.width - 3) - f.w);
  for (f.y = a + 14; f.y < p.height - 24 && !p.room.takeIfFree([f.x, f.y, f.x + f.w, f.y + 22]);) f.y += 2;
}

function drawFlag(p, f) {
  const g = drawn(p.svg, "g", { class: "flag spoils" }), place = p.places.get(f.event), a = p.inView(f.at);
  if (!p.down)
    p.svg.insertBefore(drawn(null, "line", { class: "lead", x1: a, y1: p.lanesFrom - 8, x2: a, y2: place ? place[1] - 13 : p.lanesTo }), p.arrows);
  drawn(g, "rect", { x: f.x, y: f.y, width: f.w, height: 22, rx: 5 });
  label(g, f.x + 9, f.y + 15.5, f.text, {});
}

function drawBroken(p) {
  const g = drawn(p.svg, "g", { class: "spoils" }), star = p.places.get(p.run.decisive);
  if (star) drawn(drawn(g, "path", { class: "star", d: starPath(...star) }), "title", {}, p.run.reason);
  for (const s of p.run.said) {
    const place = p.places.get(s.event);
    if (!place) continue;
    if (s.role === "warning") warnAt(p, g, s, place);
    else drawn(g, "circle", { class: "ring-bad", cx: place[0], cy: place[1], r: 11 });
    if (s.role !== "warning") drawn(g, "path", { class: "cross-bad", d: crossPath(place[0], place[1], 3.2) });
    const other = p.places.get(s.other);
    if (other && s.role !== "warning") drawn(g, "circle", { class: "ring-other", cx: other[0], cy: other[1], r: 9.5 });
  }
}

function warnAt(p, g, s, [x, y]) {
  if (p.broken.has(s.event)) return;
  drawn(g, "path", { class: "sign", d: `M${x} ${y - 20}l6 10.5h-12z` });
  label(g, x, y - 11, "!", { class: "sign-text", "text-anchor": "middle" });
}
