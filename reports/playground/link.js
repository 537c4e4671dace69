/* SPDX-License-Identifier: MIT
 *
 * link.js - a scenario in the fragment of a link: #v=1&case=NAME&text=DATA
 *
 * DATA is the text in UTF-8, compressed in the zlib format, in base64url. The checksum of zlib detects a link that
 * was cut short. Browsers do not send the fragment to the server.
 */

const LINK_VERSION = 1;
const TEXT_BYTES_MAX = 1 << 20;
const TOO_LARGE = "It holds more than 1 MB of text.";

/** @param {string} text @param {string} caseName @returns {Promise<string>} the fragment, with its # */
async function packLink(text, caseName) {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length > TEXT_BYTES_MAX) throw new Error(TOO_LARGE);
  const packed = await new Response(throughZlib(bytes, "CompressionStream")).arrayBuffer();
  const base64 = btoa(Array.from(new Uint8Array(packed), byte => String.fromCharCode(byte)).join(""));
  const base64url = base64.replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
  return "#" + new URLSearchParams({ v: String(LINK_VERSION), case: caseName, text: base64url });
}

/**
 * Feeds the bytes in small pieces, because a browser unpacks each piece at once, however large the result.
 * @param {Uint8Array} bytes
 * @param {"CompressionStream" | "DecompressionStream"} kind
 * @returns {ReadableStream<Uint8Array>}
 */
function throughZlib(bytes, kind) {
  if (!window[kind]) throw new RangeError("This browser is too old for compressed links.");
  const pieces = new ReadableStream({
    start: stream => {
      for (let at = 0; at < bytes.length; at += 1024) stream.enqueue(bytes.subarray(at, at + 1024));
      stream.close();
    },
  });
  return pieces.pipeThrough(new window[kind]("deflate"));
}

/** Stops at the limit, because a short link can hold a huge text. @param {string} base64url @returns {Promise<string>} */
async function inflateText(base64url) {
  if (base64url.length > 2 * TEXT_BYTES_MAX) throw new RangeError(TOO_LARGE);
  const bytes = Uint8Array.from(atob(base64url.replace(/-/g, "+").replace(/_/g, "/")), char => char.charCodeAt(0));
  const reader = throughZlib(bytes, "DecompressionStream").getReader();
  const chunks = [];
  let size = 0;
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    size += chunk.value.length;
    if (size > TEXT_BYTES_MAX) throw new RangeError(TOO_LARGE);
    chunks.push(chunk.value);
  }
  return new Blob(chunks).text();
}

/** @param {string} fragment @returns {Promise<{text: string, caseName: string}>} fails with a sentence for the user */
async function unpackLink(fragment) {
  const fields = new URLSearchParams(fragment.slice(1));
  if (Number(fields.get("v")) > LINK_VERSION) throw new Error("It comes from a newer version of Fencepost.");
  try {
    return { text: await inflateText(fields.get("text") || ""), caseName: fields.get("case") || "" };
  } catch (error) {
    throw error instanceof RangeError ? error : new Error("It is damaged or was cut short. Ask for the text or the file.");
  }
}
