/* SPDX-License-Identifier: MIT
 *
 * search.js - "Find a break": searches the chosen case, adds the faults that it finds to the text, and explains them.
 */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {string} name @param {object} [properties]
 * @returns {HTMLElementTagNameMap[Tag]}
 */
function addSearchPart(tag, name, properties) {
  return byId("search").appendChild(Object.assign(document.createElement(tag), { id: `search-${name}` }, properties));
}

const finder = {
  button: addSearchPart("button", "button", { type: "button", textContent: "Find a break" }),
  bar: addSearchPart("progress", "bar", { hidden: true }),
  count: addSearchPart("span", "count"),
  status: addSearchPart("p", "status"),
  faults: addSearchPart("pre", "faults"),
  story: addSearchPart("p", "story"),
  /** @type {ReturnType<typeof engine.search> | null} */
  running: null,
  /** @type {{text: string, caseName: string} | null} What the search and its messages are about. */
  subject: null,
};

/** @param {string} status @param {string[]} [faults] @param {string} [story] */
function tellSearch(status, faults = [], story = "") {
  finder.status.textContent = status;
  finder.faults.textContent = faults.join("\n");
  finder.story.textContent = story;
}

/** @param {ReturnType<typeof engine.search> | null} running */
function setSearching(running) {
  finder.running = running;
  finder.button.textContent = running ? "Stop the search" : "Find a break";
  finder.bar.hidden = !running;
  finder.bar.removeAttribute("value");
  finder.count.textContent = "";
}

/** @param {number} n @returns {string} */
function countRuns(n) {
  return `${n.toLocaleString("en")} ${n === 1 ? "run" : "runs"}`;
}

/** @param {number} tried @param {number} most */
function showSearchProgress(tried, most) {
  finder.bar.value = tried / most;
  finder.count.textContent = countRuns(tried);
}

/** @param {string} rule @returns {string} */
function searchedRule(rule) {
  return rule === "always" ? "an `always` line" : `the rule ${rule}`;
}

/** @param {OpenQuestion} question @returns {string} */
function questionText({ text, forbid, accept }) {
  const answers = [forbid, accept].filter(answer => answer.line).map(answer => `${answer.text} \`${answer.line}\`.`);
  return `Question: ${text} ${answers.join(" ")}`;
}

/** @param {Searched} result  without a finding @param {string} caseName @returns {string} */
function whyNoBreak({ calm, end, schedules, without_end, questions }, caseName) {
  if (calm) return `Case ${caseName} already violates ${searchedRule(calm)}. Remove its faults, or choose a case that holds.`;
  const opening = { "interrupted": "Stopped. ", "out of time": "The search ran out of time. " }[end] ?? "";
  const unfinished = without_end ? ` ${countRuns(without_end)} stopped at an error or a limit.` : "";
  if (questions?.length)
    return `${opening}Case ${caseName} is undecided after ${countRuns(schedules)}.${unfinished} ${questions.map(questionText).join(" ")}`;
  return `${opening}Nothing found in case ${caseName} after ${countRuns(schedules)}.${unfinished} ` +
    "This is a sample, and no proof.";
}

/**
 * The faults go to all cases if they can, so that the user sees which cases survive them.
 * @param {string} text @param {string} caseName @param {Finding} finding
 * @returns {Promise<string | null>} null if the added lines alone do not show the break
 */
async function textWithFinding(text, caseName, { faults, invariant }) {
  for (const prefix of ["", `[${caseName}] `]) {
    const longer = `${text.trimEnd()}\n\n${faults.map(line => prefix + line + "\n").join("")}`;
    const run = (await engine.play(longer)).page?.cases.find(each => each.run.case === caseName).run;
    if (!run || run.verdict === "error") continue;
    if (invariant === "always" ? run.failed_expectations.length : run.violations.some(each => each.invariant === invariant))
      return longer;
  }
  return null;
}

/** @param {{text: string, caseName: string}} subject @param {Searched} result @returns {Promise<void>} */
async function showFinding(subject, { finding, schedules }) {
  const longer = await textWithFinding(subject.text, subject.caseName, finding), text = longer ?? finding.scenario;
  const invited = longer && !byId("invitation").hidden; /* then the invitation tells the story */
  const story = invited ? "" : await engine.explain(text, subject.caseName, false).then(told => told.story, error => error.message);
  if (finder.subject !== subject) return;
  subject.text = text;
  app.edit(text, "find a break");
  const change = longer ? "This was added to the text:" : "The text now has only this case, with the lines below. Undo brings yours back.";
  const found = `Found after ${countRuns(schedules)}`;
  if (invited) {
    tellSearch("");
    app.say(`${found}. Added \u201c${finding.faults.join("\u201d and \u201c")}\u201d.`);
  } else {
    tellSearch(`${found}: case ${subject.caseName} violates ${searchedRule(finding.invariant)}. ${change}`, finding.faults, story);
  }
}

/** @returns {Promise<void>} */
async function findBreak() {
  if (app.old || !app.result) return tellSearch("The text does not run yet, so there is nothing to search.");
  const subject = finder.subject = { text: app.text, caseName: app.caseName };
  setSearching(engine.search(subject.text, subject.caseName, showSearchProgress));
  tellSearch(`Trying faults on case ${subject.caseName}.`);
  try {
    const result = await finder.running.done;
    if (finder.subject !== subject) return;
    if (result.finding) await showFinding(subject, result);
    else tellSearch(whyNoBreak(result, subject.caseName));
  } catch (error) {
    if (finder.subject === subject) tellSearch(error.message);
  } finally {
    setSearching(null);
  }
}

/** A finding must never overwrite what the user typed meanwhile. @returns {void} */
function dropOldSearch() {
  if (finder.subject?.text === app.text) return;
  finder.subject = null;
  finder.running?.stop();
  tellSearch(finder.running ? "The text changed, so the search stopped." : "");
}

finder.status.setAttribute("role", "status");
finder.bar.setAttribute("aria-label", "Progress of the search");
finder.button.addEventListener("click", () => (finder.running ? finder.running.stop() : findBreak()));
app.onText(dropOldSearch);
