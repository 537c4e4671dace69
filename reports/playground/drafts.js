/* SPDX-License-Identifier: MIT
 *
 * drafts.js - keeps every changed text in the browser's storage.
 *
 * Each text has its own key, so that a link, a file or a second tab never overwrites another text.
 */

/** @typedef {{key: string, text: string, time: number, first?: boolean, lesson?: string}} Draft */

const DRAFT_PREFIX = "fencepost.draft.";

const drafts = {
  /** @type {Map<string, Draft>} What the storage refused. It lasts as long as the page. */
  unkept: new Map(),
  /** @type {Set<string>} The texts that were saved as files. */
  saved: new Set(),

  /** @param {string} key @returns {Draft | null} null if it is missing or damaged */
  read(key) {
    try {
      const draft = drafts.unkept.get(key) || JSON.parse(localStorage.getItem(key));
      return typeof draft.text === "string" ? { ...draft, key } : null;
    } catch {
      return null;
    }
  },

  /** @returns {string[]} */
  storedKeys() {
    try {
      return Object.keys(localStorage).filter(key => key.startsWith(DRAFT_PREFIX));
    } catch {
      return [];
    }
  },

  /** @returns {Draft[]} the newest first */
  all() {
    const keys = new Set([...drafts.unkept.keys(), ...drafts.storedKeys()]);
    return [...keys].map(drafts.read).filter(Boolean).sort((a, b) => b.time - a.time);
  },

  /** @param {Draft} draft */
  open({ key, text, first, lesson }) {
    app.open({ text, first, lesson, draft: key, kept: text });
  },

  /** @param {string} key */
  remove(key) {
    drafts.unkept.delete(key);
    if (drafts.storedKeys().includes(key)) localStorage.removeItem(key);
    drafts.warn();
  },

  /** An empty editor is not kept: the text before it is worth more. @returns {void} */
  keep() {
    const { origin, text } = app;
    if (text === (origin.kept ?? origin.text) || !text.trim()) return;
    const isOurs = origin.draft && drafts.read(origin.draft)?.text === origin.kept;
    if (!isOurs) origin.draft = DRAFT_PREFIX + crypto.getRandomValues(new Uint32Array(2)).join("-");
    origin.kept = text;
    const draft = { key: origin.draft, text, time: Date.now(), first: origin.first, lesson: origin.lesson };
    try {
      localStorage.setItem(draft.key, JSON.stringify(draft));
      drafts.unkept.delete(draft.key);
    } catch {
      drafts.unkept.set(draft.key, draft);
    }
    drafts.warn();
  },

  /** @returns {boolean} whether closing the page would lose a text */
  atRisk() {
    return [...drafts.unkept.values()].some(draft => !drafts.saved.has(draft.text));
  },

  /** @returns {void} */
  warn() {
    byId("unkept").hidden = !drafts.atRisk();
  },

  /** @returns {void} */
  start() {
    app.onText(drafts.keep);
    addEventListener("beforeunload", event => {
      if (drafts.atRisk()) event.preventDefault();
    });
  },
};
