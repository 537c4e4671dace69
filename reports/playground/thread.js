/* SPDX-License-Identifier: MIT
 *
 * thread.js - runs commands in a worker, one after the other, and turns each failure into a message for the user.
 */

/** WebAssembly's memory never shrinks. A worker that has grown beyond this is replaced. */
const THREAD_BYTES_MAX = 64 << 20;

/** @type {Promise<{compiled: WebAssembly.Module, script: string}> | null} */
let loadedProgram = null;

/** @param {string} id  of an element that assemble.sh filled with base 91 @returns {Promise<ArrayBuffer>} */
async function unpackElement(id) {
  if (!globalThis.DecompressionStream) throw new Error("This browser is too old for the playground. Use one from 2023 or later.");
  const element = document.getElementById(id), digits = element.textContent.replace(/\n/g, "").replace(/~/g, "<");
  const bytes = new Uint8Array(Number(element.dataset.bytes));
  for (let i = 0, at = 0, word = 0, bits = 0; i < bytes.length; i++, word >>= 8, bits -= 8) {
    if (bits < 8) {
      word |= (digits.charCodeAt(at) - 35 + 91 * (digits.charCodeAt(at + 1) - 35)) << bits;
      at += 2;
      bits += 13;
    }
    bytes[i] = word;
  }
  return new Response(new Response(bytes).body.pipeThrough(new globalThis.DecompressionStream("gzip"))).arrayBuffer();
}

/** @param {string} cause @returns {Error} */
function threadFailure(cause) {
  if (/out of memory|allocat/i.test(cause))
    return new Error("The browser has too little memory for this run. Close other tabs, or shorten the run with `until`.");
  return new Error(`The simulator failed in this browser (${cause}). Save the text, and try \`fencepost run\` on it.`);
}

/** @returns {Promise<{compiled: WebAssembly.Module, script: string}>} */
async function loadProgram() {
  if (!globalThis.WebAssembly || !globalThis.Worker)
    throw new Error("The simulator needs WebAssembly, which is missing or turned off in this browser. " +
      "You can still edit and save the text.");
  const compiled = await WebAssembly.compile(await unpackElement("packed-program"))
    .catch(error => Promise.reject(threadFailure(String(error))));
  const source = document.getElementById("worker-script").textContent;
  return { compiled, script: URL.createObjectURL(new Blob([source], { type: "text/javascript" })) };
}

class EngineThread {
  /** @param {number} seconds  how long one command may take */
  constructor(seconds) {
    this.seconds = seconds;
    /** @type {Worker | null} */
    this.worker = null;
    /** @type {Promise<unknown>} */
    this.queue = Promise.resolve();
  }

  /**
   * @param {string[]} words  the command line
   * @param {string} text  the scenario
   * @param {{signal?: AbortSignal, onProgress?: (line: string) => void}} [options]
   * @returns {Promise<string>} what the command printed
   */
  run(words, text, options = {}) {
    const answer = this.queue.then(() => this.runNow(words, text, options));
    this.queue = answer.catch(() => {});
    return answer;
  }

  /**
   * @param {string[]} words @param {string} text
   * @param {{signal?: AbortSignal, onProgress?: (line: string) => void}} options
   * @returns {Promise<string>}
   */
  async runNow(words, text, { signal, onProgress }) {
    loadedProgram = loadedProgram ?? loadProgram();
    const { compiled, script } = await loadedProgram;
    if (signal?.aborted) throw new Error("Stopped.");
    let timer, abort, reusable = false;
    try {
      const { output, memory, failure } = await new Promise((resolve, reject) => {
        abort = () => reject(new Error("Stopped."));
        signal?.addEventListener("abort", abort);
        timer = setTimeout(() => reject(new Error(`This took more than ${this.seconds} s, so the page stopped it. ` +
          "Shorten the run with `until`, or save the text and use the command line.")), this.seconds * 1000);
        this.worker = this.worker ?? new Worker(script);
        this.worker.onerror = event => resolve({ failure: event.message ?? "its worker did not start" });
        this.worker.onmessage = ({ data }) => ("progress" in data ? onProgress?.(data.progress) : resolve(data));
        this.worker.postMessage({ compiled, words, text });
      });
      if (failure) throw threadFailure(failure);
      if (output.status === 3) throw threadFailure(output.err); /* the machine failed: see front.h */
      reusable = memory <= THREAD_BYTES_MAX;
      if (!output.out) throw new Error(output.err.replace(/^fencepost: (-: )?/gm, "").replace(/^-:/gm, "line ").trim());
      return output.out;
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
      if (!reusable) {
        this.worker?.terminate();
        this.worker = null;
      }
    }
  }
}
