/* SPDX-License-Identifier: MIT
 *
 * app.js - the state of the playground: the text, the chosen case, undo, and the latest result.
 *
 * The other scripts change the text through `app` and listen to it. start.js opens the first text.
 */

/**
 * @typedef {object} TextOrigin  Where a text came from. All edits of that text share this object.
 * @property {string} text  the text as it was opened
 * @property {string} [draft]  its key in the browser's storage, once it has been changed
 * @property {string} [kept]  what this tab last read or wrote under that key
 * @property {string} [lesson]  the Markdown of its lesson
 * @property {{questions: Question[], guesses: string[]}} [answered]  is set once the lesson's answers have been shown
 * @property {boolean} [library]  it was opened from the library
 * @property {boolean} [revealed]  the reader has asked for the solution of its lesson
 * @property {boolean} [first]  it is the scenario of the first screen
 */
/** @typedef {{text: string, caseName: string, origin: TextOrigin, label: string}} UndoStep */

const UNDO_STEPS_MAX = 500;
const NOTICED_RUN_MS = 300; /* until then the last errors stay, so that they do not flicker during typing */
const SLOW_RUN_MS = 1000; /* a run that takes longer gives way to a newer text */

/** @param {string} id @returns {HTMLElement} */
function byId(id) {
  return document.getElementById(id);
}

const app = {
  text: "",
  caseName: "",
  /** @type {TextOrigin} */
  origin: { text: "" },
  /** @type {Played | null} The latest result that has a picture. */
  result: null,
  /** True if the text has an error, so that `result` belongs to an earlier text. */
  old: false,
  playing: false,
  /** @type {UndoStep[]} */
  past: [],
  /** @type {UndoStep[]} */
  future: [],
  /** @type {(() => void)[]} */
  textListeners: [],
  /** @type {((result: Played) => void)[]} */
  resultListeners: [],
  /** @type {(() => void)[]} */
  waitListeners: [],

  /** @param {() => void} listener  is called at once after each change of the text */
  onText(listener) {
    app.textListeners.push(listener);
  },

  /** @param {(result: Played) => void} listener  gets each result; one with errors has no `page` */
  onResult(listener) {
    app.resultListeners.push(listener);
  },

  /** @param {() => void} listener  is called when a result keeps the user waiting */
  onWait(listener) {
    app.waitListeners.push(listener);
  },

  /** @param {string} message  is shown and read aloud; "" removes it */
  say(message) {
    byId("message").textContent = message;
    byId("dismiss").hidden = !message;
  },

  /**
   * Changes the text, as one undo step.
   * @param {string} text
   * @param {string} label  names the step on the Undo button
   * @param {boolean} [join]  continues the last step if that has the same label, as in typing or dragging
   */
  edit(text, label, join = false) {
    if (text === app.text) return;
    app.say("");
    if (!join || app.future.length || app.past[app.past.length - 1]?.label !== label) app.remember(label);
    app.restore({ ...app.snapshot(label), text });
  },

  /** Opens another text. Undo leads back. @param {TextOrigin} origin @param {string} [caseName] */
  open(origin, caseName = "") {
    if (app.text) app.remember("open");
    app.restore({ text: origin.text, caseName, origin, label: "open" });
  },

  /** @param {string} name */
  chooseCase(name) {
    app.caseName = name;
    app.play();
  },

  /** @returns {void} */
  undo() {
    app.travel(app.past, app.future);
  },

  /** @returns {void} */
  redo() {
    app.travel(app.future, app.past);
  },

  /** @param {UndoStep[]} from @param {UndoStep[]} to */
  travel(from, to) {
    const step = from.pop();
    if (!step) return;
    to.push(app.snapshot(step.label));
    app.say("");
    app.restore(step);
  },

  /** @param {string} label @returns {UndoStep} */
  snapshot(label) {
    return { text: app.text, caseName: app.caseName, origin: app.origin, label };
  },

  /** @param {string} label */
  remember(label) {
    app.past = [...app.past.slice(1 - UNDO_STEPS_MAX), app.snapshot(label)];
    app.future = [];
  },

  /** @param {UndoStep} step */
  restore({ text, caseName, origin }) {
    Object.assign(app, { text, caseName, origin });
    for (const listener of app.textListeners) listener();
    app.play();
  },

  /** Runs one text at a time, so that fast typing builds no queue. @returns {Promise<void>} */
  async play() {
    if (app.playing) return;
    const { text, caseName } = app;
    app.playing = true;
    document.body.classList.add("playing");
    const control = new AbortController();
    const watch = setInterval(() => text === app.text || control.abort(), SLOW_RUN_MS);
    const wait = setTimeout(() => app.waitListeners.forEach(listener => listener()), NOTICED_RUN_MS);
    const result = await engine.play(text, { caseName, signal: control.signal }).catch(failedResult);
    clearInterval(watch);
    clearTimeout(wait);
    app.playing = false;
    if (text !== app.text || caseName !== app.caseName) return app.play();
    document.body.classList.remove("playing");
    app.publish(result);
  },

  /** @param {Played} result */
  publish(result) {
    app.old = !result.page;
    if (result.page) {
      const names = result.cases.map(each => each.name);
      if (!names.includes(app.caseName)) app.caseName = names[0];
      app.result = result;
    }
    for (const listener of app.resultListeners) listener(result);
  },
};

/** @param {Error} error  why the simulator gave no answer @returns {Played} */
function failedResult(error) {
  const problem = { line: 0, column: 0, length: 0, severity: "error", message: error.message, hint: "" };
  return { problems: [problem], page: null, cases: [], params: [], safeguards: [] };
}
