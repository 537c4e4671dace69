/* SPDX-License-Identifier: MIT
 *
 * library.js - the dialog "Start from": the user's own texts, the starters, the lessons, and the library by system.
 */

/** @typedef {{shelf: string, title: string, note: string, text: string, open: () => void, draft?: string}} ShelfEntry */

const OWN_SHELF = "Your texts, kept in this browser";
const FOLDER_SHELVES = { playground: "Starters", start: "Starters", lessons: "Lessons", seeds: "Classic failures" };
/** A file goes to the first system that its name or its source mentions. */
const SYSTEM_SHELVES = {
  "Sidekiq, Celery, Bull and other job queues": /sidekiq|celery|bull|airflow|hangfire|quartz/i,
  "Redis": /redis|nexspence/i,
  "etcd": /etcd/i,
  "Kubernetes": /kube|k8s|openshift/i,
  "Postgres and other SQL": /sql|shedlock|db-scheduler|good_job|graphile|oban|riverqueue|solid_queue|odoo|linkid|lion-reader|sidequest/i,
  "AWS: SQS, DynamoDB, Kinesis": /aws|sqs|dynamodb/i,
  "ZooKeeper, Chubby, Hazelcast": /zookeeper|bookkeeper|chubby|hazelcast/i,
  "Consul, Vault, Nomad": /hashicorp/i,
  "Other systems": /./,
};

const libraryDialog = {
  dialog: /** @type {HTMLDialogElement} */ (byId("library")),
  filter: /** @type {HTMLInputElement} */ (byId("library-filter")),
  /** @type {LibraryFile[]} */
  files: [],

  /** @param {LibraryFile} file */
  openFile({ text, markdown, folder }) {
    const shown = markdown ? withoutSolution(text) : folder === "start" ? withNarrowComments(text) : text;
    app.open({ text: shown, lesson: markdown, library: true, first: folder === "playground" });
  },

  /** A lesson's own title and name would tell its end. @param {LibraryFile} file @returns {ShelfEntry} */
  fileEntry(file) {
    const { folder, name, title, text, markdown } = file, about = `${name} ${/^ *source .*/m.exec(text)}`;
    return {
      shelf: FOLDER_SHELVES[folder] || Object.keys(SYSTEM_SHELVES).find(system => SYSTEM_SHELVES[system].test(about)),
      title: markdown ? lessonTitle(markdown) : title,
      note: markdown ? "" : name,
      text,
      open: () => libraryDialog.openFile(file),
    };
  },

  /** @param {Draft} draft @returns {ShelfEntry} */
  draftEntry(draft) {
    const { key, text, time } = draft, note = "changed " + new Date(time).toLocaleString();
    return { shelf: OWN_SHELF, title: scenarioTitle(text), note, text, draft: key, open: () => drafts.open(draft) };
  },

  /** @param {HTMLElement} list @param {ShelfEntry} entry */
  addEntry(list, { title, note, draft, open }) {
    const item = made(list, "li");
    const opener = button(item, {}, title, () => {
      libraryDialog.dialog.close();
      app.say("");
      open();
    });
    made(opener, "small", {}, note);
    if (!draft || draft === app.origin.draft) return;
    button(item, { "aria-label": "Delete " + title }, "Delete", () => {
      if (!confirm(`Delete \u201c${title}\u201d from this browser?`)) return;
      drafts.remove(draft);
      libraryDialog.fill();
      libraryDialog.filter.focus();
    });
  },

  /** @returns {void} */
  fill() {
    const words = libraryDialog.filter.value.toLowerCase().match(/\S+/g) || [];
    const entries = [...drafts.all().map(libraryDialog.draftEntry), ...libraryDialog.files.map(libraryDialog.fileEntry)]
      .filter(({ shelf, title, note, text }) => words.every(word => [shelf, title, note, text].join().toLowerCase().includes(word)));
    byId("library-count").textContent = words.length ? `${entries.length || "Nothing"} found.` : "";
    byId("shelves").replaceChildren();
    for (const shelf of new Set([OWN_SHELF, ...Object.values(FOLDER_SHELVES), ...Object.keys(SYSTEM_SHELVES)])) {
      const here = entries.filter(entry => entry.shelf === shelf);
      if (!here.length) continue;
      const details = made(byId("shelves"), "details");
      details.open = words.length > 0 || shelf === OWN_SHELF || shelf === FOLDER_SHELVES.start;
      made(details, "summary", {}, `${shelf} (${here.length})`);
      const list = made(details, "ul");
      for (const entry of here) libraryDialog.addEntry(list, entry);
    }
  },

  /** @returns {Promise<void>} */
  async start() {
    libraryDialog.filter.oninput = libraryDialog.fill;
    byId("open-library").onclick = () => {
      libraryDialog.fill();
      libraryDialog.dialog.showModal();
    };
    libraryDialog.files = await engine.library();
    if (libraryDialog.dialog.open) libraryDialog.fill();
  },
};
