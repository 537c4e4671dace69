/* SPDX-License-Identifier: MIT
 *
 * viewer_bars.js - what lasts: who holds by the service's word, who believes or acts, values, and what stops.
 *
 * The two sides of a lease are bars of one kind, so that they can be compared by eye: solid where belief and
 * the service's word agree, hatched where they do not.
 */

function drawLifeline(p, lane) {
  stroke(p, p.svg, p.geo.start, lane.line, endOf(p, p.run.end), lane.line, { class: "life" });
}

const LINE_BARS = {
  paused: [9, "paused"], suspended: [9, "suspended"], down: [9, "crashed"], slow: [6, "slow"],
  stopping: [6, "slow"],
  works: [3, "works"], waits: [0, "waits"], mark: [6, "fence"], rounds: [0, "rounds"],
};

function drawOnLine(p, lane, bar) {
  const [half, name] = LINE_BARS[bar.kind], a0 = p.inView(bar.from), a1 = endOf(p, bar.to, bar.b);
  const hue = hueOf(p, bar.lane), g = drawn(p.svg, "g", { class: name + " " + hue });
  if (bar.kind === "waits") return stroke(p, g, a0, lane.line, a1, lane.line, { class: "waiting-line" });
  if (bar.kind === "rounds") return drawRounds(p, g, lane, bar, a0, a1);
  if (bar.kind === "mark") return stroke(p, g, a0, lane.line - 9, a0, lane.line + 9, { class: "fence-mark" });
  const hatched = bar.kind === "paused" || bar.kind === "suspended";
  box(p, g, a0, Math.max(a1, a0 + 2), lane.line - half, lane.line + half,
    { rx: 4, class: "body", fill: hatched ? "url(#" + p.own + bar.kind + ")" : undefined });
  if (half > 5) nameOnLine(p, lane, bar, a0, a1);
}

/* Rounds that are folded. Before a question's answer they have no count. */
function drawRounds(p, g, lane, bar, a0, a1) {
  const more = bar.count ? ` ${bar.count} more times` : " again", brief = bar.text.slice(bar.text.indexOf(" ") + 1);
  stroke(p, g, a0, lane.line, a1, lane.line, { class: "rounds-line" });
  [bar.text + more, brief + more, brief].some(text =>
    labelAlong(p, a0 + 2, Math.max(a1, a0 + 60), lane.line + (p.down ? 13 : 12), text, p.down ? 10.5 : 12, { class: "stopped halo" }));
}

function nameOnLine(p, lane, bar, a0, a1) {
  const size = p.down ? 10.5 : 12;
  [bar.text, bar.text.endsWith(" off") ? "off" : bar.kind].some(text => labelAlong(p, a0 + 12, a1 - 6, lane.line, text, size, { class: "stopped halo" }));
}

/* A value with its token and, in a service of several, the register's name. */
function valueTexts(p, bar) {
  const name = bar.of === p.run.lanes[bar.lane].name ? "" : bar.of + " = ";
  return [name + bar.text + (bar.token ? ", token " + bar.token : ""), name + bar.text];
}

const ROLE_WORDS = { primary: "primary", rival: "two primaries", standby: "standby" };

/* The first of a bar's possible texts that fits its length. */
function drawBarText(p, row, bar, a0, a1, at) {
  if (row.thin || row.size < 11) return;
  const size = p.down ? 10.5 : 12;
  const own = p.run.lanes[bar.lane].name + " ", brief = bar.text.startsWith(own) ? bar.text.slice(own.length) : bar.text;
  const texts = [bar.text, brief, brief.replace(/, token .*/, ""), bar.token ? "token " + bar.token : bar.kind];
  if (bar.kind === "holds" || bar.kind === "attempt") texts.splice(3, 0, p.run.lanes[bar.who]?.name);
  if (bar.kind === "leads" && bar.token) texts[3] = "term " + bar.token;
  if (bar.kind === "leaders") texts[3] = "overlap";
  if (bar.kind === "value") texts.unshift(...valueTexts(p, bar));
  if (bar.value) texts.splice(0, 4, bar.text, ...bar.value);
  if (bar.kind === "disk") texts.splice(0, 4, brief, brief.replace(/, position .*/, ""), bar.last, bar.counted);
  if (ROLES.has(bar.kind)) texts.splice(0, 4, brief.replace(/^is (a )?/, ""), ROLE_WORDS[bar.kind]);
  texts.some(text => labelAlong(p, a0 + (bar.value ? 4 : 6), a1 - (bar.value ? 1 : 4), row.at + row.size / 2, text, size, at));
}

function drawHeldBar(p, row, bar) {
  const a0 = p.inView(bar.from), a1 = Math.max(a0 + 2, endOf(p, bar.to, bar.b));
  const plain = bar.kind === "waiting" || bar.kind === "done" || bar.kind === "dead" || bar.kind === "disk";
  const hue = plain ? "free" : hueOf(p, bar.who), over = bar.lapsed ? " false" : "";
  const r = box(p, p.svg, a0, a1, row.at, row.at + row.size, { class: "bar " + hue + over + " " + bar.kind, rx: row.thin ? 1.5 : 4 });
  if (bar.lapsed) r.style.fill = hatchOf(p, "false", bar.who);
  drawBarText(p, row, bar, a0, a1, { class: "in-bar " + hue + (bar.lapsed ? " halo" : "") + (ROLES.has(bar.kind) || bar.kind === "leaders" || bar.value ? " " + bar.kind : "") });
}

