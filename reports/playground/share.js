/* SPDX-License-Identifier: MIT
 *
 * share.js - gives the text away as a link, a copy or a file, and takes each of them back.
 */

/** @param {string} text @returns {string} the title in its `scenario` line */
function scenarioTitle(text) {
  return /^scenario +"(.{1,200})"/m.exec(text)?.[1] || "Untitled";
}

const share = {
  dialog: /** @type {HTMLDialogElement} */ (byId("share")),
  box: /** @type {HTMLTextAreaElement} */ (byId("shared")),
  link: "",

  /** @returns {Promise<void>} */
  async show() {
    let advice = "This page is a file on your disk, so a link to it helps nobody else. " +
      "Send the text or the file. Others can paste it or drop it into their playground.";
    share.link = "";
    if (location.protocol.startsWith("http")) {
      try {
        share.link = location.href.split("#")[0] + await packLink(app.text, app.caseName);
        advice = "The link holds the whole text. No server stores it.";
      } catch (error) {
        advice = `There is no link to this scenario. ${error.message}`;
      }
    }
    byId("share-advice").textContent = advice;
    byId("share-status").textContent = "";
    byId("copy-link").hidden = !share.link;
    share.box.value = share.link || app.text;
    share.dialog.showModal();
  },

  /** @param {string} text @returns {Promise<void>} */
  async copy(text) {
    share.box.value = text;
    try {
      await navigator.clipboard.writeText(text);
      byId("share-status").textContent = "Copied.";
    } catch {
      share.box.focus();
      share.box.select();
      byId("share-status").textContent = "The browser does not let this page copy. Copy the selected text yourself.";
    }
  },

  /** @returns {void} */
  save() {
    const words = scenarioTitle(app.text).toLowerCase().match(/[\p{L}\d]+/gu) || ["scenario"];
    const name = words.slice(0, 8).join("-") + ".fence";
    const href = URL.createObjectURL(new Blob([app.text], { type: "application/octet-stream" }));
    made(null, "a", { href, download: name }).click();
    drafts.saved.add(app.text);
    drafts.warn();
    byId("share-status").textContent = `Look for ${name} in your downloads.`;
  },

  /** @param {string} text @param {string} source  such as "the link" @param {string} [caseName] */
  receive(text, source, caseName) {
    libraryDialog.dialog.close();
    /* A shared lesson asks its questions first. */
    const known = libraryDialog.files.find(file => file.markdown && [file.text, withoutSolution(file.text)].includes(text));
    if (known) libraryDialog.openFile(known);
    else app.open({ text: text.replace(/\r\n?/g, "\n") }, caseName);
    app.say(drafts.all().length ? `Opened ${source}. Your own texts are under \u201cStart from\u201d.` : "");
  },

  /** @param {string} fragment @returns {Promise<void>} */
  async openLink(fragment) {
    if (fragment.startsWith("#lesson=")) return lesson.openExercise(fragment.slice("#lesson=".length));
    if (!/^#(v|text|case)=/.test(fragment)) return;
    try {
      const { text, caseName } = await unpackLink(fragment);
      share.receive(text, "the link", caseName);
      history.replaceState(null, "", fragment);
    } catch (error) {
      app.say(`Cannot open the link. ${error.message}`);
    }
  },

  /** @param {File} file @returns {Promise<void>} */
  async openFile(file) {
    try {
      if (file.size > TEXT_BYTES_MAX) throw new Error(TOO_LARGE);
      const text = await file.text();
      if (text.includes("\0")) throw new Error("It is not text in UTF-8.");
      share.receive(text, file.name);
    } catch (error) {
      libraryDialog.dialog.close();
      app.say(`Cannot open ${file.name}. ${error.message}`);
    }
  },

  /** A link or a whole scenario opens as a new text. Anything else is pasted as usual. @param {ClipboardEvent} event */
  paste(event) {
    const text = event.clipboardData.getData("text/plain");
    if (text.length > TEXT_BYTES_MAX) app.say(`Cannot paste the clipboard. ${TOO_LARGE}`);
    else if (/^(https?|file):[^\s#]*#v=\S*$/.test(text.trim())) share.openLink(text.slice(text.indexOf("#")).trim());
    else if (/^fencepost +\d/m.test(text) && /^scenario /m.test(text)) share.receive(text, "the pasted text");
    else return;
    event.preventDefault();
  },

  /** @param {DragEvent} event */
  drag(event) {
    if (!event.dataTransfer.types.includes("Files")) return;
    event.preventDefault();
    if (event.type === "drop") share.openFile(event.dataTransfer.files[0]);
  },

  /** @returns {void} */
  start() {
    const chooser = /** @type {HTMLInputElement} */ (byId("file"));
    byId("open-share").onclick = share.show;
    byId("copy-link").onclick = () => share.copy(share.link);
    byId("copy-text").onclick = () => share.copy(app.text);
    byId("save-file").onclick = share.save;
    byId("open-file").onclick = () => chooser.click();
    chooser.onchange = () => share.openFile(chooser.files[0]).then(() => (chooser.value = ""));
    document.addEventListener("paste", share.paste);
    addEventListener("dragover", share.drag);
    addEventListener("drop", share.drag);
    addEventListener("hashchange", () => share.openLink(location.hash));
    /* After a change, a reload must show the changed text and not the link's. */
    app.onText(() => location.hash && history.replaceState(null, "", location.href.split("#")[0]));
  },
};
