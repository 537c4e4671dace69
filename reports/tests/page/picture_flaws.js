/* SPDX-License-Identifier: MIT
 *
 * picture_flaws.js - for the browser tests: what is wrong with the overview pictures that a page shows.
 */

/** The box of a text is higher than its letters. @param {SVGGraphicsElement} e */
function letterBox(e) {
  const b = e.getBBox(), air = b.height / 6;
  return { left: b.x, right: b.x + b.width, top: b.y + air, bottom: b.y + b.height - air };
}

/** The tail and the head of an arrow. @param {Element} path */
function arrowEnds(path) {
  return (/^M(\S+) (\S+)L(\S+) ([-\d]+)/.exec(path.getAttribute("d") ?? "") ?? []).slice(1).map(Number);
}

/** Only a label with a halo may lie across an arrow, and the boxes of a log cover it. @param {SVGSVGElement} svg */
function* touchingLabels(svg) {
  const texts = [...svg.querySelectorAll("text")], boxes = texts.map(letterBox);
  const arrows = [...svg.querySelectorAll("path.message")].map(arrowEnds);
  for (const [i, a] of boxes.entries()) {
    for (const [k, b] of boxes.slice(0, i).entries())
      if (a.left <= b.right && b.left <= a.right && a.top <= b.bottom && b.top <= a.bottom)
        yield `"${texts[i].textContent}" touches "${texts[k].textContent}"`;
    const isOn = (/** @type {number[]} */ [x0, y0, x1, y1]) => [...Array(65).keys()].some(n => {
      const x = x0 + (x1 - x0) * n / 64, y = y0 + (y1 - y0) * n / 64;
      return a.left < x && x < a.right && a.top < y && y < a.bottom;
    });
    if (!texts[i].matches(".halo") && !svg.querySelector(".entry") && arrows.some(isOn))
      yield `an arrow crosses "${texts[i].textContent}"`;
  }
}

/** @param {SVGSVGElement} svg */
function* arrowsOfCrashedNodes(svg) {
  for (const bar of /** @type {NodeListOf<SVGRectElement>} */ (svg.querySelectorAll("rect.down"))) {
    const b = bar.getBBox();
    for (const [x, y] of [...svg.querySelectorAll("path.message")].map(arrowEnds))
      if (b.x <= x && x <= b.x + b.width && b.y - 4 <= y && y <= b.y + b.height + 4)
        yield `an arrow leaves a crashed node at ${x}, ${y}`;
  }
}

/** @param {SVGSVGElement} svg */
function* longTimes(svg) {
  for (const e of svg.querySelectorAll("text"))
    if (/\d\.(\d\d+|0)s\b|\d{4}(ms|us|ns)\b/.test((e.textContent ?? "").replace(/"[^"]*"|`[^`]*`/g, "")))
      yield `"${e.textContent}" has a time with more digits than it needs`;
}

function pictureFlaws() {
  const shown = /** @type {SVGSVGElement[]} */ ([...document.querySelectorAll("svg.timeline")]);
  return shown.filter(svg => svg.getBoundingClientRect().width > 0)
    .flatMap(svg => [...touchingLabels(svg), ...arrowsOfCrashedNodes(svg), ...longTimes(svg)]);
}
