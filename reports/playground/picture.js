/* SPDX-License-Identifier: MIT
 *
 * picture.js - puts the viewer's figure into the playground, and draws it again for each result.
 */

/** @typedef {any} DrawnRun  one case, as the viewer's caseOf() gives it */
/** @typedef {any} DrawnPanel  the picture of one case, as the viewer's drawPanel() gives it */

const picture = {
  /** The text that the picture shows. */
  text: "",
  /** @type {Amount[]} */
  params: [],
  /** @type {HTMLDetailsElement} */
  events: null,

  /** @returns {void} */
  build() {
    const root = byId("picture");
    buildFigure(root, { ...STEP_KEYS, Enter: faultMenu.openAtPlayhead, Escape: picture.showWhole });
    page.figure.setAttribute("aria-label", "The timeline. Arrow keys step through the events. Enter adds a fault there.");
    /* The picture shares the screen with the text and the controls, so it is tighter than in a report. */
    Object.assign(page, { wideFrom: 500, downFactor: 0.75 });
    Object.assign(page, { onClick: faultMenu.openAtClick, onDrawn: faultEnds.draw, onMoment: picture.onMoment });
    page.wholeButton = button(page.scrub, {}, "Whole run", picture.showWhole);
    const tools = made(null, "div", { class: "picture-tools" });
    page.figure.prepend(tools);
    button(tools, { id: "add-fault", "aria-haspopup": "dialog" }, "Add a fault\u2026", faultMenu.openAtPlayhead);
    made(tools, "span", { class: "soft" }, "or choose a moment on a line");
    button(tools, { id: "show-overview" }, "Overview", overview.toggle);
    button(tools, { id: "save-image", title: "Save the timeline as an image for a slide" }, "Save image", slideImage.save);
    picture.events = made(root, "details", { id: "events" });
    made(picture.events, "summary", {}, "Every event, as a table");
    page.table = made(picture.events, "div", {});
    page.table.addEventListener("click", picture.clickEvent);
    picture.events.addEventListener("toggle", picture.listEvents);
    picture.watchWidth();
  },

  /** @returns {void} */
  watchWidth() {
    let width = page.figure.clientWidth;
    new ResizeObserver(() => {
      if (paper || width === page.figure.clientWidth) return;
      width = page.figure.clientWidth;
      requestAnimationFrame(picture.draw);
    }).observe(page.figure);
    addEventListener("beforeprint", () => picture.drawForPaper(PAPER - 24));
    addEventListener("afterprint", () => picture.drawForPaper(0));
  },

  /** @param {number} width  0 for the screen */
  drawForPaper(width) {
    paper = width;
    picture.draw();
  },

  /** @returns {void} */
  draw() {
    /* Beside the table of faults the picture is narrow. It is squeezed more there, so that it still shows the whole run. */
    page.fitFrom = page.figure.clientWidth >= page.wideFrom && page.figure.clientWidth < 750 ? 0.22 : 0.36;
    if (page.figure.clientWidth && !faultEnds.dragging) redraw();
  },

  /** Shows the latest result. During a drag the axis must stand still, so the picture waits. @returns {void} */
  update() {
    if (app.old || app.playing || faultEnds.dragging) return;
    if (!page.figure) picture.build();
    stop();
    setData(app.result.page);
    picture.text = app.text;
    picture.params = rewrite.params(app.text, app.result.params);
    look.case = Math.max(0, caseNamed(app.caseName));
    Object.assign(look, { whole: true, chosen: -1, middle: -1, t: current().end, hide: false, ask: -1 });
    if (lesson.isAsking()) Object.assign(look, { whole: false, hide: true, ask: 0, t: current().asks[0].at });
    page.saidOf = "";
    controls.update();
    picture.listEvents();
    picture.draw();
    if (!page.figure.clientWidth) return;
    scrollToInterest();
    showFailingLane();
  },

  /** Lines of an old picture may have moved, so it cannot be used to edit. @returns {boolean} */
  canEdit() {
    if (app.old) app.say("This picture is old. Fix the error in the text first, or undo.");
    return !look.hide && picture.text === app.text;
  },

  /** @returns {void} */
  showWhole() {
    if (look.hide) return;
    stop();
    Object.assign(look, { whole: true, chosen: -1, t: current().end });
    follow();
    page.figure.focus({ preventScroll: true });
  },

  /** The verdicts above sum up the whole run, so the figure does not say it again. @param {DrawnRun} run */
  onMoment(run) {
    page.wholeButton.disabled = look.whole || look.hide;
    if (look.whole) page.say.textContent = run.window ? omittedText(run) : "";
  },

  /** @returns {void} */
  listEvents() {
    page.rows = picture.events.open ? fillTable(page.table, seenOf(current())) : [];
    for (const link of page.table.querySelectorAll("[data-line]")) link.replaceWith(link.textContent);
  },

  /** @param {MouseEvent} event */
  clickEvent(event) {
    clickTable(event);
    page.figure.focus();
  },
};

app.onResult(picture.update);
