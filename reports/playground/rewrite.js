/* SPDX-License-Identifier: MIT
 *
 * rewrite.js - the changes that the picture and the controls make to a scenario's text. All else stays as it was typed.
 */

/**
 * @typedef {object} Amount  A number in the text.
 * @property {number} line  from 1
 * @property {string} before  the line up to the number
 * @property {string} after  the rest of the line
 * @property {number} value  a duration is in nanoseconds
 * @property {string} unit  "ns" for every duration, else "ppm", "ppb" or ""
 * @property {string} param  the name of its parameter, or "" in a fault line
 */

const rewrite = {
  units: { d: 864e11, h: 36e11, m: 6e10, s: 1e9, ms: 1e6, us: 1e3, ns: 1 },
  /** The options of a case, and the safeguard that must be off for each. */
  optionNeeds: new Map([["clock", "safe-clock"], ["token", "monotonic-token"], ["count", "strict-majority"]]),

  /** Unlike the viewer's span(), this does not round. @param {number} ns @returns {string} */
  duration(ns) {
    if (ns >= 60 * NS_PER_S && ns % NS_PER_S === 0) return longSpan(ns / NS_PER_S);
    return ns > 0 && ns < NS_PER_S && ns % 1e6 === 0 ? ns / 1e6 + "ms" : seconds(ns).replace(/\.?0*s$/, "s");
  },

  /** @param {Amount} amount @param {number} value @returns {string} */
  word(amount, value) {
    return amount.unit === "ns" ? rewrite.duration(value) : value + amount.unit;
  },

  /** @param {string} word @returns {{value: number, unit: string} | null} */
  read(word) {
    const count = /^(\d+)(ppm|ppb|)$/.exec(word), parts = [...word.matchAll(/([\d.]+)(ms|us|ns|[dhms])/gy)];
    if (count) return { value: Number(count[1]), unit: count[2] };
    if (!parts.length) return null;
    return { value: parts.reduce((sum, [, n, unit]) => sum + Math.round(Number(n) * rewrite.units[unit]), 0), unit: "ns" };
  },

  /** The line without its comment, and with quoted text blanked. @param {string} line @returns {string} */
  code(line) {
    return line.replace(/"(\\.|[^"\\])*"/g, text => "_".repeat(text.length)).replace(/#(?!\d).*/s, "").trimEnd();
  },

  /** The parameters that are numbers. A sign stays in the text. @param {string} text @param {Param[]} params @returns {Amount[]} */
  params(text, params) {
    return params.flatMap(({ name, line, column, length, text: written }) => {
      const source = text.split("\n")[line - 1], word = written.replace(/^[+-]/, ""), end = column - 1 + length;
      const number = rewrite.read(word);
      return number ? [{ line, before: source.slice(0, end - word.length), after: source.slice(end), param: name, ...number }] : [];
    });
  },

  /** The verb of the fault in this line, or "". @param {string} line @returns {string} */
  faultKind(line) {
    return /(?:^|[\s\]])(?:at|before|after)\s[^:]*:\s*(?!expect)([a-z]+)/.exec(rewrite.code(line))?.[1] || "";
  },

  /**
   * The size of a fault. If the line names a parameter, it is that parameter.
   * @param {string} text @param {number} line @param {Amount[]} params @returns {Amount | undefined}
   */
  faultSize(text, line, params) {
    const source = text.split("\n")[line - 1] || "";
    const [all, head, word] = /^(.*:.*?\s(?:for|by|after|jumps|drifts|slews)\s+[+-]?)(\S+)/.exec(rewrite.code(source)) || [];
    if (!all || !rewrite.faultKind(source)) return undefined;
    const number = rewrite.read(word);
    if (!number) return params.find(each => each.param === word);
    return { line, before: source.slice(0, head.length), after: source.slice(all.length), param: "", ...number };
  },

  /** @param {string} text @param {number} line @param {string[]} others  take its place @returns {string} */
  replaceLine(text, line, ...others) {
    const lines = text.split("\n");
    lines.splice(line - 1, 1, ...others);
    return lines.join("\n");
  },

  /** @param {string} text @param {Amount} amount @param {number} value @returns {string} */
  set(text, amount, value) {
    return rewrite.replaceLine(text, amount.line, amount.before + rewrite.word(amount, value) + amount.after);
  },

  /** @param {string} text @param {string} fault @returns {string} */
  addFault(text, fault) {
    const body = text.trimEnd();
    return body + (rewrite.faultKind(body.slice(body.lastIndexOf("\n") + 1)) ? "\n" : "\n\n") + fault + "\n";
  },

  /**
   * Turns a safeguard on or off in the line of one case. The prediction stays. A text without cases gets that line at its end.
   * @param {string} text @param {string} caseName @param {Safeguard} safeguard @param {boolean} on @returns {string}
   */
  safeguard(text, caseName, safeguard, on) {
    const whole = /^case /m.test(text) ? text : `${text.trimEnd()}\n\ncase ${caseName}\n`;
    return whole.replace(/^(case +([\w-]+))( *)(.*?)( *)(?=#|$|(?<= )(?:holds|violates)(?![\w-]))/gm, (old, head, found, before, clauses, after, at) => {
      if (found !== caseName) return old;
      const changed = rewrite.clauses(clauses, safeguard, on), follows = /\S/.test(whole[at + old.length] ?? "");
      if (!changed) return head + (follows ? before : "");
      return head + (before || " ") + changed + (follows ? after || " " : "");
    });
  },

  /** @param {string} clauses  "without ... with ..." @param {Safeguard} safeguard @param {boolean} on @returns {string} */
  clauses(clauses, { name, byDefault }, on) {
    const lists = { without: [], with: [] }, words = clauses.split(" ").filter(Boolean);
    let list = lists.without;
    while (words.length) {
      const word = words.shift();
      if (word === "without" || word === "with") list = lists[word];
      else if (rewrite.optionNeeds.get(word) === name) words.shift();
      else if (word !== name) list.push(word);
    }
    if (on !== (byDefault && !lists.without.includes("all"))) lists[on ? "with" : "without"].push(name);
    return Object.entries(lists).flatMap(([word, names]) => (names.length ? [word, ...names] : [])).join(" ");
  },
};
