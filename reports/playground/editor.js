/* SPDX-License-Identifier: MIT
 *
 * editor.js - the editor: a plain textarea with transparent letters, over a coloured copy of its text.
 *
 * So the browser does the typing, the selection and the work for screen readers. page.css gives both layers the same
 * font and width.
 */

const TOKENS = /#.*|"(?:\\.|[^"\\])*"?|[\w-]+|[^#"\w-]+/g;
const COLOURED_CHARS_MAX = 60000; /* a longer text has no colours, so that typing stays quick */
const TYPING_BREAK_MS = 1000;     /* a longer break starts a new undo step */

const editor = {
  area: /** @type {HTMLTextAreaElement} */ (byId("text")),
  rows: /** @type {HTMLCollectionOf<HTMLElement>} */ (byId("colours").children),
  /** @type {Map<string, LanguageWord[]>} The meanings of each word of the language; none for a word inside a phrase. */
  words: new Map(),
  /** @type {Problem[]} */
  problems: [],
  /** @type {Set<string>} The lines that the last click added or changed. */
  added: new Set(),
  /** @type {TextOrigin | null} */
  origin: null,
  typedAt: 0,

  /** @param {LanguageWord[]} table */
  learn(table) {
    for (const word of table) editor.words.set(word.name, [...(editor.words.get(word.name) || []), word]);
    for (const name of table.flatMap(word => word.syntax.match(/\b[a-z][a-z-]+/g) || []))
      if (!editor.words.has(name)) editor.words.set(name, []);
    editor.paint();
  },

  /** @param {string} token @param {string} line @returns {string} its class in page.css */
  colourOf(token, line) {
    if (token[0] === "#") return "code-comment";
    if (token[0] === '"') return "code-string";
    if (/^case /.test(line) && /^(holds|violates)$/.test(token)) return "code-prediction";
    if (!editor.words.has(token)) return "";
    return editor.words.get(token).some(word => /^faults/i.test(word.group)) ? "code-fault" : "code-word";
  },

  /** @param {HTMLElement} row @param {string} line @param {Problem} [problem] */
  paintLine(row, line, problem) {
    const key = [editor.words.size, problem?.column, problem?.length, line].join();
    row.className = problem ? "code-" + problem.severity : editor.added.has(line) ? "code-added" : "";
    if (row.dataset.key === key) return;
    row.dataset.key = key;
    row.replaceChildren();
    const [from, to] = problem ? editor.rangeOf(line, problem) : [0, 0];
    for (const { 0: token, index } of line.matchAll(TOKENS))
      made(row, index < to && index + token.length > from ? "u" : "span", { class: editor.colourOf(token, line) }, token);
  },

  /** @param {string} line @param {Problem} problem @returns {number[]} its start and end in the line */
  rangeOf(line, { column, length }) {
    const from = Math.max(0, Math.min(column, line.trimEnd().length) - 1);
    return [from, from + (length || 1)];
  },

  /** @returns {void} */
  paint() {
    const layer = byId("colours");
    if (app.text.length > COLOURED_CHARS_MAX) return layer.replaceChildren(made(null, "div", {}, app.text + "\n"));
    const lines = app.text.split("\n");
    for (const row of [...editor.rows].slice(lines.length)) row.remove();
    const rows = [...editor.rows];
    lines.forEach((line, i) => {
      editor.paintLine(rows[i] || made(layer, "div"), line, editor.problems.find(problem => problem.line === i + 1));
    });
  },

  /** Takes over a change that was not typed, and puts the caret at its end. @returns {void} */
  replaceText() {
    const before = editor.area.value, after = app.text, known = new Set(before.split("\n"));
    const shorter = Math.min(before.length, after.length);
    let same = 0;
    while (same < shorter && before[before.length - 1 - same] === after[after.length - 1 - same]) same++;
    const opened = editor.origin !== app.origin, caret = opened ? 0 : after.length - same;
    editor.area.value = after;
    editor.area.setSelectionRange(caret, caret);
    editor.problems = [];
    if (opened) byId("sheet").scrollTop = 0;
    else editor.added = new Set(after.split("\n").filter(line => line && !known.has(line)));
  },

  /** @returns {void} */
  showText() {
    editor.added.clear();
    if (editor.area.value !== app.text) editor.replaceText();
    editor.origin = app.origin;
    editor.paint();
    editor.scrollToAdded();
  },

  /** @returns {void} */
  scrollToAdded() {
    editor.scrollTo(byId("colours").querySelector(".code-added"));
  },

  /** Scrolls only the editor: on a phone the picture must stay in view. @param {HTMLElement | null} row */
  scrollTo(row) {
    if (!row) return;
    const sheet = byId("sheet"), least = row.offsetTop + 2 * row.offsetHeight - sheet.clientHeight;
    sheet.scrollTop = Math.min(row.offsetTop, Math.max(sheet.scrollTop, least));
  },

  /** @param {Problem} problem */
  select(problem) {
    const lines = app.text.split("\n");
    const start = lines.slice(0, problem.line - 1).reduce((sum, line) => sum + line.length + 1, 0);
    const [from, to] = editor.rangeOf(lines[problem.line - 1] || "", problem);
    editor.area.setSelectionRange(start + from, start + to);
    editor.area.focus();
    editor.scrollTo(editor.rows[problem.line - 1]);
  },

  /** @param {Problem[]} problems */
  showProblems(problems) {
    editor.problems = problems;
    editor.paint();
    byId("problems").replaceChildren();
    for (const problem of problems.filter(each => each.line)) {
      const item = made(byId("problems"), "p", { class: "code-" + problem.severity });
      button(item, { class: "link" }, `Line ${problem.line}, column ${problem.column}`, () => editor.select(problem));
      item.append(` ${problem.severity}: `, [problem.message, problem.hint].filter(Boolean).join("; "));
    }
  },

  /** @returns {void} */
  start() {
    app.onText(editor.showText);
    app.onResult(result => editor.showProblems([...result.problems, ...verdicts.failedPredictions(result)]));
    app.onWait(() => editor.showProblems([]));
    new ResizeObserver(editor.scrollToAdded).observe(byId("sheet"));
    editor.area.addEventListener("input", event => {
      app.edit(editor.area.value, "typing", event.timeStamp - editor.typedAt < TYPING_BREAK_MS);
      editor.typedAt = event.timeStamp;
      editor.area.scrollTop = 0;
    });
  },
};
