/* SPDX-License-Identifier: MIT
 *
 * readers_test.js mermaid|edn FILE: reads the file with the npm package for its format. Prints a diagram's
 * participants, or a history's faults in the pairs that Jepsen makes of them. readers_test.sh judges the output.
 */
"use strict";
const fs = require("fs"), vm = require("vm");

const readers = {
  async mermaid(text) {
    /* The package is a script for browsers. Its HTML sanitizer needs a page, but its parser does not. */
    Object.assign(Function.prototype, { addHook() {}, sanitize: html => html });
    vm.runInThisContext(fs.readFileSync(require.resolve("@mermaid-js/tiny/dist/mermaid.tiny.js"), "utf8"));
    await globalThis.mermaid.parse(text);
    const diagram = await globalThis.mermaid.mermaidAPI.getDiagramFromText(text);
    for (const actor of diagram.db.getActors().values()) console.log(`<${actor.description}>`);
  },
  async edn(text) {
    const history = require("edn-data").parseEDNString(`[${text}]`, { mapAs: "object", keywordAs: "string" });
    const faults = history.filter(op => op.process === "nemesis").map(op => `${op.f} ${op.value.on}`);
    for (let i = 0; i < faults.length; i += 2) console.log(`${faults[i]} / ${faults[i + 1]}`);
  },
};

readers[process.argv[2]](fs.readFileSync(process.argv[3], "utf8")).catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
