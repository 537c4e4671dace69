/* SPDX-License-Identifier: MIT
 *
 * table.js - shows the table of `fencepost check` while it fills. A click on a cell puts its faults into the text.
 *
 * The simulator draws the table. This script only makes buttons of its cells.
 */

const CHECK_DELAY_MS = 150; /* fast typing starts no work */

const faultTable = {
  /** The text that the table, or the work on it, is about. @type {string | null} */
  text: null,
  work: new AbortController(),
  /** It settles when the table is full or given up. @type {Promise<void>} */
  done: Promise.resolve(),
  /** @type {KeptCells} */
  kept: { key: "", cells: [] },
  /** The last click. The next one starts from the same text, so that no old faults pile up as comments. */
  shown: { cell: "", before: "", after: "" },
  /** The cell that had the focus when the table was last changed. */
  focused: "",

  /** @param {"waiting" | "full" | "none"} state @param {string} headline @param {string} [more] */
  tell(state, headline, more = "") {
    byId("check").dataset.state = state;
    byId("check-table").setAttribute("aria-busy", String(state === "waiting"));
    byId("check-headline").textContent = headline;
    byId("check-more").textContent = more;
    byId("check-notes").hidden = state !== "full";
  },

  /** Keeps the focus and the scroll position. @param {(table: HTMLElement) => void} change */
  redraw(change) {
    const table = byId("check-table"), active = document.activeElement;
    const { scrollLeft, scrollTop } = table.firstElementChild ?? table;
    if (active !== byId("check")) faultTable.focused = table.contains(active) ? active.closest("td")?.dataset.cell ?? "" : "";
    const hadFocus = active === byId("check") || table.contains(active);
    change(table);
    table.firstElementChild?.scrollTo(scrollLeft, scrollTop);
    const next = /** @type {HTMLElement} */ (table.querySelector(`[data-cell="${faultTable.focused}"] button`));
    if (hadFocus) (next ?? byId("check")).focus({ preventScroll: true });
  },

  /** Ends the work, and empties the cells. The rows stay, so that the page does not jump. @returns {void} */
  forget() {
    if (faultTable.text === app.text) return;
    faultTable.text = null;
    faultTable.work.abort();
    faultTable.tell("waiting", "Checking\u2026");
    faultTable.redraw(table => {
      for (const cell of table.querySelectorAll("td"))
        cell.replaceWith(made(null, "td", { class: "none" }, "not known yet"));
      for (const bound of table.querySelectorAll("small")) bound.textContent = "\u00a0";
    });
  },

  /** @param {CheckedTable} checked */
  draw({ html, runs }) {
    faultTable.redraw(table => {
      table.innerHTML = html;
      for (const run of runs) {
        const cell = table.querySelector(`[data-cell="${run.cell}"]`), parts = [...cell?.childNodes ?? []];
        const current = faultTable.shown.after === app.text && faultTable.shown.cell === run.cell;
        if (cell) button(cell, { title: "Show this run", "aria-current": current }, "", () => faultTable.show(run)).append(...parts);
      }
    });
  },

  /** @param {AbortSignal} signal @returns {Promise<void>} */
  async fill(signal) {
    const { text } = faultTable;
    if (text !== faultTable.shown.after) await new Promise(resolve => setTimeout(resolve, CHECK_DELAY_MS));
    try {
      const answer = await engine.check(text, "", faultTable.kept, signal, checked => {
        faultTable.draw(checked);
        faultTable.tell("waiting", `Checking\u2026 ${checked.percent}%`);
      });
      if (signal.aborted) return;
      faultTable.draw(answer.problem ? { html: "", runs: [], percent: 0 } : answer);
      if (answer.problem) return faultTable.tell("none", "There is no table.", answer.problem);
      byId("check-legend").innerHTML = answer.legend;
      faultTable.tell("full", answer.headline, answer.choice);
    } catch (error) {
      if (!signal.aborted) faultTable.tell("none", "The check did not finish.", error.message);
    }
  },

  /** @returns {void} */
  update() {
    if (faultTable.text === app.text || lesson.isAsking()) return;
    if (app.old) return faultTable.tell("none", "Nothing is checked.", "The text does not run.");
    faultTable.text = app.text;
    faultTable.work = new AbortController();
    faultTable.done = faultTable.fill(faultTable.work.signal);
  },

  /**
   * The faults go to all cases if they can, so that the user sees which cases survive them.
   * @param {string} text @param {CellRun} run @returns {Promise<string>}
   */
  async textWith(text, { caseName, faults }) {
    for (const changed of await engine.withFaults(text, caseName, faults)) {
      const { page, cases } = await engine.play(changed);
      if (page && cases.every(each => each.verdict !== "error" || each.name === caseName)) return changed;
    }
    throw new Error("the text has an error with its faults. Save it, and use `fencepost check`.");
  },

  /** @param {CellRun} run @returns {Promise<void>} */
  async show(run) {
    const { text } = app, before = faultTable.shown.after === text ? faultTable.shown.before : text;
    try {
      const after = run.own ? text : await faultTable.textWith(before, run);
      if (text !== app.text) return;
      if (after !== text || run.caseName !== app.caseName) app.remember("show a run");
      if (!run.own) faultTable.shown = { cell: run.cell, before, after };
      app.restore({ ...app.snapshot("show a run"), text: after, caseName: run.caseName });
      for (const each of byId("check-table").querySelectorAll("button"))
        each.setAttribute("aria-current", String(each.parentElement.dataset.cell === run.cell));
      const faults = run.own ? "its own faults" : run.faults.map(line => `\u201c${line}\u201d`).join(" and ") || "no fault";
      app.say(`This is case ${run.caseName} with ${faults}. Undo leads back.`);
      (byId("overview").hidden ? page.figure : byId("overview")).scrollIntoView({ block: "nearest" });
    } catch (error) {
      app.say("Cannot show this run: " + error.message);
    }
  },

  /** The timeline gets the table's room. @returns {void} */
  toggle() {
    byId("check").hidden = !byId("check").hidden;
    byId("toggle-table").textContent = byId("check").hidden ? "Show the table" : "Hide the table";
  },

  /** @returns {void} */
  start() {
    byId("toggle-table").onclick = faultTable.toggle;
    app.onText(faultTable.forget);
    app.onResult(faultTable.update);
  },
};
