/* SPDX-License-Identifier: MIT
 *
 * strip.js - the strip under a slider. It runs the case at each of the slider's values, and shows where the verdict changes.
 */

/** @typedef {{verdict: string, rule: string, from: string, to: string, count: number}} VerdictRange */

/** @param {(Verdict & {value: string})[]} verdicts @returns {VerdictRange[]} */
function verdictRanges(verdicts) {
  const ranges = [];
  for (const { verdict, rule, value } of verdicts) {
    const last = ranges[ranges.length - 1];
    if (last?.verdict === verdict && last.rule === rule) Object.assign(last, { to: value, count: last.count + 1 });
    else ranges.push({ verdict, rule, from: value, to: value, count: 1 });
  }
  return ranges;
}

class VerdictStrip {
  /** @param {HTMLElement} parent @param {string} id */
  constructor(parent, id) {
    this.bar = made(parent, "div", { class: "ranges", "aria-hidden": "true" });
    this.sentence = made(parent, "p", { id, class: "soft" });
    this.question = { text: "", caseName: "", param: "", values: [""] };
    this.answered = false;
  }

  /** The question leaves out the present value, so the strip stays while its own slider moves. @param {Amount} amount @param {number[]} numbers */
  ask(amount, numbers) {
    const sign = /[+-]?$/.exec(amount.before)[0], head = amount.before.slice(0, amount.before.length - sign.length);
    const values = numbers.map(each => sign + rewrite.word(amount, each)), param = amount.param || "size-of-this-fault";
    const line = head + (amount.param ? values[0] : param) + amount.after;
    const text = rewrite.replaceLine(app.text, amount.line, line) + (amount.param ? "" : `\nparam ${param} = ${values[0]}\n`);
    const question = { text, caseName: app.caseName, param, values };
    if (JSON.stringify(question) === JSON.stringify(this.question)) return;
    Object.assign(this, { question, answered: false });
    removeAll(this.bar);
    this.sentence.textContent = `Trying ${values.length} values\u2026`;
  }

  /** Asks for a few values at a time, so that an explanation need not wait long. @param {AbortSignal} signal @returns {Promise<void>} */
  async sample(signal) {
    const { text, caseName, param, values } = this.question, verdicts = [];
    if (this.answered) return;
    try {
      for (let i = 0; i < values.length && !signal.aborted; i += 10)
        verdicts.push(...await engine.verdicts(text, caseName, param, values.slice(i, i + 10)));
      if (!signal.aborted) this.draw(verdictRanges(verdicts));
    } catch (error) {
      if (!signal.aborted) this.sentence.textContent = "Cannot try the other values. " + error.message;
    }
  }

  /** @param {VerdictRange[]} ranges */
  draw(ranges) {
    const sentences = ranges.map(({ verdict, rule, from, to, count }) => {
      const [sign, words] = { holds: ["\u2713", "holds"], violates: ["\u2717", "violates " + rule] }[verdict] || ["?", "cannot run"];
      const title = `It ${words} ${count > 1 ? `from ${from} to` : "at"} ${to}.`;
      const part = made(this.bar, "span", { class: verdict, title }, `${sign} ${count > 1 ? from + "\u2013" : ""}${to}`);
      part.style.flexGrow = count;
      return title;
    });
    const more = ranges.length > 5 ? ["After that the verdict changes again."] : [];
    this.sentence.textContent = [...sentences.slice(0, 5), ...more, `${this.question.values.length} values were tried.`].join(" ");
    this.answered = true;
  }
}
