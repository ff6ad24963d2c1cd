// Finds the `ringside` code blocks of reStructuredText. It follows the document's nesting, so that it finds a block in a list or a
// table, and none in a comment or in an example.

import { firstLine, linesOf, restOf, textOf, withoutOptions, withoutTabs } from "./blocks.js";
import { rawHtmlBlocks } from "./html.js";
import { csvCells, tableAt } from "./tables.js";

/** @import { Block, Line } from "./blocks.js" */
/** @typedef {{ language: string }} Highlight The language of code that names none, which the `highlight` directive sets. */

/** The marker of an item in a bulleted or an enumerated list. */
const ITEM = /^(?:[-+*•‣⁃]|\(?(?:\d+|#|[a-z]|[ivxlcdm]+)[.)])\s+(?=\S)/i;
/** The marker of a field, a footnote or a citation. */
const LABEL = /^(?::[^:\s][^:]*:|\.\.\s+\[\S+\])(?:\s+|$)/;
const DIRECTIVE = /^\.\.\s+([\w:.+-]+?) ?::\s*/;
const COMMENT = /^\.\.(\s|$)/;
const CODE = ["code-block", "sourcecode", "code"];
/** The other directives whose content is not reStructuredText. */
const OPAQUE = ["raw", "parsed-literal", "math", "doctest", "testcode", "testoutput"];

/**
 * @param {Block} document
 * @returns {Block[]}
 */
export function restructuredTextBlocks(document) {
  if (!textOf(document).includes("ringside")) return [];
  const lines = document.lines.map((line) => restOf(line, line.text.replace(/^\s+/, (margin) => withoutTabs(margin, 8))));
  return blocksIn({ line: document.line, lines }, { language: "" });
}

/**
 * @param {Block} outer
 * @param {Highlight} highlight
 * @returns {Block[]}
 */
function blocksIn(outer, highlight) {
  const body = { line: outer.line, lines: dedented(outer.lines) };
  const blocks = [];
  for (let index = 0; index < body.lines.length; ) {
    const table = tableAt(body, index);
    const end = table?.end ?? firstLine(body, index + 1, (text) => /^\S/.test(text));
    if (table) blocks.push(...table.cells.flatMap((cell) => blocksIn(cell, highlight)));
    else blocks.push(...blocksOfElement(linesOf(body, index, end), highlight));
    index = end;
  }
  return blocks;
}

/**
 * @param {Block} element A line, and the indented lines after it.
 * @param {Highlight} highlight
 * @returns {Block[]}
 */
function blocksOfElement(element, highlight) {
  const [first, ...others] = element.lines;
  if (/^\s+\S/.test(first.text)) return blocksIn(element, highlight);
  const indented = linesOf(element, 1);
  /** @type {(marker: string, most?: number) => Block} */
  const after = (marker, most) => ({ line: element.line, lines: [restOf(first, first.text.slice(marker.length)), ...dedented(others, most)] });

  const [directive, name = ""] = DIRECTIVE.exec(first.text) ?? [];
  if (directive) return blocksOfDirective(name.toLowerCase(), after(directive), highlight);
  const [item] = ITEM.exec(first.text) ?? [];
  if (item) return blocksIn(after(item, item.length), highlight);
  const [label] = LABEL.exec(first.text) ?? [];
  if (label) return blocksIn(after(label), highlight);

  const hasGap = !others[0]?.text.trim();
  // An empty comment only separates a quotation from what is before it.
  if (COMMENT.test(first.text) && !(first.text.trim() === ".." && hasGap)) return [];
  const isLiteral = hasGap && first.text.trimEnd().endsWith("::");
  if (!isLiteral) return blocksIn(indented, highlight);
  return highlight.language === "ringside" && textOf(indented).trim() ? [indented] : [];
}

/**
 * @param {string} name
 * @param {Block} body What follows the two colons.
 * @param {Highlight} highlight
 * @returns {Block[]}
 */
function blocksOfDirective(name, body, highlight) {
  const [argument] = body.lines[0].text.split(/\s/);
  const content = withoutOptions(linesOf(body, 1));
  if (name === "highlight") highlight.language = argument;
  if (CODE.includes(name)) return (argument || highlight.language) === "ringside" ? [content] : [];
  if (name === "raw" && argument === "html") return rawHtmlBlocks(content);
  if (name === "csv-table") return csvCells(content).flatMap((cell) => blocksIn(cell, highlight));
  return OPAQUE.includes(name) ? [] : blocksIn(body, highlight);
}

/**
 * Lines without the indentation that all of them have.
 *
 * @param {Line[]} lines
 * @param {number} most The greatest indentation to remove.
 */
function dedented(lines, most = Infinity) {
  const margin = lines.reduce((least, { text }) => (text.trim() ? Math.min(least, text.search(/\S/)) : least), most);
  return lines.map((line) => restOf(line, line.text.slice(margin)));
}
