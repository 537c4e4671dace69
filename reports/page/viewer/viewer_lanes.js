/* SPDX-License-Identifier: MIT
 *
 * viewer_lanes.js - which lanes are shown, and in which row of its lane each bar lies.
 *
 *  1. The voters of one lock, when they are many, stand folded in one lane, a thin row each. One that a fault stops keeps its lane.
 *  2. What one client has in hand (it believes, it has it, it acts) is one group and shares a row.
 *  3. Two groups that overlap in time never share a row: two holders at once are seen as two bars.
 *  4. A lane of few resources has rows for each; one of many packs them, to stay low.
 */

const HUES = 6;       /* clients beyond that repeat a hue, with another shape of dot */
const FOLD_FROM = 4;  /* voters of one lock from which on they are folded */
const OWN_ROWS = 5;   /* resources of one lane up to which each has rows of its own */

/* Bars that lie on the lane's own line: what the process itself is doing. */
const ON_LINE = new Set(["paused", "suspended", "down", "stopping", "slow", "waits", "works", "mark", "rounds"]);
const STOPS = new Set(["paused", "suspended", "down", "slow"]);
/* A replica has one row for its role and one for its log. */
const ROLES = new Set(["primary", "rival", "standby"]);
/* Each variable and each wrong clock has a row of its own. */
const KNOWN = new Set(["knows", "forgot", "clock"]);
const IN_HAND = new Set(["has", "believes", "acts"]);

function lockOfVoter(lane) {
  return lane.name.replace(/\.[^.]*$/, "");
}

/* Hue and shape of the clients' lanes, by order; -1 for services. */
function huesOf(run) {
  let next = 0;
  return run.lanes.map(l => (l.kind === "client" || l.kind === "node" ? next++ : -1));
}

function votersOf(run, lock) {
  return run.lanes.map((l, i) => i)
    .filter(i => run.lanes[i].kind === "voter" && lockOfVoter(run.lanes[i]) === lock);
}

function foldedLane(run, lock, members) {
  return { name: members.length + " voters", about: "of " + lock, kind: "voters", machine: -1, lock, members };
}

/* With a lock, the lane has a button that folds its voters. */
function singleLane(run, i, lock) {
  const l = run.lanes[i];
  return { name: l.name, about: l.about, kind: l.kind, machine: l.machine, members: [i], lock };
}

/* The lanes to draw, in order. `open` is the set of locks whose voters stand apart. */
function lanesOf(run, open) {
  const shown = [], stopped = new Set(run.bars.filter(b => STOPS.has(b.kind)).map(b => b.lane));
  run.lanes.forEach((l, i) => {
    if (l.hidden) return;
    const lock = l.kind === "voter" ? lockOfVoter(l) : "", voters = lock ? votersOf(run, lock) : [];
    const members = voters.filter(k => !stopped.has(k) && !run.lanes[k].hidden);
    const folds = voters.length >= FOLD_FROM && members.length > 1 && !stopped.has(i);
    if (!folds || open.has(lock)) shown.push(singleLane(run, i, folds ? lock : ""));
    else if (i === members[0]) shown.push(foldedLane(run, lock, members));
  });
  return shown;
}

function groupKey(bar, i) {
  return IN_HAND.has(bar.kind) ? ["hand", bar.of, bar.who, bar.token].join("\n") : "bar\n" + i;
}

function groupsOf(bars) {
  const groups = new Map();
  bars.forEach((bar, i) => {
    const key = groupKey(bar, i), g = groups.get(key);
    if (!g) groups.set(key, { of: bar.of, from: bar.from, to: bar.to, bars: [bar] });
    else {
      g.from = Math.min(g.from, bar.from);
      g.to = Math.max(g.to, bar.to);
      g.bars.push(bar);
    }
  });
  return [...groups.values()].sort((a, b) => a.from - b.from);
}

function resourcesOf(groups) {
  return [...new Set(groups.map(g => g.of))];
}

/* Greedy: the first row that is free from the group's beginning on. */
function packed(groups) {
  const order = resourcesOf(groups), own = order.length <= OWN_ROWS, rows = [];
  for (const g of groups) {
    let row = rows.find(r => r.end <= g.from && (!own || r.of === g.of));
    if (!row) rows.push(row = { of: g.of, end: 0, groups: [] });
    row.end = Math.max(g.to, g.from + 1);
    row.groups.push(g);
  }
  return own ? rows.sort((a, b) => order.indexOf(a.of) - order.indexOf(b.of)) : rows;
}

function thinRows(run, lane) {
  return lane.members.map(i => {
    const bars = run.bars.filter(b => b.lane === i);
    return { of: run.lanes[i].name, thin: true, groups: bars.map(b => ({ of: b.of, from: b.from, to: b.to, bars: [b] })) };
  });
}

function fillLane(run, lane) {
  const all = run.bars.filter(b => lane.members.includes(b.lane));
  const bars = all.filter(b => !KNOWN.has(b.kind)), known = all.filter(b => KNOWN.has(b.kind));
  const folded = lane.kind === "voters";
  const sorts = [b => ROLES.has(b.kind), b => b.kind === "disk", b => !ON_LINE.has(b.kind) && !ROLES.has(b.kind) && b.kind !== "disk"];
  lane.rows = folded ? thinRows(run, lane) : sorts.flatMap(is => packed(groupsOf(bars.filter(is))));
  const knownRow = of => ({ of, named: true, groups: groupsOf(known.filter(b => b.of === of)) });
  if (!folded) lane.rows.push(...resourcesOf(known).map(knownRow));
  lane.wrongClock = known.some(b => b.kind === "clock");
  lane.onLine = folded ? [] : bars.filter(b => ON_LINE.has(b.kind));
  lane.below = lane.kind === "store" || lane.kind === "table" || lane.kind === "replica";
}

/* The picture of one run before anything has a place: lanes with rows, hues, and the network's rows. */
function pictureOf(run, open) {
  const lanes = lanesOf(run, open), laneOf = new Map();
  const hues = huesOf(run), clocked = new Set();
  lanes.forEach((lane, k) => {
    fillLane(run, lane);
    lane.hue = lane.members.length === 1 ? hues[lane.members[0]] : -1;
    lane.clocks = lane.machine >= 0 && !clocked.has(lane.machine);
    if (lane.clocks) clocked.add(lane.machine);
    for (const i of lane.members) laneOf.set(i, k);
  });
  const net = packed(groupsOf(run.bars.filter(b => b.lane < 0)));
  return { run, lanes, laneOf, hues, net };
}
