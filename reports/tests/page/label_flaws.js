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
  const labels = texts.filter(e => e.closest(".flag") && !/^(violates|\u2717) /.test(e.textContent));
  for (const [k, event] of [failure.event, failure.other].entries()) {
    const sentence = captionOf(current().events[event]);
    if (!labels.some(e => e.textContent.includes(essenceOf(sentence)) && isAt(e, k))) yield `no label for: ${sentence}`;
  }
}

/** @param {SVGSVGElement} svg @param {any[]} failures */
function* overviewFlaws(svg, failures) {
  const texts = [...svg.querySelectorAll("text")], scale = svg.getScreenCTM().a;
  if (svg.getBoundingClientRect().bottom + scrollY > innerHeight) yield "it is not on the first screen";
  for (const e of texts)
    if (parseFloat(getComputedStyle(e).fontSize) * scale < 14) yield `"${e.textContent}" is under 14 px`;
  yield* pictureFlaws();
  if (!failures.length) return;
  if (svg.querySelectorAll("circle.alarm[r='8']").length !== 1) yield "it does not mark exactly one failure";
  if (!svg.querySelector(".sentence.alarm")) yield "no sentence says what went wrong";
  if (!texts.some(e => e.textContent === `violates ${failures[0].invariant}`)) yield "it does not mark the headline";
}

/** A lost message must end nearer to its receiver than to any other lane. @param {any} panel */
function* lostMessageFlaws(panel) {
  for (const { m, to, ends } of panel.messages) {
    const distance = (/** @type {any} */ lane) => Math.abs(panel.geo.xy(0, lane.line)[1] - ends[3]);
    if (panel.pic.lanes.some((/** @type {any} */ lane) => distance(lane) < distance(to)))
      yield `"${m.what}" ends at a bystander`;
  }
}

/** Of all cases, in each view. */
function labelFlaws() {
  const found = /** @type {string[]} */ ([]);
  const press = (/** @type {string} */ key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  press("v");
  if (!look.projector) found.push("the key V does nothing before a timeline has the focus");
  press("Escape");
  for (const [k, run] of data.cases.entries()) {
    const failures = [...new Set([run.said.find(s => s.rank === 0), ...run.said])].filter(s => s && s.role !== "warning");
    const conflict = failures.find(s => s.other >= 0);
    const inspect = (/** @type {string} */ view, svg = panels[0].svg) => {
      const flaws = [...textFlaws(svg)];
      if (look.hide && svg.querySelector(".flag")) flaws.push("it gives the answer away");
      flaws.push(...(svg === panels[0].svg ? lostMessageFlaws(panels[0]) : overviewFlaws(svg, failures)));
      if (conflict && !look.hide && svg === panels[0].svg)
        flaws.push(...conflictFlaws(svg, conflict, [conflict.event, conflict.other].map(i => panels[0].places.get(i))));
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
