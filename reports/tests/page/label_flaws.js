/* SPDX-License-Identifier: MIT
 *
 * label_flaws.js - for labels_test.py: what is wrong with the labels of a run's page. It uses the viewer's own names.
 */

const LABEL_WITHIN = 70; /* units of a picture, from the centre of an event */

/** @param {SVGGraphicsElement} e @param {number[]} point */
function gapTo(e, [x, y]) {
  const b = e.getBBox();
  return Math.hypot(Math.max(0, b.x - x, x - b.x - b.width), Math.max(0, b.y - y, y - b.y - b.height));
}

/** The box of a text is higher than its letters. @param {SVGElement} svg */
function* textFlaws(svg) {
  const texts = [...svg.querySelectorAll("text")].filter(e => !e.matches(".unknown, .sign-text"));
  const boxes = texts.map(e => e.getBoundingClientRect());
  for (const [i, a] of boxes.entries()) {
    const words = texts[i].textContent, parts = words.split(", "), air = a.height / 5;
    if (new Set(parts).size < parts.length) yield `"${words}" repeats a part`;
    for (const [k, b] of boxes.slice(0, i).entries())
      if (a.left + 1 < b.right && b.left + 1 < a.right && a.top + air < b.bottom && b.top + air < a.bottom)
        yield `"${words}" overlaps "${texts[k].textContent}"`;
  }
}

/** What a label must repeat of its event's sentence. It may shorten a long number. @param {string} sentence */
function essenceOf(sentence) {
  return (/at the request of (\S+)/.exec(sentence) || /((?:token|term|epoch|decides) [^\s)]{1,4})/.exec(sentence))?.[1] ?? "";
}

/** @param {SVGElement} svg @param {any} failure @param {number[][]} points  of the guilty and the earlier event */
function* conflictFlaws(svg, failure, points) {
  if (!points.every(Boolean)) return yield "an event of the conflict has no mark";
  const texts = [...svg.querySelectorAll("text")];
  const isAt = (/** @type {SVGTextElement} */ e, /** @type {number} */ k) =>
    gapTo(e, points[k]) < Math.min(LABEL_WITHIN, gapTo(e, points[1 - k]));
  if (!texts.some(e => e.textContent.includes(failure.invariant) && isAt(e, 0)))
    yield `${failure.invariant} is not nearest to the guilty event`;
  const labels = texts.filter(e => e.closest(".flag, .callout") && !/^(violates|\u2717) /.test(e.textContent));
  for (const [k, event] of [failure.event, failure.other].entries()) {
    const sentence = captionOf(current().events[event]);
    if (!labels.some(e => e.textContent.includes(essenceOf(sentence)) && isAt(e, k))) yield `no label for: ${sentence}`;
  }
}

/** The overview has one ring for each place that fails, the headline's first.
 * @param {SVGElement} svg @param {any[]} failures @param {any} conflict */
function ringsOf(svg, failures, conflict) {
  const place = (/** @type {any} */ s) => current().events[s.event]?.slice(0, 2).join();
  const guilty = svg.querySelectorAll("circle.alarm")[[...new Set(failures.map(place))].indexOf(place(conflict))];
  return [guilty, svg.querySelector(".ring-other")].map(e => e && ["cx", "cy"].map(key => Number(e.getAttribute(key))));
}

/** Of all cases, in each view. */
function labelFlaws() {
  const found = /** @type {string[]} */ ([]);
  const press = (/** @type {string} */ key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  for (const [k, run] of data.cases.entries()) {
    const failures = [...new Set([run.said.find(s => s.rank === 0), ...run.said])].filter(s => s && s.role !== "warning");
    const conflict = failures.find(s => s.other >= 0);
    const inspect = (/** @type {string} */ view, svg = panels[0].svg) => {
      const flaws = [...textFlaws(svg)];
      if (look.hide && svg.querySelector(".flag")) flaws.push("it gives the answer away");
      if (conflict && !look.hide)
        flaws.push(...conflictFlaws(svg, conflict, svg === panels[0].svg
          ? [conflict.event, conflict.other].map(i => panels[0].places.get(i)) : ringsOf(svg, failures, conflict)));
      found.push(...flaws.map(flaw => `${run.name}, ${view}: ${flaw}`));
    };
    Object.assign(look, { projector: false, ask: -1 });
    setCase(k);
    inspect("overview", [...document.querySelectorAll(".timeline")].find(e => e.getBoundingClientRect().width));
    inspect("timeline");
    if (!failures.length) continue;
    for (setProjector(true); look.hide; press("Enter")) inspect("question");
    inspect("projector");
    press("m");
    inspect("projector with all messages");
    if (panels[0].run.messages.length < run.messages.length) found.push(`${run.name}: M does not show all messages`);
  }
  return found;
}
