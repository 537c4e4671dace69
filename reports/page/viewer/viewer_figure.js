/* SPDX-License-Identifier: MIT
 *
 * viewer_figure.js - the figure and its keys. The pages of a report and the playground both use it.
 */

/** @param {HTMLElement} figure */
function buildScrub(figure) {
  const scrub = page.scrub = made(figure, "div", { class: "scrub" });
  button(scrub, { "aria-label": "Previous event" }, "\u25c0\ufe0e", () => step(-1));
  page.play = button(scrub, {}, "\u25b6\ufe0e Play", play);
  button(scrub, { "aria-label": "Next event" }, "\u25b6\ufe0e", () => step(1));
  page.slider = made(scrub, "input", { type: "range", min: 0, max: 10000, step: 1, "aria-label": "Simulated time" });
  page.slider.addEventListener("input", () => {
    stop();
    moveTo(Math.min(limit(), timeAt(scale, Number(page.slider.value) / 10000 * scale.length)), -1);
  });
  page.time = made(scrub, "span", { class: "mono time" });
}

/** @param {HTMLElement} root @param {Record<string, () => void>} keys */
function buildFigure(root, keys) {
  page.keys = keys;
  page.figure = made(root, "figure", { tabindex: "0", "aria-label": "The run in time. Arrow keys step from event to event." });
  page.strip = made(page.figure, "div", { class: "strip", hidden: "" });
  page.strip.addEventListener("click", clickStrip);
  const frame = made(page.figure, "div", { class: "frame" });
  page.names = made(frame, "div", { class: "names" });
  page.scroll = made(frame, "div", { class: "scroll" });
  page.plot = made(page.scroll, "div", { class: "plot" });
  page.scroll.addEventListener("scroll", () => {
    page.left = page.scroll.scrollLeft;
    page.names.scrollLeft = page.left; /* the columns' names go along */
    moveStrip();
  });
  buildScrub(page.figure);
  page.say = made(page.figure, "div", { class: "say", "aria-live": "polite" });
  page.legend = made(page.figure, "div", { class: "legend", role: "group", "aria-label": "Legend" });
  page.figure.addEventListener("keydown", onKey);
  page.tip = made(root, "div", { class: "tip", role: "tooltip", hidden: "" });
}

/** @param {MouseEvent & {target: any}} ev */
function clickTable(ev) {
  const a = ev.target.closest("a"), tr = ev.target.closest("tbody tr");
  if (!tr) return;
  if (a) ev.preventDefault();
  if (a && a.dataset.line) return markLine(page.lineItems, Number(a.dataset.line));
  goEvent(Number(a ? a.dataset.go : tr.dataset.event));
}

const STEP_KEYS = {
  ArrowRight: () => step(1), ArrowDown: () => step(1), ArrowLeft: () => step(-1), ArrowUp: () => step(-1),
  Home: () => current().events.length && goEvent(0), End: () => moveTo(limit(), -1), " ": play,
};

/** @param {KeyboardEvent & {target: any}} ev */
function onKey(ev) {
  if (ev.ctrlKey || ev.metaKey || ev.altKey) return;
  const tag = ev.target === page.scroll ? "FIGURE" : ev.target.tagName, act = page.keys[ev.key.length === 1 ? ev.key.toLowerCase() : ev.key];
  if (!act || tag === "SELECT" || ((ev.key === " " || ev.key === "Enter") && tag !== "FIGURE")) return;
  if (tag === "INPUT" && ev.key.length > 1 && ev.key !== "ArrowLeft" && ev.key !== "ArrowRight") return;
  ev.preventDefault();
  act();
}
