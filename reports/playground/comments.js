/* SPDX-License-Identifier: MIT
 *
 * comments.js - fits a starter's comments, which are written for a terminal, into the narrow editor.
 */

const COMMENT_COLUMNS = 48; /* what the editor holds in a window of 1280 pixels */

/** An indented comment is an item of a list. @param {string} indent @param {string} comment @returns {string[]} */
function wrappedComment(indent, comment) {
  const isItem = comment.startsWith("#  "), lines = [indent + (isItem ? "# -" : "#")];
  for (const word of comment.slice(1).trim().replace(/ {2,}/, isItem ? ": " : " ").split(/ +/)) {
    if (lines[lines.length - 1].length + 1 + word.length > COMMENT_COLUMNS) lines.push(indent + (isItem ? "#  " : "#"));
    lines[lines.length - 1] += " " + word;
  }
  return lines;
}

/** A comment that does not fit behind its line goes above it. @param {string} text @returns {string} */
function withNarrowComments(text) {
  return text.split("\n").flatMap(line => {
    const code = line.slice(0, rewrite.code(line).length), comment = line.slice(code.length).trim();
    if (!comment || (code && line.length <= COMMENT_COLUMNS)) return [line];
    return [...wrappedComment(/^ */.exec(line)[0], comment), code].filter(Boolean);
  }).join("\n");
}
