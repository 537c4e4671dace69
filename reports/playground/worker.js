/* SPDX-License-Identifier: MIT
 *
 * worker.js - the script of a worker. It answers each request of thread.js.
 */

/** The other commands expect a new process: for example, they read standard input only once. */
const STATELESS_COMMANDS = ["play", "verdicts", "table", "harm", "faults", "words"];

/** @type {WasiProgram | null} */
let idleProgram = null;

/** @param {MessageEvent<{compiled: WebAssembly.Module, words: string[], text: string}>} event */
function answerRequest({ data: { compiled, words, text } }) {
  try {
    const program = idleProgram ?? new WasiProgram(compiled);
    idleProgram = null;
    const output = program.run(words, text, progress => postMessage({ progress }));
    if (STATELESS_COMMANDS.includes(words[0])) idleProgram = program;
    postMessage({ output, memory: program.bytes().length });
  } catch (error) {
    postMessage({ failure: String(error) });
  }
}

addEventListener("message", answerRequest);
