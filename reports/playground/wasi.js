/* SPDX-License-Identifier: MIT
 *
 * wasi.js - runs the WebAssembly program. It gets the three standard streams and a clock, but no files.
 */

/** @typedef {{status: number, out: string, err: string}} ProgramOutput */

const WASI_BAD_FILE = 8;
const WASI_UNSUPPORTED = 52;
const WASI_TERMINAL = 2;
/** A search shows its progress only on a terminal, so standard error claims to be one. */
const WASI_ENVIRONMENT = ["TERM=vt100\0", "NO_COLOR=1\0"];
const ERASE_LINE = "\r\x1b[K";

class WasiProgram {
  /** @param {WebAssembly.Module} compiled */
  constructor(compiled) {
    /** @type {WebAssembly.ModuleImports} */
    const calls = {};
    for (const { name } of WebAssembly.Module.imports(compiled))
      calls[name] = this[name]?.bind(this) ?? (() => WASI_UNSUPPORTED);
    /** @type {any} */
    this.exports = new WebAssembly.Instance(compiled, { wasi_snapshot_preview1: calls }).exports;
    this.exports._initialize();
  }

  /**
   * @param {string[]} words  the command line, without the program's name
   * @param {string} text  the scenario
   * @param {(line: string) => void} onProgress  gets the line that a terminal would show
   * @returns {ProgramOutput}
   */
  run(words, text, onProgress) {
    const command = new TextEncoder().encode(["fencepost", ...words, ""].join("\0"));
    this.input = new TextEncoder().encode(text);
    this.streams = [1, 2].map(() => ({ text: "", decoder: new TextDecoder() }));
    this.onProgress = onProgress;
    const size = command.length + this.input.length;
    const request = this.exports.malloc(size);
    if (!request) throw new RangeError("out of memory");
    this.bytes().set(command, request);
    this.bytes().set(this.input, request + command.length);
    const status = this.exports.playground_answer(request, size, words.length + 1);
    this.exports.free(request);
    return { status, out: this.streams[0].text, err: this.streams[1].text };
  }

  /** A view becomes invalid when the memory grows, so none is kept. @returns {Uint8Array} */
  bytes() {
    return new Uint8Array(this.exports.memory.buffer);
  }

  /** @param {number} address @param {number} value @returns {number} success */
  store(address, value) {
    new DataView(this.exports.memory.buffer).setUint32(address, value, true);
    return 0;
  }

  /** @param {number} list  the address of an array of iovec @param {number} count @returns {Uint8Array[]} */
  buffers(list, count) {
    const memory = this.exports.memory.buffer, view = new DataView(memory, list);
    return Array.from({ length: count }, (_, i) =>
      new Uint8Array(memory, view.getUint32(8 * i, true), view.getUint32(8 * i + 4, true)));
  }

  /* The methods below are WASI's system calls. Each returns an error number. */

  /** @param {number} fd @param {number} list @param {number} count @param {number} result @returns {number} */
  fd_read(fd, list, count, result) {
    if (fd !== 0) return WASI_BAD_FILE;
    const before = this.input.length;
    for (const buffer of this.buffers(list, count)) {
      buffer.set(this.input.subarray(0, buffer.length));
      this.input = this.input.subarray(buffer.length);
    }
    return this.store(result, before - this.input.length);
  }

  /** @param {number} fd @param {number} list @param {number} count @param {number} result @returns {number} */
  fd_write(fd, list, count, result) {
    const stream = this.streams[fd - 1];
    if (!stream) return WASI_BAD_FILE;
    let written = 0;
    for (const buffer of this.buffers(list, count)) {
      stream.text += stream.decoder.decode(buffer, { stream: true });
      written += buffer.length;
    }
    const erased = fd === 2 ? stream.text.lastIndexOf(ERASE_LINE) : -1;
    if (erased >= 0) {
      stream.text = stream.text.slice(erased + ERASE_LINE.length);
      this.onProgress(stream.text);
    }
    return this.store(result, written);
  }

  /** @param {number} fd @param {number} result  the address of 24 bytes @returns {number} */
  fd_fdstat_get(fd, result) {
    this.bytes().fill(0, result, result + 24);
    return this.store(result, fd === 2 ? WASI_TERMINAL : 0);
  }

  /** No folder is open. @returns {number} */
  fd_prestat_get() {
    return WASI_BAD_FILE;
  }

  /** @param {number} count @param {number} size @returns {number} */
  environ_sizes_get(count, size) {
    this.store(count, WASI_ENVIRONMENT.length);
    return this.store(size, WASI_ENVIRONMENT.join("").length);
  }

  /** @param {number} pointers @param {number} strings @returns {number} */
  environ_get(pointers, strings) {
    for (const [i, entry] of WASI_ENVIRONMENT.entries()) {
      this.store(pointers + 4 * i, strings);
      this.bytes().set(new TextEncoder().encode(entry), strings);
      strings += entry.length;
    }
    return 0;
  }

  /** @param {number} _clock @param {bigint} _precision @param {number} result @returns {number} */
  clock_time_get(_clock, _precision, result) {
    new DataView(this.exports.memory.buffer).setBigUint64(result, BigInt(Math.round(performance.now() * 1e6)), true);
    return 0;
  }
}
