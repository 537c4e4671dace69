/* SPDX-License-Identifier: MIT
 *
 * viewer_layout.js - where in the picture things are, and how a stroke gets there.
 *
 * Everything has two coordinates: `a` along time and `c` across the lanes. The wide picture has time to
 * the right, the narrow one downwards; `xy` is the only place that knows which.
 */

const ROW = 22, BAR = 18, THIN = 7, NET_ROW = 20, FLAG_LINE = 16, AXIS = 36;
const LINE_ROOM = 28, CLOCK_ROOM = 34;
const LEFT = 12, RIGHT = 16;     /* room before the first instant, and behind all */
const TAIL = 104;                /* what the end leaves standing goes on so far */
const AIRY = 6;                  /* lanes up to which there is room to spare between them */
const TIME_COLUMN = 54;          /* of the narrow picture */
const DOT = 4.6;

/* --- where things are -------------------------------------------------------------------------- */

function geometryOf(scale, view, factor, vertical, start, tail) {
  const at = t => start + (placeOf(scale, t) - view.from) * factor;
  return {
    scale, view, factor, vertical, start,
    first: timeAt(scale, view.from), last: timeAt(scale, view.to),
    length: (view.to - view.from) * factor, at, tail,
    inView: t => Math.min(start + (view.to - view.from) * factor, Math.max(start, at(t))),
    time: a => timeAt(scale, Math.min(view.to, view.from + (a - start) / factor)),
    xy: (a, c) => (vertical ? [c, a] : [a, c]),
  };
}

function layRows(rows, at) {
  for (const row of rows) {
    row.at = at;
    row.size = row.thin ? THIN - 2 : BAR;
    at += row.thin ? THIN : ROW;
  }
  return at;
}

/* Variables stand below their node, as in the overview. They leave a line free for the names of its steps. */
function layLane(lane, c, clocks, air, flagRoom) {
  const below = lane.rows.filter(row => lane.below || row.named), above = lane.rows.filter(row => !below.includes(row));
  lane.from = c;
  lane.line = lane.below ? c + 17 + (lane.kind === "replica" ? 10 : air) : layRows(above, c + 9) + 13;
  const end = below.length ? layRows(below, lane.line + Math.max(flagRoom, lane.below ? 17 : 28)) + 2
    : lane.line + Math.max(flagRoom - 6, LINE_ROOM - 13 + air);
  lane.rulers = clocks && lane.clocks ? end + 4 : 0;
  lane.to = end + (lane.rulers ? CLOCK_ROOM : 4);
  return lane.to;
}

/* Time to the right: lanes below one another. Gives the height. */
function layAcross(pic, clocks) {
  const flags = flagsOf(pic.run);
  const flagRoom = lane => Math.max(0, ...flags.filter(f => lane.members.includes(f.lane)).map(f => 19 + f.lines.length * FLAG_LINE));
  let c = AXIS;
  for (const row of pic.net) {
    row.at = c;
    c += NET_ROW;
  }
  const air = pic.lanes.length <= AIRY && !look.projector ? 10 : 0;
  for (const lane of pic.lanes) c = layLane(lane, c, clocks, air, flagRoom(lane));
  return c + 4;
}

/* Time downwards: lanes beside one another, as wide as there is room for. */
function layDown(pic, width) {
  const first = TIME_COLUMN + pic.net.length * 14;
  /* A variable says nothing without its text, so its lane is wide enough for that. */
  const least = pic.lanes.map(lane => (lane.rows.some(row => row.named) ? 34 + 14 * lane.rows.length : 44));
  const spare = Math.max(0, least.reduce((left, w) => left - w, width - first - 4) / least.length);
  let c = first;
  pic.lanes.forEach((lane, k) => {
    const each = least[k] + spare;
    lane.from = c;
    lane.to = c += each;
    const size = Math.min(17, (each - 34) / Math.max(1, lane.rows.length) - 3);
    lane.rows.forEach((row, i) => Object.assign(row, { at: lane.from + 5 + i * (size + 3) + (row.named ? 28 : 0), size: Math.max(2, size) }));
    lane.line = lane.from + 5 + lane.rows.filter(row => !row.named).length * (size + 3) + 14;
    lane.rulers = 0;
  });
  pic.net.forEach((row, i) => Object.assign(row, { at: TIME_COLUMN + 2 + i * 14 }));
  return c + 4;
}

/* --- strokes ----------------------------------------------------------------------------------- */

function box(p, parent, a0, a1, c0, c1, at) {
  const [x0, y0] = p.geo.xy(a0, c0), [x1, y1] = p.geo.xy(a1, c1);
  return drawn(parent, "rect", Object.assign({ x: x0, y: y0, width: Math.max(0, x1 - x0), height: Math.max(0, y1 - y0) }, at));
}

function stroke(p, parent, a0, c0, a1, c1, at) {
  const [x1, y1] = p.geo.xy(a0, c0), [x2, y2] = p.geo.xy(a1, c1);
  return drawn(parent, "line", Object.assign({ x1, y1, x2, y2 }, at));
}

function label(parent, x, y, text, at) {
  return drawn(parent, "text", Object.assign({ x, y }, at), text);
}

/* Writes along the time axis at the first free place between a0 and a1, centred on c. False: there is none. */
function labelAlong(p, a0, a1, c, text, size, at) {
  const w = widthOf(text, size, 600), half = size / 2;
  for (let a = a0; text && a + w <= a1; a += 4) {
    if (!p.room.takeIfFree([...p.geo.xy(a - 2, c - half), ...p.geo.xy(a + w + 2, c + half)])) continue;
    const [x, y] = p.geo.xy(a, c + (p.down ? -0.35 : 0.35) * size);
    label(p.late, x, y, text, Object.assign({ transform: p.down ? `rotate(90 ${x} ${y})` : undefined }, at));
    return true;
  }
  return false;
}

/* Labels must keep off this line. */
function takeLine(p, x1, y1, x2, y2) {
  const n = Math.ceil(Math.hypot(x2 - x1, y2 - y1) / 6) || 1, dx = (x2 - x1) / n, dy = (y2 - y1) / n;
  for (let i = 0, x = x1, y = y1; i < n; i++, x += dx, y += dy)
    p.room.take([Math.min(x, x + dx) - 1, Math.min(y, y + dy) - 1, Math.max(x, x + dx) + 1, Math.max(y, y + dy) + 1]);
}

/* The class of a lane's hue: a client's own, or the services'. `of`: whatever has `hues`. */
function hueOf(of, lane) {
  const hue = lane >= 0 ? of.hues[lane] : -1;
  return hue < 0 ? "service" : "h" + hue % HUES;
}

function hatchOf(p, kind, lane) {
  const hue = lane >= 0 ? p.hues[lane] : -1;
  return "url(#" + p.own + kind + (hue < 0 ? -1 : hue % HUES) + ")";
}

/* Where a bar ends: what nothing ended goes on behind the run's end. */
function endOf(p, to, ending) {
  const goesOn = to >= p.run.end && p.geo.last >= p.run.end && !(ending >= 0);
  return p.inView(to) + (goesOn && !look.hide ? p.tail : 0);
}

function visible(p, from, to) {
  return to >= p.geo.first && from <= p.geo.last;
}
