/* SPDX-License-Identifier: MIT
 *
 * viewer_projector.js - the view for a class: the question, the picture as large as the screen allows, and one key.
 */

const LARGEST = 2.5, SMALLEST = 0.8;

function setProjector(on) {
  Object.assign(look, { projector: on, clocks: false, other: -1, zoom: 0 });
  if (on && current().asks.length) askAt(Math.max(0, look.ask));
  else rebuild();
  scrollTo(0, 0);
  page.figure.focus({ preventScroll: true });
}

/* How much to enlarge the picture so that it fills the screen below the question. */
function enlargement(width) {
  if (!look.projector || paper) return 1;
  const height = layAcross(pictureOf(current(), look.open), AXIS + FLAG_ROW * flagsOf(seenOf(current())).length, false);
  const room = innerHeight - page.figure.getBoundingClientRect().top - scrollY - page.scrub.offsetHeight - 4;
  return Math.max(SMALLEST, Math.min(LARGEST, width / (WIDE_FROM + 1), room / height));
}

/* Shows the answer, or else the next question. */
function advanceQuestion() {
  const asks = current().asks;
  if (look.hide && look.answered < 0) answer(SHOWN);
  else if (asks.length) askAt((look.ask + 1) % asks.length);
}

/* A lecturer should not have to find the focus first, so these keys work on the whole page. */
function onProjectorKey(ev) {
  if (!look.projector || ev.defaultPrevented) return;
  if (ev.key === "Escape") setProjector(false);
  else if (ev.key !== "Enter") onKey(ev);
  else if (!ev.target.closest("button, a")) advanceQuestion();
}
