/* SPDX-License-Identifier: MIT
 *
 * start.js - joins the parts of the playground and opens the first text. It is the last script of the page.
 */

/** @returns {void} */
function showHeader() {
  byId("title").textContent = scenarioTitle(app.text);
  for (const [id, steps] of Object.entries({ undo: app.past, redo: app.future })) {
    byId(id).setAttribute("aria-disabled", String(!steps.length)); /* `disabled` would drop the focus */
    byId(id).title = steps.length ? `${byId(id).textContent}: ${steps[steps.length - 1].label}` : "";
  }
}

/** The browser's own undo knows nothing of the changes that clicks made. @param {KeyboardEvent} event */
function onShortcut(event) {
  if (!(event.ctrlKey || event.metaKey) || event.altKey || document.querySelector("dialog[open]")) return;
  const action = { z: event.shiftKey ? app.redo : app.undo, y: app.redo, s: share.save }[event.key.toLowerCase()];
  if (!action) return;
  event.preventDefault();
  action();
}

/** Paper is always light. @returns {void} */
function followTheme() {
  const dark = matchMedia("screen and (prefers-color-scheme: dark)"), { dataset } = document.documentElement;
  dark.onchange = window.onafterprint = () => (dataset.theme = dark.matches ? "dark" : "light");
  window.onbeforeprint = () => (dataset.theme = "light");
  dark.onchange(null);
}

/** Opens a new link, or else what this tab showed, the user's latest text, or the first scenario. @returns {Promise<void>} */
async function openFirstText() {
  const view = lastView.read();
  if (location.hash !== view?.fragment) await share.openLink(location.hash);
  if (app.text) return;
  const [draft] = drafts.all(), first = libraryDialog.files.find(file => file.folder === "playground");
  if (view) lastView.open(view);
  else if (draft) drafts.open(draft);
  else if (first) libraryDialog.openFile(first);
}

/** @returns {Promise<void>} */
async function startPlayground() {
  followTheme();
  /* The text is stored before anything else can fail. */
  for (const part of [drafts, editor, completion, verdicts, lesson, overview, faultTable, controls, share, lastView]) part.start();
  app.onText(showHeader);
  byId("top").append(finder.button);
  finder.button.addEventListener("click", () => (byId("results").scrollTop = 0));
  byId("undo").onclick = app.undo;
  byId("redo").onclick = app.redo;
  byId("dismiss").onclick = () => app.say("");
  addEventListener("keydown", onShortcut);
  await libraryDialog.start().catch(error => app.say(error.message));
  await openFirstText();
  /* If the simulator cannot start, the first result says so. */
  editor.learn(await engine.words().catch(() => []));
}

startPlayground();
