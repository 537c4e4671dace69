/* SPDX-License-Identifier: MIT
 *
 * verdicts.js - the result in words: a card for each case, the reason for a break, and the first screen's invitation.
 */

const FULL_CARDS_MAX = 2; /* with more cases, only the chosen one has a sentence, so that the picture stays in view */
const VERDICT_WORDS = { holds: "\u2713 holds", violates: "\u2717 violates", error: "! stops with an error" };

/** A live region speaks at every change, so equal text is left alone. @param {string} id @param {string} text */
function showWords(id, text) {
  if (byId(id).textContent !== text) byId(id).textContent = text;
  byId(id).hidden = !text;
}

const verdicts = {
  reason: /** @type {HTMLDetailsElement} */ (byId("reason")),
  explaining: false,

  /** @returns {PlayedCase} */
  chosen() {
    return app.result.cases.find(each => each.name === app.caseName);
  },

  /** @param {PlayedCase} played @returns {string} without its verdict, and without advice for the command line */
  sentence(played) {
    return played.sentence.replace(/; `fencepost .*/, "").replace(/^(holds,|[\w-]+:) /, "");
  },

  /** @param {PlayedCase[]} cases */
  showCards(cases) {
    const group = byId("verdicts"), hadFocus = group.contains(document.activeElement), many = cases.length > FULL_CARDS_MAX;
    group.replaceChildren();
    group.classList.toggle("many", many);
    for (const played of cases) {
      const chosen = played.name === app.caseName;
      const card = button(group, { class: played.verdict === "holds" ? "case-holds" : "case-fails", "aria-pressed": chosen }, "",
        () => app.old || app.chooseCase(played.name));
      made(made(card, "b", {}, played.name + " "), "span", {}, `${VERDICT_WORDS[played.verdict]} ${many ? "" : played.rule}`);
      if (!many && played.sentence !== played.verdict) made(card, "span", {}, verdicts.sentence(played));
      if (chosen && hadFocus) card.focus({ preventScroll: true });
    }
    byId("spoken").classList.toggle("unseen", !many);
  },

  /** @param {any} drawing  one of page.cases @returns {string} how the run differs from what the text predicts */
  surprise({ run, expects }) {
    if (run.as_expected || run.verdict === "error") return "";
    const [miss] = run.failed_expectations;
    return "Not as expected: " + (miss ? `line ${miss.line} says \u201c${miss.text.trim()}\u201d, but the run found ${miss.found}.`
      : `the case line says \u201c${expects}\u201d.`);
  },

  /** @param {Played} result @returns {Problem[]} a note at each case line that predicts another verdict */
  failedPredictions(result) {
    const lines = app.text.split("\n");
    return result.cases.flatMap(({ name, line, verdict, rule }, i) => {
      const { run } = result.page.cases[i], code = rewrite.code(lines[line - 1] || "");
      if (!code.startsWith("case ") || run.as_expected || verdict === "error") return [];
      /* A case that names no result predicts `holds`. The note is then at its name. */
      const written = / ((holds|violates)(?: .*)?)$/.exec(code), [, said, word] = written || ["", "holds", "holds"];
      if (word === verdict && run.failed_expectations.length && said.includes(rule)) return [];
      const message = `the prediction \u201c${said}\u201d failed: case ${name} ${verdict} ${rule}`.trim();
      const place = written ? { column: written.index + 2, length: said.length } : { column: code.indexOf(name, 4) + 1, length: name.length };
      return [{ line, ...place, severity: "note", message, hint: "" }];
    });
  },

  /** @returns {void} */
  showWaiting() {
    if (app.old) showWords("old", "Running the new text\u2026");
    if (!app.result) showWords("no-result", "Running\u2026");
  },

  /** @param {Problem[]} problems */
  showError(problems) {
    const { line, message, hint } = problems.find(each => each.severity === "error");
    const what = line ? `Line ${line} has an error.` : [message, hint].filter(Boolean).join("; ").replace(/\.?$/, ".");
    showWords("old", what + (app.result ? " The result below is old." : ""));
    if (!app.result) showWords("no-result", "There is no picture yet. " +
      (line ? `Fix the error in line ${line}, or choose another text under \u201cStart from\u201d.` : what));
  },

  /** @param {Played} result */
  show(result) {
    document.body.classList.toggle("outdated", app.old);
    if (app.old) return verdicts.showError(result.problems);
    const played = verdicts.chosen(), drawing = result.page.cases[result.cases.indexOf(played)];
    verdicts.showCards(result.cases);
    verdicts.reason.hidden = played.verdict !== "violates";
    showWords("old", "");
    showWords("no-result", "");
    showWords("spoken", `Case ${played.name} ${VERDICT_WORDS[played.verdict].slice(2)}${played.rule && " " + played.rule}` +
      `${played.verdict === "holds" ? "," : ":"} ${verdicts.sentence(played)}`);
    const notes = app.origin.first ? [] : [verdicts.surprise(drawing), ...(drawing.run.notes || []).map(note => "Note: " + note)];
    showWords("notes", notes.join("\n").trim());
    showWords("digest", drawing.run.digest ? `The digest of this run is ${drawing.run.digest}. It is the same on every machine.` : "");
    showWords("invitation", app.origin.first ? verdicts.invitation() : "");
    verdicts.explain();
  },

  /** @returns {string} the next step for a newcomer, as long as the first scenario can be recognised */
  invitation() {
    const [plain, fenced] = app.result.cases;
    if (plain.name !== "plain" || verdicts.chosen().verdict === "error" || !app.text.includes("worker-1:")) return "";
    if (verdicts.chosen().verdict === "violates") return "You broke it.";
    if (plain.verdict === "violates" && fenced?.verdict === "holds")
      return "The fix is a fencing token: the lock numbers its holders, and the database refuses an older number. " +
        "\u201cStart from\u201d has real systems and lessons.";
    if (/^(at|before|after) /m.test(app.text))
      return "It still holds. Pause worker-1 before it writes, and let it wake only after worker-2 has written.";
    return "This run holds, so try to break it: click the thick blue line where worker-1 works, and pause it.";
  },

  /** An explanation takes many runs, so only one is made at a time, and only if it is in view. @returns {Promise<void>} */
  async explain() {
    const { result } = app, invited = !byId("invitation").hidden;
    if (verdicts.explaining || app.old || app.playing || verdicts.reason.hidden || !(verdicts.reason.open || invited)) return;
    verdicts.explaining = true;
    showWords("explanation", "Looking for the reason\u2026");
    const withFix = verdicts.reason.open;
    const told = await engine.explain(app.text, app.caseName, withFix).catch(error => ({ story: "", text: error.message }));
    verdicts.explaining = false;
    if (result !== app.result || (verdicts.reason.open && !withFix)) return verdicts.explain();
    showWords("explanation", told.text);
    const cure = result.cases.find(each => each.verdict === "holds");
    if (invited) showWords("invitation", `You broke it. ${told.story}${cure ? ` Choose \u201c${cure.name}\u201d to see the fix.` : ""}`);
  },

  /** @returns {void} */
  start() {
    app.onResult(verdicts.show);
    app.onWait(verdicts.showWaiting);
    verdicts.reason.addEventListener("toggle", verdicts.explain);
  },
};
