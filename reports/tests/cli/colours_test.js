/* SPDX-License-Identifier: MIT
 *
 * colours_test.js EXTENSION FILE: prints the file as VS Code colours it, with <class:text> around each coloured piece.
 * It finds the grammar as VS Code does, through package.json. colours_test.sh judges the output.
 */
"use strict";
const fs = require("fs"), path = require("path");
const textmate = require("vscode-textmate"), oniguruma = require("vscode-oniguruma");

const [extension, file] = process.argv.slice(2);
const json = name => JSON.parse(fs.readFileSync(path.join(extension, name), "utf8"));

/* The word before `.fence` is the class, but for the scopes whose names TextMate prescribes. */
const STANDARD = { "number-sign": "comment", double: "string", numeric: "number", other: "keyword" };
function classOf(token) {
  const word = token.scopes[token.scopes.length - 1].split(".").slice(-2)[0];
  return word === "source" ? "" : STANDARD[word] || word;
}

function painted(line, tokens) {
  const pieces = [];
  for (const token of tokens) {
    const text = line.slice(token.startIndex, token.endIndex), last = pieces[pieces.length - 1];
    if (last && last.name === classOf(token)) last.text += text;
    else pieces.push({ name: classOf(token), text });
  }
  return pieces.map(({ name, text }) => (name ? `<${name}:${text}>` : text)).join("");
}

async function main() {
  const { languages, grammars } = json("package.json").contributes;
  const language = languages.find(each => each.extensions.includes(path.extname(file)));
  const entry = grammars.find(each => each.language === language.id);
  const configuration = json(language.configuration);
  for (const pattern of [configuration.wordPattern, ...configuration.onEnterRules.map(rule => rule.beforeText)])
    RegExp(pattern); /* throws if it is wrong */

  await oniguruma.loadWASM(fs.readFileSync(require.resolve("vscode-oniguruma/release/onig.wasm")));
  const loadGrammar = async () => json(entry.path);
  const registry = new textmate.Registry({ onigLib: Promise.resolve(oniguruma), loadGrammar });
  const grammar = await registry.loadGrammar(entry.scopeName);
  let stack = textmate.INITIAL;
  for (const line of fs.readFileSync(file, "utf8").split("\n").slice(0, -1)) {
    const { tokens, ruleStack } = grammar.tokenizeLine(line, stack);
    if (ruleStack.depth !== 1) throw new Error(`something is still open after: ${line}`);
    console.log(painted(line, tokens));
    stack = ruleStack;
  }
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
