/* SPDX-License-Identifier: MIT
 *
 * layout_flaws.js - for browser_test.py: what a reader cannot read on the page as it is laid out now.
 */

/* Text for screen readers lies in a box of one pixel. */
function isShown(element) {
  for (let e = element; e; e = e.parentElement)
    if (getComputedStyle(e).clipPath.startsWith("inset") || getComputedStyle(e).clip !== "auto") return false;
  return element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
}

function* brokenWords() {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = new Range();
  for (let text; (text = texts.nextNode());) {
    if (text.parentElement.closest("svg, script, style") || !isShown(text.parentElement)) continue;
    for (const word of text.textContent.matchAll(/[\p{L}\p{N}]{2,}/gu)) {
      range.setStart(text, word.index);
      range.setEnd(text, word.index + word[0].length);
      const lines = new Set([...range.getClientRects()].filter(box => box.width > 0).map(box => Math.round(box.top)));
      if (lines.size > 1) yield "broken word: " + word[0];
    }
  }
}

/* Whether a part of it lies beyond the side of the window, or of a box that hides or scrolls what does not fit. */
function isCutOff(element) {
  const { left, right } = element.getBoundingClientRect();
  for (let e = element.parentElement; e; e = e.parentElement)
    if (getComputedStyle(e).overflowX !== "visible" && right > e.getBoundingClientRect().right + 1) return true;
  return left < -1 || right > document.documentElement.clientWidth + 1;
}

function* clippedColumns() {
  for (const cell of document.querySelectorAll("th, td, .row > *"))
    if (isShown(cell) && (isCutOff(cell) || cell.scrollWidth > cell.clientWidth + 1))
      yield "clipped column: " + cell.textContent.slice(0, 40);
}

/* The overviews of a run's page have a figure for each case, and show one of them. */
function* hiddenTimelines() {
  const isWhole = svg => isShown(svg) && !isCutOff(svg) && svg.getBoundingClientRect().height > 60;
  for (const figure of document.querySelectorAll("figure"))
    if (isShown(figure.parentElement) && ![...(figure.closest(".overviews") ?? figure).querySelectorAll("svg")].some(isWhole))
      yield "hidden timeline: " + figure.textContent.trim().slice(0, 40);
}

/* The box of a label is higher than its letters, so two boxes may share a tenth of their height. */
function* overlappingLabels() {
  for (const svg of document.querySelectorAll("figure svg")) {
    const labels = [...svg.querySelectorAll("text")].filter(isShown), boxes = labels.map(each => each.getBoundingClientRect());
    for (const [i, a] of boxes.entries())
      for (const [k, b] of boxes.slice(0, i).entries())
        if (Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
            Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.min(a.height, b.height) / 10)
          yield `overlapping labels: ${labels[k].textContent} and ${labels[i].textContent}`;
  }
}

function layoutFlaws() {
  const tooWide = document.documentElement.scrollWidth > innerWidth ? ["the page is too wide"] : [];
  return [...new Set([...tooWide, ...hiddenTimelines(), ...clippedColumns(), ...brokenWords(), ...overlappingLabels()])];
}
