/* SPDX-License-Identifier: MIT
 *
 * overview.js - the run at a glance: the picture that reports and lessons show too. The simulator draws it.
 *
 * It takes turns with the interactive timeline. A text from the library opens on it, unless it is the first scenario,
 * which invites the user to add a fault.
 */

const OVERVIEW_DELAY_MS = 150; /* fast typing and dragging draw nothing */
const WIDE_OVERVIEW_PX = 960, MEDIUM_OVERVIEW_PX = 580;

const overview = {
  timer: 0,
  /** @type {TextOrigin | null} The text for which the view was chosen. */
  origin: null,
  /** @type {"wide" | "medium" | "narrow"} */
  size: "narrow",

  /** @returns {Promise<void>} */
  async draw() {
    const { result, text, caseName } = app, figure = byId("overview-picture");
    if (!result || app.old || app.playing || byId("overview").hidden) return;
    const svg = await engine.overview(text, caseName, overview.size).catch(() => "");
    if (result !== app.result) return;
    figure.innerHTML = svg || "This run could not be drawn.";
    figure.setAttribute("aria-busy", "false");
  },

  /** @param {boolean} shown  false shows the interactive timeline */
  show(shown) {
    byId("overview").hidden = !shown;
    byId("picture").classList.toggle("behind-overview", shown);
    overview.update();
  },

  /** The button that was pressed goes with its view, so the other one takes the focus. @returns {void} */
  toggle() {
    const shown = Boolean(byId("overview").hidden);
    overview.show(shown);
    if (!shown) picture.update();
    byId(shown ? "show-steps" : "show-overview").focus();
  },

  /** @returns {void} */
  onResult() {
    if (overview.origin === app.origin) return overview.update();
    overview.origin = lesson.isAsking() ? null : app.origin;
    byId("overview-picture").replaceChildren();
    overview.show(Boolean(app.origin.library) && !app.origin.first && !app.old && !lesson.isAsking());
  },

  /** @returns {void} */
  update() {
    byId("overview-picture").setAttribute("aria-busy", "true");
    clearTimeout(overview.timer);
    overview.timer = setTimeout(overview.draw, OVERVIEW_DELAY_MS);
  },

  /** @returns {void} */
  start() {
    byId("show-steps").onclick = overview.toggle;
    new ResizeObserver(([{ contentRect: { width } }]) => {
      const before = overview.size;
      overview.size = width < MEDIUM_OVERVIEW_PX ? "narrow" : width < WIDE_OVERVIEW_PX ? "medium" : "wide";
      if (overview.size !== before) overview.update();
    }).observe(byId("results"));
  },
};

/* This comes before the listener of picture.js, which can draw only what is in view. */
app.onResult(overview.onResult);
