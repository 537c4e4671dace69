/* SPDX-License-Identifier: MIT
 *
 * engine.js - the simulator, as the page sees it.
 *
 * A promise is rejected if the browser cannot do the work, or takes too long. The error's message is for the user.
 */

/**
 * @typedef {object} TextPlace  Columns and lengths count as JavaScript's strings do.
 * @property {number} line  from 1; 0 means the whole file
 * @property {number} column  from 1
 * @property {number} length
 */
/** @typedef {TextPlace & {severity: string, message: string, hint: string}} Problem  an error, a warning or a note */
/**
 * @typedef {TextPlace & {name: string, kind: "duration" | "number" | "other", value: number, text: string}} Param
 * The place and the text are those of the value. A duration is in nanoseconds.
 */
/** @typedef {{name: string, text: string, on: boolean, byDefault: boolean}} Safeguard  byDefault: it is on if the case does not name it */
/** @typedef {{verdict: "holds" | "violates" | "error", rule: string, sentence: string}} Verdict */
/** @typedef {Verdict & {name: string, line: number, safeguards: Safeguard[]}} PlayedCase */
/**
 * @typedef {object} Played
 * @property {Problem[]} problems
 * @property {any} page  the viewer's data, with all cases; null if the text has an error
 * @property {PlayedCase[]} cases  in the order of page.cases
 * @property {Param[]} params
 * @property {Safeguard[]} safeguards  those that can matter in the chosen case, or else in the first
 */
/** @typedef {{name: string, group: string, syntax: string, sentence: string, example: string}} LanguageWord */
/** @typedef {{folder: string, name: string, title: string, text: string, markdown: string}} LibraryFile */
/** @typedef {{invariant: string, faults: string[], scenario: string}} Finding */
/** @typedef {{text: string, line: string}} QuestionAnswer */
/** @typedef {{text: string, forbid: QuestionAnswer, accept: QuestionAnswer}} OpenQuestion */
/**
 * @typedef {{end: string, schedules: number, without_end?: number, calm?: string, finding?: Finding, questions?: OpenQuestion[]}} Searched
 * This is what `fuzz --json` prints.
 */
/** @typedef {{cell: string, caseName: string, own: boolean, faults: string[]}} CellRun  own: the run has the file's own faults */
/** @typedef {{html: string, runs: CellRun[], percent: number}} CheckedTable  as far as it is known */
/**
 * @typedef {CheckedTable & {result: "safe" | "no-harm-found" | "half-done" | "harm" | "undecided", headline: string, choice: string, legend: string, problem?: string}} CheckAnswer
 * With a problem it has nothing else. For one case it has no table and no legend.
 */
/** @typedef {{key: string, cells: string[]}} KeptCells  what the last check has worked out; only entry_check.c reads it */

