/* SPDX-License-Identifier: MIT
 *
 * lesson.js - a lesson in the playground: first its questions, then the answers and the exercise.
 *
 * Until the reader asks for the answers, the picture ends at the first question, and all that tells the end is hidden.
 * What names the fix stays hidden after that, until the reader opens the solution.
 */

/** @typedef {{question: string, choices: string[], answer: string}} Question */

/** @param {string} markdown @returns {string} */
function lessonTitle(markdown) {
  return markdown.split("\n")[0].replace(/^# /, "");
}

/** As in the files for students, the other lines keep their numbers. @param {string} text @returns {string} */
function withoutSolution(text) {
  return text.replace(/^ *(lesson|decided-by) .*/gm, "");
}

const lesson = {
  /** @type {TextOrigin | null} The text that the panel was built for. */
  origin: null,

  /** @returns {boolean} */
  isAsking() {
    return Boolean(app.origin.lesson) && !app.origin.answered && !app.origin.draft && !app.old;
  },

  /** For the link on a lesson's page, whose reader has answered the questions there. @param {string} name  of its file */
  openExercise(name) {
    const file = libraryDialog.files.find(each => each.markdown && each.name === name);
    if (!file) return app.say("This playground does not have that lesson. Open its file under \u201cStart from\u201d.");
    const answered = { questions: [], guesses: [] };
    app.open({ text: withoutSolution(file.text), lesson: file.markdown, library: true, answered }, "yours");
  },

  /** @param {HTMLElement} parent @param {string} heading  of a section of the lesson; "" is its opening */
  addSection(parent, heading) {
    const section = app.origin.lesson.split(/^## /m).find(each => each.startsWith(heading)) || "";
    for (const paragraph of section.trim().split("\n\n").slice(1)) {
      const element = made(parent, "p");
      for (const [piece, mark, inner] of paragraph.matchAll(/(`|\*\*?)(.+?)\1|.[^`*]*/gs)) {
        if (mark) made(element, { "`": "code", "*": "em", "**": "b" }[mark], {}, inner.replace(/`/g, ""));
        else element.append(piece);
      }
    }
  },

  /** @returns {HTMLElement} the panel, with only its title */
  newPanel() {
    byId("lesson").replaceChildren(made(null, "h2", { tabindex: -1 }, lessonTitle(app.origin.lesson)));
    return byId("lesson");
  },

  /** @param {Question[]} questions */
  ask(questions) {
    const panel = lesson.newPanel(), guesses = [];
    lesson.addSection(panel, "");
    lesson.addSection(panel, "Predict");
    questions.forEach(({ question, choices }, i) => {
      const group = made(panel, "fieldset");
      made(group, "legend", {}, question);
      for (const choice of choices) {
        const label = made(group, "label");
        made(label, "input", { type: "radio", name: "question-" + i }).onchange = () => (guesses[i] = choice);
        label.append(" " + choice);
      }
    });
    button(panel, { id: "show-answers" }, "Show the answers", () => {
      app.origin.answered = { questions, guesses };
      lesson.answer();
      app.publish(app.result);
      panel.querySelector("h2").focus();
    });
    const lines = app.text.split("\n").filter(line => !TELLS.test(line)).map(withoutComment);
    byId("lesson-text").textContent = lines.join("\n").replace(/\n{3,}/g, "\n\n").trim();
  },

  /** @returns {void} */
  answer() {
    const panel = lesson.newPanel(), { questions, guesses } = app.origin.answered || { questions: [], guesses: [] };
    questions.forEach(({ question, answer }, i) => {
      const line = made(panel, "p", {}, question + " ");
      made(line, "b", {}, `Answer: ${answer}.`);
      if (guesses[i]) line.append(guesses[i] === answer ? " You were right." : ` You said: ${guesses[i]}.`);
    });
    for (const [heading, summary] of [["Run", "What to look at"], ["Change one line", "Your turn: fix the case \u201cyours\u201d"],
      ["Why", "Show the solution"]]) {
      const details = made(panel, "details");
      made(details, "summary", {}, summary);
      lesson.addSection(details, heading);
    }
    panel.lastElementChild.addEventListener("toggle", () => {
      app.origin.revealed = true;
      lesson.hideOutcome();
    });
  },

  /** @returns {void} */
  hideOutcome() {
    document.body.classList.toggle("questions-first", lesson.isAsking());
    document.body.classList.toggle("unsolved", Boolean(app.origin.lesson) && !app.origin.revealed);
    document.body.classList.toggle("predicting", lesson.isAsking());
  },

  /** @returns {void} */
  show() {
    lesson.hideOutcome();
    byId("lesson").hidden = !app.origin.lesson;
    if (!app.origin.lesson) return;
    if (lesson.isAsking()) lesson.ask(app.result.page.cases[0].run.asks);
    else if (lesson.origin !== app.origin) lesson.answer();
    lesson.origin = app.origin;
  },

  /** @returns {void} */
  start() {
    app.onText(lesson.hideOutcome);
    app.onResult(lesson.show);
  },
};
