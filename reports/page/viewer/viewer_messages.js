/* SPDX-License-Identifier: MIT
 *
 * viewer_messages.js - arrows from lane to lane. A lost message ends in a cross between them, a held one at a barrier.
 */

function lineOf(p, lane) {
  const k = p.pic.laneOf.get(lane);
  return k === undefined ? null : p.pic.lanes[k];
}

/* The events at which a rule was broken; the message that brought one is drawn in the alarm's colour. */
function brokenEvents(run) {
  const broken = new Set();
  for (const s of run.said) if (s.role !== "warning" && s.event >= 0) broken.add(s.event);
  return broken;
}

function isAlarm(p, m) {
  return p.broken.has(m.b) || [...p.broken].some(e => p.run.events[e][4] === m.b && m.b >= 0);
}

/* The token that the sending event names, for the label. The name of a write has it already. */
function messageText(run, m) {
  const sent = run.events[m.a] ? /\btoken (\d+)/.exec(run.events[m.a][3]) : null;
  const bears = sent && !["receives", "sends", "writes"].includes(run.events[m.a][2]);
  return bears ? m.what + ", token " + sent[1] : m.what;
}

function fateOf(p, m, from, to) {
  const between = p.pic.lanes.filter(l => l !== to && (l.line - from.line) * (l.line - to.line) <= 0);
  const gap = Math.min(...between.map(l => Math.abs(to.line - l.line)));
  return [p.inView(m.at), to.line - (m.fate === "arrives" ? 0 : 0.3 * gap * Math.sign(to.line - from.line))];
}

/* Messages that would lie on one another (to folded voters, say) are one arrow with their number. */
function sheaves(p) {
  const found = new Map();
  for (const m of p.run.messages) {
    const from = lineOf(p, m.from), to = lineOf(p, m.to);
    if (!from || !to || from === to || !visible(p, m.sent, m.at)) continue;
    const key = [from.from, to.from, m.sent, m.at, m.fate, m.what].join();
    if (found.has(key)) found.get(key).all.push(m);
    else found.set(key, { m, from, to, all: [m] });
  }
  return [...found.values()];
}

function drawSheaf(p, sheaf) {
  const { m, from, to } = sheaf, alarm = sheaf.all.some(x => isAlarm(p, x));
  const [x1, y1] = p.geo.xy(p.inView(m.sent), from.line), [x2, y2] = p.geo.xy(...fateOf(p, m, from, to));
  const kind = m.fate !== "arrives" ? "lost" : alarm ? "alarm" : "plain";
  const g = drawn(p.arrows, "g", { class: "message " + kind + " " + (to.below ? hueOf(p, m.from) : "service") });
  drawn(g, "line", { class: "under", x1, y1, x2, y2 });
  if (m.fate === "arrives") drawn(g, "path", { class: "arrow", d: arrowPath(x1, y1, x2, y2, DOT) });
  else drawLost(p, g, sheaf, x1, y1, x2, y2);
  takeLine(p, x1, y1, x2, y2);
  p.messages.push(Object.assign(sheaf, { g, kind, ends: [x1, y1, x2, y2] }));
}

/* The event that tells of a loss has its place at the cross. */
function drawLost(p, g, sheaf, x1, y1, x2, y2) {
  drawn(g, "line", { class: "dashes", x1, y1, x2, y2 });
  const d = sheaf.m.fate === "lost" ? crossPath(x2, y2, 4.5) : `M${x2 - 5} ${y2 - 3}h10M${x2 - 5} ${y2 + 3}h10`;
  if (sheaf.m.fate !== "under way") drawn(g, "path", { class: "fate", d });
  const events = sheaf.all.map(m => m.b).filter(b => p.run.events[b] && p.run.events[b][1] < 0);
  for (const b of events) p.places.set(b, [x2, y2]);
  if (events.length) p.points.push({ x: x2, y: y2, g, events });
}

function sheafTexts(p, { m, all }) {
  const fate = m.fate === "arrives" ? "" : " (" + m.fate + ")", many = all.length > 1 ? " \u00d7" + all.length : "";
  return new Set([messageText(p.run, m) + many + fate, m.what + many + fate, m.what + many, m.what.split(", ")[0] + many]);
}

/* Places along an arrow, from its middle outwards. */
const SHARES = Array.from({ length: 31 }, (_, i) => 0.5 + (i % 2 ? -i - 1 : i) * 0.014);

/* A label goes to the first free place along its arrow, left or right of it; where none is, to none. */
function nameMessage(p, entry) {
  const { g, ends: [x1, y1, x2, y2] } = entry, size = p.down ? 10 : 11.5;
  if (p.flags.some(f => f.event === entry.m.b && f.label && f.label.startsWith(entry.m.what))) return null;
  for (const text of sheafTexts(p, entry)) {
    const w = widthOf(text, size, entry.kind === "alarm" ? 650 : 400);
    for (const share of SHARES)
      for (const [dx, dy] of p.down ? [[-w / 2, -12], [-w / 2, 13]] : [[8, 0], [-w - 8, 0], [14, 0], [-w - 14, 0]]) {
        const x = x1 + (x2 - x1) * share + dx, y = y1 + (y2 - y1) * share + dy;
        if (x < 1 || x + w > p.width - 1) continue;
        if (!p.room.takeIfFree([x - 2, y - 7, x + w + 2, y + 7])) continue;
        return label(g, x, y + 4, text, { class: "what halo" + (p.down ? " small" : "") });
      }
  }
  return null;
}

function drawMessages(p) {
  p.arrows = drawn(null, "g", {});
  for (const sheaf of sheaves(p)) drawSheaf(p, sheaf);
}

/* The telling ones first, while there is room. */
function nameMessages(p) {
  const first = e => (e.kind === "alarm" || p.run.said.some(s => s.other === e.m.b) ? 0 : e.kind === "lost" ? 1 : e.to.below ? 2 : 3);
  for (const entry of p.messages.slice().sort((a, b) => first(a) - first(b))) nameMessage(p, entry);
}