/** @param {string} complaint  of the command line @returns {string} as one sentence, without the file's name and the advice */
function shortComplaint(complaint) {
  const words = complaint.replace(/^scenario\.fence:(\d+:\d+:)? /, "").split(/; |\. `|\n/)[0];
  return words[0].toUpperCase() + words.slice(1) + ".";
}

/** @param {TextPlace} place  in bytes; column 0 means the whole line @param {string[]} lines @returns {TextPlace} */
function placeInCharacters({ line, column, length }, lines) {
  const text = lines[line - 1] ?? "", bytes = new TextEncoder().encode(text);
  if (column === 0) return { line, column: text.search(/\S/) + 1, length: text.trim().length };
  const [from, to] = [column - 1, column - 1 + length].map(end => new TextDecoder().decode(bytes.subarray(0, end)).length);
  return { line, column: from + 1, length: Math.max(1, to - from) };
}

/** @param {Problem} problem  as entry.c prints it @param {string[]} lines @returns {Problem} */
function problemWithHint(problem, lines) {
  const [message, ...hints] = problem.message.split("; ");
  return { ...problem, ...placeInCharacters(problem, lines), message, hint: hints.join("; ") };
}

/** @param {Param} param  as entry.c prints it @param {string[]} lines @returns {Param} */
function paramWithText(param, lines) {
  const place = placeInCharacters(param, lines);
  return { ...param, ...place, text: lines[place.line - 1].slice(place.column - 1, place.column - 1 + place.length) };
}

const engine = {
  /** Typing never waits for an explanation, a search or a check. */
  threads: { play: new EngineThread(10), aside: new EngineThread(10), search: new EngineThread(60), check: new EngineThread(600) },

  /**
   * @param {string} text
   * @param {{caseName?: string, set?: Record<string, string>, signal?: AbortSignal}} [options]  `set` is as --set
   * @returns {Promise<Played>}
   */
  async play(text, options = {}) {
    const { caseName, set = {}, signal } = options;
    const answer = JSON.parse(await engine.threads.play.run(["play", ...Object.entries(set).flat()], text, { signal }));
    const lines = text.split("\n"), problems = answer.problems.map(each => problemWithHint(each, lines));
    if (problems.some(each => each.severity === "error")) return { problems, page: null, cases: [], params: [], safeguards: [] };
    const cases = answer.cases.map(({ page, ...each }) => ({ ...each, sentence: each.sentence || page.cases[0].run.reason || "" }));
    return {
      problems,
      page: { ...answer.cases[0].page, cases: answer.cases.map(each => each.page.cases[0]) },
      cases,
      params: answer.params.map(each => paramWithText(each, lines)),
      safeguards: (cases.find(each => each.name === caseName) ?? cases[0]).safeguards,
    };
  },

  /**
   * @param {string} text @param {string} caseName @param {string} param
   * @param {string[]} values  as a file has them, such as "1.5s"
   * @param {AbortSignal} [signal]
   * @returns {Promise<(Verdict & {value: string})[]>}
   */
  async verdicts(text, caseName, param, values, signal) {
    return JSON.parse(await engine.threads.aside.run(["verdicts", caseName, param, ...values], text, { signal }));
  },

  /** @param {string} text @param {string} caseName @param {string} size @returns {Promise<string>} as SVG */
  async overview(text, caseName, size) {
    return JSON.parse(await engine.threads.play.run(["overview", caseName, size], text)).svg;
  },

  /**
   * @param {string} text @param {string} caseName @param {boolean} withFix the search for a fix takes some seconds
   * @returns {Promise<{story: string, text: string}>} the summary of `explain`, and all of it
   */
  async explain(text, caseName, withFix) {
    const options = withFix ? [] : ["--commands"];
    const printed = await engine.threads.aside.run(["explain", ...options, "--case", caseName, "-"], text);
    const story = printed.split("\nIn short: ")[1] ?? printed;
    return { story: story.split("\n\n")[0].replace(/\s+/g, " "), text: printed };
  },

  /**
   * @param {string} text @param {string} caseName
   * @param {(tried: number, most: number) => void} [onProgress]  counts schedules
   * @returns {{done: Promise<Searched>, stop: () => void}}
   */
  search(text, caseName, onProgress) {
    const control = new AbortController();
    const limits = ["--jobs", "1", "--time", "30s", "--memory", "64M", "--steps", "1"];
    let schedules = 0;
    const done = engine.threads.search.run(["fuzz", "--json", ...limits, "--case", caseName, "-"], text, {
      signal: control.signal,
      /** @param {string} line */
      onProgress(line) {
        const counts = /(\d+) of (\d+) schedules/.exec(line);
        if (!counts) return;
        schedules = Number(counts[1]);
        onProgress?.(schedules, Number(counts[2]));
      },
    }).then(JSON.parse, error => (control.signal.aborted ? { end: "interrupted", schedules } : Promise.reject(error)));
    return { done, stop: () => control.abort() };
  },

  /**
   * @param {string} text
   * @param {string} caseName  only this case, and only whether there is harm; "" for the whole table
   * @param {KeptCells} kept  saves work if only faults or comments have changed. It is brought up to date
   * @param {AbortSignal} [signal]
   * @param {(table: CheckedTable) => void} [onCell]
   * @returns {Promise<CheckAnswer>}
   */
  async check(text, caseName, kept, signal, onCell) {
    const words = [...(caseName ? ["harm", caseName] : ["table"]), ...kept.cells];
    const answer = JSON.parse(await engine.threads.check.run(words, text, {
      signal,
      /** @param {string} line */
      onProgress(line) {
        if (!line || signal?.aborted) return;
        const told = JSON.parse(line);
        Object.assign(kept, { key: told.key, cells: [...new Set([...(told.key === kept.key ? kept.cells : []), ...told.kept])] });
        onCell?.(told);
      },
    }));
    return answer.problem ? { ...answer, problem: shortComplaint(answer.problem) } : answer;
  },

  /**
   * @param {string} text @param {string} caseName @param {string[]} faults  take the place of the text's own
   * @returns {Promise<string[]>} the text with them: in all cases, in this case, and without the other cases
   */
  async withFaults(text, caseName, faults) {
    return JSON.parse(await engine.threads.play.run(["faults", caseName, ...faults], text));
  },

  /** @returns {Promise<LanguageWord[]>} */
  async words() {
    return JSON.parse(await engine.threads.play.run(["words"], ""));
  },

  /** It works without WebAssembly. A folder is one of scenarios/, or "playground". @returns {Promise<LibraryFile[]>} */
  async library() {
    const parts = new TextDecoder().decode(await unpackElement("packed-library")).split("\f");
    const files = new Map();
    for (let i = 1; i < parts.length; i += 2) files.set(parts[i], parts[i + 1]);
    return [...files].filter(([path]) => path.endsWith(".fence")).map(([path, text]) => {
      const stem = path.slice(0, -".fence".length), [folder, name] = stem.split("/").slice(-2);
      const title = /^scenario\s+"(.*)"/m.exec(text)?.[1].replace(/\\(.)/g, "$1") ?? name;
      return { folder, name, title, text, markdown: files.get(stem + ".md") ?? "" };
    });
  },
};
