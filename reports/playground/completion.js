/* SPDX-License-Identifier: MIT
 *
 * completion.js - offers words of the language and names from the text, and explains the word at the caret.
 *
 * Tab completes only while the list is open. Otherwise it leaves the editor, so the keyboard is never trapped.
 */

const COMPLETIONS_MAX = 7;
const EDITOR_HELP = "This text describes a system, and Fencepost simulates it.\nChange anything. Tab completes a word.";

const completion = {
  /** @type {string[]} */
  offers: [],
  /** The offer that the arrow keys chose, or -1. Enter takes only such an offer. */
  chosen: -1,

  /** @returns {{head: string, tail: string}} the word before and after the caret; empty in a string or comment */
  wordAtCaret() {
    const caret = editor.area.selectionStart;
    const token = app.text.slice(0, caret).split("\n").pop().match(TOKENS)?.pop() || "";
    if (/^["#]/.test(token)) return { head: "", tail: "" };
    return { head: /^[a-z]/i.test(token) ? token : "", tail: /^[\w-]*/.exec(app.text.slice(caret))[0] };
  },

  /** @returns {void} */
  offer() {
    const { head, tail } = completion.wordAtCaret();
    if (head.length < 2 || tail || app.text.length > COLOURED_CHARS_MAX) return completion.show([]);
    const shortestFirst = [...editor.words.keys()].sort((a, b) => a.length - b.length);
    const words = new Set([...app.text.match(TOKENS), ...shortestFirst]);
    completion.show([...words].filter(word => word.startsWith(head) && word !== head).slice(0, COMPLETIONS_MAX));
  },

  /** @param {string[]} offers @param {number} [chosen] */
  show(offers, chosen = -1) {
    const list = byId("completions");
    Object.assign(completion, { offers, chosen });
    list.hidden = !offers.length;
    list.replaceChildren();
    offers.forEach((word, i) => {
      const item = made(list, "li", { id: "offer-" + i, role: "option", "aria-selected": i === chosen }, word);
      item.onclick = () => completion.accept(word);
    });
    if (chosen < 0) editor.area.removeAttribute("aria-activedescendant");
    else editor.area.setAttribute("aria-activedescendant", "offer-" + chosen);
    if (offers.length) completion.place(list);
    completion.explain();
  },

  /** Puts the list below the word, or above it if there is no room. @param {HTMLElement} list */
  place(list) {
    const lines = app.text.slice(0, editor.area.selectionStart).split("\n");
    const token = editor.rows[lines.length - 1].children[lines[lines.length - 1].match(TOKENS).length - 1];
    const word = token.getBoundingClientRect(), layers = byId("layers").getBoundingClientRect();
    const fits = word.bottom + list.offsetHeight < byId("sheet").getBoundingClientRect().bottom;
    list.style.top = (fits ? word.bottom : word.top - list.offsetHeight) - layers.top + "px";
    list.style.left = Math.min(word.left - layers.left, layers.width - list.offsetWidth) + "px";
  },

  /** @returns {void} */
  explain() {
    const { head, tail } = completion.wordAtCaret();
    const word = completion.offers[completion.chosen] || head + tail;
    const meanings = (document.activeElement === editor.area && editor.words.get(word)) || [];
    byId("editor-help").textContent = meanings.map(each => `${each.syntax || word} \u2013 ${each.sentence}`).join("\n") || EDITOR_HELP;
  },

  /** @param {string} word */
  accept(word) {
    const caret = editor.area.selectionStart;
    editor.area.setRangeText(word, caret - completion.wordAtCaret().head.length, caret, "end");
    app.edit(editor.area.value, "completion");
  },

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { offers, chosen } = completion, key = event.shiftKey ? "" : event.key;
    if (!offers.length || event.isComposing) return;
    if (key === "ArrowDown") completion.show(offers, (chosen + 1) % offers.length);
    else if (key === "ArrowUp" && chosen >= 0) completion.show(offers, chosen - 1);
    else if (key === "Tab" || (key === "Enter" && chosen >= 0)) completion.accept(offers[Math.max(chosen, 0)]);
    else return completion.show([]);
    event.preventDefault();
  },

  /** @returns {void} */
  start() {
    app.onText(() => completion.show([]));
    editor.area.addEventListener("input", completion.offer);
    editor.area.addEventListener("keydown", completion.onKey);
    editor.area.addEventListener("keyup", completion.explain);
    for (const type of ["blur", "click"]) editor.area.addEventListener(type, () => completion.show([]));
    byId("completions").onmousedown = event => event.preventDefault(); /* the editor keeps the focus */
  },
};