/* What is left of [from, to] outside these stretches, which ascend. */
function outside(from, to, stretches) {
  const parts = [];
  for (const [a, b] of stretches) {
    if (a > from) parts.push([from, Math.min(a, to)]);
    from = Math.max(from, b);
  }
  if (from < to) parts.push([from, to]);
  return parts.filter(([a, b]) => a < b);
}

/* The parts of what is in hand that the service's word did not bear out. */
function falseParts(bar) {
  return outside(bar.from, bar.to, bar.truth || []);
}

function drawPart(p, row, lane, from, to, kind, ending) {
  if (from >= to || !visible(p, from, to)) return;
  const a0 = p.inView(from), a1 = Math.max(a0 + 2, endOf(p, to, ending));
  const r = box(p, p.svg, a0, a1, row.at, row.at + row.size, { class: "bar " + hueOf(p, lane) + " " + kind, rx: row.thin ? 1.5 : 4 });
  if (kind === "false" || kind === "hand") r.style.fill = hatchOf(p, kind, lane);
}

/* A strip while it acts; hatched where by its own check it no longer has what it acts under. */
function drawActs(p, row, bar, hue, own) {
  if (!visible(p, bar.from, bar.to)) return;
  for (const [from, to] of outside(bar.from, bar.to, own)) {
    drawPart(p, row, bar.lane, from, to, "hand", bar.b);
    for (const [a, b] of falseParts(bar)) drawPart(p, row, bar.lane, Math.max(a, from), Math.min(b, to), "false", bar.b);
  }
  const a0 = p.inView(bar.from), a1 = Math.max(a0 + 3, endOf(p, bar.to, bar.b));
  box(p, p.svg, a0, a1, row.at + row.size - 3, row.at + row.size, { class: "acts " + hue });
}

/* In hand: what it believes or, of a row, has (hatched where untrue); and when it acts. */
function drawHand(p, row, group) {
  const of = kind => group.bars.filter(b => b.kind === kind), hue = hueOf(p, group.bars[0].lane);
  const own = of("has").concat(of("believes"));
  for (const b of own) {
    for (const [from, to] of b.truth || []) drawPart(p, row, b.lane, from, to, b.kind, b.b);
    for (const [from, to] of falseParts(b)) drawPart(p, row, b.lane, from, to, "false", b.b);
  }
  const times = own.map(b => [b.from, b.to]).sort((x, y) => x[0] - y[0]);
  for (const b of of("acts")) drawActs(p, row, b, hue, times);
  nameHand(p, row, of("believes").concat(own, of("acts"))[0], group, hue);
}

function nameHand(p, row, bar, group, hue) {
  const from = bar.kind === "believes" ? bar.from : group.from;
  const to = bar.kind === "believes" ? Math.max(bar.to, ...group.bars.map(b => b.to)) : group.to;
  drawBarText(p, row, bar, p.inView(from), endOf(p, to, Math.min(...group.bars.map(b => b.b))), { class: "in-bar halo " + hue });
}

/* A box for each entry, on top of the arrows. Boxes that lack room get narrower, and at last lose their words. */
function drawLog(p, row, bar) {
  const end = endOf(p, bar.to, bar.b), c0 = row.at, c1 = c0 + row.size, c = (c0 + c1) / 2;
  const lengths = bar.entries.map(([words]) => widthOf(words, 12, 600));
  let a = p.inView(bar.from);
  const share = Math.min(1, (end - a) / lengths.reduce((sum, w) => sum + w + 10, 10));
  stroke(p, p.svg, a, c, end, c, { class: "ruler still" });
  bar.entries.forEach(([words, colour, decided, replaces, overwrites], i) => {
    const w = (lengths[i] + 10) * share - 2, [x, y] = p.geo.xy(a + w / 2, c);
    const g = drawn(p.late, "g", { class: "entry h" + colour + (decided ? " decided" : "") });
    const transform = p.down && lengths[i] > row.size ? `rotate(90 ${x} ${y})` : undefined;
    box(p, g, a, a + w, c0, c1, {});
    if (replaces || overwrites) box(p, g, a - 1, a + w + 1, c0 - 1, c1 + 1, { class: overwrites ? "overwrites" : "replaces" });
    if (w >= lengths[i]) label(g, x, y + 4, words, { "text-anchor": "middle", transform });
    a += w + 2;
  });
  if (bar.note) labelAlong(p, a + 4, end, c, bar.note, 12, { class: "overwriter halo" });
}

function drawRow(p, row) {
  for (const g of row.groups) {
    if (!visible(p, g.from, g.to)) continue;
    if (IN_HAND.has(g.bars[0].kind)) drawHand(p, row, g);
    else if (g.bars[0].entries) drawLog(p, row, g.bars[0]);
    else drawHeldBar(p, row, g.bars[0]);
  }
}

/* A message's label on a bar would read as the bar's own. */
function takeBars(p, lane) {
  const take = (bar, ending, c0, c1) => visible(p, bar.from, bar.to) &&
    p.room.take([...p.geo.xy(p.inView(bar.from), c0), ...p.geo.xy(endOf(p, bar.to, ending), c1)]);
  for (const row of lane.rows)
    for (const g of row.groups) take(g, Math.min(...g.bars.map(b => b.b)), row.at, row.at + row.size);
  for (const bar of lane.onLine) take(bar, bar.b, lane.line - LINE_BARS[bar.kind][0], lane.line + LINE_BARS[bar.kind][0]);
  if (!p.down) p.room.take([0, lane.line - 1, p.width, lane.line + 1]);
}
