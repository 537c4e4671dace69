/* SPDX-License-Identifier: MIT
 *
 * last_view.js - remembers what this tab shows, so that a reload brings it back.
 */

/** @typedef {UndoStep & {fragment: string}} TabView */

const VIEW_KEY = "fencepost.view";

const lastView = {
  /** @returns {TabView | null} null if it is missing or damaged */
  read() {
    try {
      const view = JSON.parse(sessionStorage.getItem(VIEW_KEY));
      return [view.text, view.caseName, view.origin.text].every(each => typeof each === "string") ? view : null;
    } catch {
      return null;
    }
  },

  /** @param {TabView} view */
  open(view) {
    const { origin } = view;
    /* If the draft was lost, or another tab changed it, this text is stored again. */
    if (origin.draft && drafts.read(origin.draft)?.text !== view.text) origin.kept = "";
    app.restore(view);
    if (view.fragment) history.replaceState(null, "", view.fragment);
  },

  /** @returns {void} */
  keep() {
    if (!app.text.trim()) return;
    try {
      sessionStorage.removeItem(VIEW_KEY); /* an older view must not stay if this one is refused */
      sessionStorage.setItem(VIEW_KEY, JSON.stringify({ ...app.snapshot("open"), fragment: location.hash }));
    } catch {
      /* A reload then opens the latest draft. */
    }
  },

  /** @returns {void} */
  start() {
    app.onText(lastView.keep);
    app.onResult(lastView.keep);
  },
};
