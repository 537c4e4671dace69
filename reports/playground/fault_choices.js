/* SPDX-License-Identifier: MIT
 *
 * fault_choices.js - what can go wrong at a moment of a run, and the fault line for it.
 */

/**
 * @typedef {object} FaultMoment
 * @property {number} at  nanoseconds
 * @property {string} when  the fault line up to its colon
 * @property {any} [message]  the message whose arrow was clicked
 */
/** @typedef {{label: string, moment: FaultMoment, fault: string}} FaultChoice */

const faultChoices = {
  /** @param {number} at @returns {FaultMoment} */
  atTime(at) {
    return { at, when: "at " + rewrite.duration(at) };
  },

  /** A fault that names its event moves with it when the file changes. @param {any[]} event @returns {FaultMoment} */
  atEvent(event) {
    return event[8] ? { at: event[0], when: event[8] } : faultChoices.atTime(event[0]);
  },

  /** @param {DrawnRun} run @param {any} message @returns {FaultMoment} */
  atMessage(run, message) {
    const event = run.events[message.a], named = event?.[1] === message.from && event[8].startsWith("before ");
    return { ...(named ? faultChoices.atEvent(event) : faultChoices.atTime(message.sent)), message };
  },

  /** The roundest time between two. @param {number} from @param {number} to @returns {number} */
  roundest(from, to) {
    for (let unit = 1e12; unit > 1; unit /= 10) {
      const time = Math.round((from + to) / 2 / unit) * unit;
      if (time >= from && time <= to) return time;
    }
    return Math.round(from);
  },

  /** A lane's events, and a time within each piece of work. @param {DrawnRun} run @param {number} lane @returns {FaultMoment[]} */
  moments(run, lane) {
    const middles = run.bars.filter(bar => bar.lane === lane && bar.kind === "works")
      .map(({ from, to }) => faultChoices.roundest((2 * from + to) / 3, (from + 2 * to) / 3));
    return [...run.events.filter(event => event[1] === lane && !event[6]).map(faultChoices.atEvent), ...middles.map(faultChoices.atTime)];
  },

  /** A new fault should matter, so it lasts two leases, or else as long as the run. @param {DrawnRun} run @returns {string} */
  length(run) {
    const leases = run.lanes.map(lane => rewrite.read(/lease ([\w.]+)/.exec(lane.about)?.[1] || "")?.value || 0);
    const least = Math.min(rewrite.units.d, Math.max(NS_PER_S, 2 * Math.max(...leases) || run.end));
    const step = sliderStep(least, "ns");
    return rewrite.duration(Math.ceil(least / step) * step);
  },

  /** A thread has no links and cannot crash alone. @param {DrawnRun} run @param {number} lane @returns {string} */
  process(run, lane) {
    const { kind, name, machine } = run.lanes[lane];
    return kind === "client" ? run.machines[machine].name : name;
  },

  /** @param {DrawnRun} run @param {number} lane @param {FaultMoment} moment @returns {FaultChoice[]} */
  all(run, lane, moment) {
    const length = faultChoices.length(run);
    const faults = [["Pause it", "pause " + run.lanes[lane].name], ["Crash it", "crash " + faultChoices.process(run, lane)],
      ...faultChoices.cuts(run, lane)];
    return [...faults.map(([label, fault]) => ({ label, moment, fault: `${fault} for ${length}` })),
      ...faultChoices.ofMessage(run, lane, moment)];
  },

  /** @param {DrawnRun} run @param {number} lane @returns {string[][]} labels and faults */
  cuts(run, lane) {
    const names = run.machines.map(machine => machine.name), own = names[run.lanes[lane].machine];
    const others = names.filter(name => name !== own);
    const peers = others.filter(name => run.messages.some(m => m.from === lane && names[run.lanes[m.to].machine] === name));
    const cuts = peers.slice(0, 3).map(name => ["Cut it off from " + name, `cut ${own} - ${name}`]);
    return others.length ? [...cuts, ["Cut it off from everyone", `partition ${own} | ${others.join(" ")}`]] : [];
  },

  /** @param {DrawnRun} run @param {number} lane @param {FaultMoment} moment @returns {FaultChoice[]} */
  ofMessage(run, lane, moment) {
    const sent = run.messages.filter(m => m.from === lane && m.sent >= moment.at && m.what !== "unreachable" &&
      run.lanes[m.to].machine !== run.lanes[lane].machine).sort((a, b) => a.sent - b.sent || a.a - b.a);
    const message = sent.find(m => m === moment.message) || sent.find(m => run.events[m.a]?.[8] === moment.when) || sent[0];
    if (!message) return [];
    const sending = faultChoices.atMessage(run, message), to = faultChoices.process(run, message.to);
    const nth = sent.filter(m => m.to === message.to && m.sent === message.sent).indexOf(message) + 1;
    const link = `${faultChoices.process(run, lane)} -> ${to}${sending.when.startsWith("at ") && nth > 1 ? " #" + nth : ""}`;
    const what = `${message.sent === moment.at ? "this" : "its next"} message (${message.what}, to ${to})`;
    return [{ label: "Delay " + what, moment: sending, fault: `delay ${link} by ${faultChoices.length(run)}` },
      { label: "Lose " + what, moment: sending, fault: `drop ${link}` }];
  },

  /**
   * Finds a line that strikes at the chosen moment, by trying it. Not every event can be waited for; then the line names the time.
   * It is for all cases, so that they can be compared, unless another case lacks its names.
   * @param {string} text @param {string} caseName @param {FaultChoice} choice
   * @returns {Promise<{line: string, run: DrawnRun}>} is rejected with the reason if there is no such line
   */
  async tryOut(text, caseName, { moment, fault }) {
    const early = 10 * rewrite.units.ms; /* a service's event is shown after its write to disk, and `before` comes ahead of that */
    let reason = "";
    for (const when of new Set([moment.when, faultChoices.atTime(moment.at).when]))
      for (const line of [`${when}: ${fault}`, `[${caseName}] ${when}: ${fault}`]) {
        const changed = rewrite.addFault(text, line), number = changed.split("\n").length - 1, result = await engine.play(changed);
        reason = result.problems.find(each => each.severity === "error")?.message || "it would have no effect at that moment";
        if (!result.page) continue;
        const run = caseOf(result.page.cases.find(each => each.run.case === caseName));
        const at = run.events.find(event => event[5] === number)?.[0];
        if (run.window || (at <= moment.at && at >= moment.at - early) || (at >= 0 && when.startsWith("at "))) return { line, run };
        break;
      }
    throw new Error(reason);
  },
};
