/* SPDX-License-Identifier: MIT
 *
 * strip.js - the strip under a slider. It shows for each of the slider's values what `fencepost check` says of the case.
 *
 * Each value first gets one run. That is quick, and can show a break. Only the search can show that a value is safe.
 */

/** @typedef {{kind: keyof typeof STRIP_LABELS, reason: string}} ValueVerdict */
/** @typedef {ValueVerdict & {from: string, to: string, count: number}} VerdictRange */

const STRIP_LABELS = {
  violates: "\u2717 this run breaks", harm: "\u2717 not safe", safe: "\u2713 safe", "half-done": "\u00bd half done",
  "no-harm-found": "? no harm found", undecided: "? undecided", error: "? cannot run", unknown: "? not known yet",
};
const STRIP_SENTENCES_MAX = 5;
const STRIP_SEARCH_MS = 60000; /* after so much searching, the other values stay undecided */

/** @param {ValueVerdict[]} verdicts @param {string[]} values @returns {VerdictRange[]} */
function verdictRanges(verdicts, values) {
  const ranges = [];
  verdicts.forEach(({ kind, reason }, i) => {
    const last = ranges[ranges.length - 1];
    if (last?.kind === kind && last.reason === reason) Object.assign(last, { to: values[i], count: last.count + 1 });
    else ranges.push({ kind, reason, from: values[i], to: values[i], count: 1 });
  });
  return ranges;
}

/** @param {VerdictRange} range @returns {string} */
function rangeSentence({ kind, reason, from, to, count }) {
  const where = `${count > 1 ? `from ${from} to` : "at"} ${to}`;
  if (kind === "violates") return `This run violates ${reason} ${where}.`;
  if (kind === "error") return `It cannot run ${where}. ${reason}`.trim();
  if (kind === "unknown") return `It is not known yet whether it is safe ${where}.`;
  if (kind === "no-harm-found") return `No harm was found ${where}, which is no proof.`;
  const [, verdict, why] = /^([A-Z ]+)[^:]*: (.*)/s.exec(reason);
  return kind === "safe" ? `It is safe ${where}: ${why}` : `This run holds ${where}, but it is ${verdict.toLowerCase()}: ${why}`;
}

class VerdictStrip {
  /** @param {HTMLElement} parent @param {string} id */
  constructor(parent, id) {
    this.bar = made(parent, "div", { class: "ranges", "aria-hidden": "true" });
    this.sentence = made(parent, "p", { id, class: "soft" });
    this.question = { text: "", caseName: "", param: "", values: [""] };
    /** @type {ValueVerdict[]} */
    this.verdicts = [];
    /** @type {KeptCells} */
    this.kept = { key: "", cells: [] };
    /** The text with the value of this index. */
    this.textAt = /** @type {(index: number) => string} */ (() => "");
    this.present = 0;
    this.played = 0;
    this.searchedMs = 0;
  }

  /** The question leaves out the present value, so the strip stays while its own slider moves. @param {Amount} amount @param {number[]} numbers */
  ask(amount, numbers) {
    const sign = /[+-]?$/.exec(amount.before)[0], head = amount.before.slice(0, amount.before.length - sign.length);
    const values = numbers.map(each => sign + rewrite.word(amount, each)), param = amount.param || "size-of-this-fault";
    const line = head + (amount.param ? values[0] : param) + amount.after, whole = app.text;
    const text = rewrite.replaceLine(whole, amount.line, line) + (amount.param ? "" : `\nparam ${param} = ${values[0]}\n`);
    const question = { text, caseName: app.caseName, param, values };
    this.present = numbers.indexOf(amount.value);
    if (JSON.stringify(question) !== JSON.stringify(this.question)) {
      Object.assign(this, { question, played: 0, searchedMs: 0, verdicts: values.map(() => ({ kind: "unknown", reason: "" })) });
      this.textAt = index => rewrite.set(whole, amount, numbers[index]);
    }
    this.draw(this.verdicts);
  }

  /** Shows no verdict until the next ask(). @returns {void} */
  cover() {
    this.draw(this.verdicts.map(() => ({ kind: "unknown", reason: "" })));
  }

  /** Asks for a few runs at a time, so that an explanation need not wait long. @param {AbortSignal} signal @returns {Promise<void>} */
  async play(signal) {
    const { text, caseName, param, values } = this.question;
    while (this.played < values.length && !signal.aborted) {
      const found = await engine.verdicts(text, caseName, param, values.slice(this.played, this.played + 10)).then(
        runs => runs.map(({ verdict, rule }) => ({ kind: verdict === "holds" ? "unknown" : verdict, reason: verdict === "violates" ? rule : "" })),
        error => values.slice(this.played).map(() => ({ kind: "error", reason: error.message })));
      if (signal.aborted) return;
      for (const verdict of found) this.verdicts[this.played++] = /** @type {ValueVerdict} */ (verdict);
      this.draw(this.verdicts);
    }
  }

  /** @param {number} index @param {AbortSignal} signal @returns {Promise<ValueVerdict>} */
  async searchValue(index, signal) {
    if (this.searchedMs > STRIP_SEARCH_MS)
      return { kind: "undecided", reason: "UNDECIDED: the search takes too long. Move the slider to a value to get its table." };
    const { result, headline, problem } = await engine.check(this.textAt(index), this.question.caseName, this.kept, signal)
      .catch(error => /** @type {CheckAnswer} */ ({ problem: error.message }));
    if (problem) return { kind: "undecided", reason: "NOT CHECKED: " + problem[0].toLowerCase() + problem.slice(1) };
    return { kind: result, reason: headline };
  }

  /** The values near the present one come first. @param {AbortSignal} signal @returns {Promise<void>} */
  async search(signal) {
    const order = [...this.verdicts.keys()].sort((a, b) => Math.abs(a - this.present) - Math.abs(b - this.present));
    for (const index of order.filter(each => this.verdicts[each].kind === "unknown")) {
      const begun = performance.now(), verdict = await this.searchValue(index, signal);
      if (signal.aborted) return;
      this.searchedMs += performance.now() - begun;
      this.verdicts[index] = verdict;
      this.draw(this.verdicts);
    }
  }

  /** @param {ValueVerdict[]} verdicts */
  draw(verdicts) {
    removeAll(this.bar);
    const sentences = verdictRanges(verdicts, this.question.values).map(range => {
      const { kind, from, to, count } = range, title = rangeSentence(range);
      const part = made(this.bar, "span", { class: kind, title }, `${STRIP_LABELS[kind]} ${count > 1 ? from + "\u2013" : ""}${to}`);
      part.style.flexGrow = count;
      return title;
    });
    const more = sentences.length > STRIP_SENTENCES_MAX ? ["After that the verdict changes again."] : [];
    this.sentence.textContent = [...sentences.slice(0, STRIP_SENTENCES_MAX), ...more,
      `This is about case ${this.question.caseName}, at the slider's ${verdicts.length} values.`].join(" ");
  }
}
