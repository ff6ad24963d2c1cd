// A block: some lines of a document, which know their places in it.

/**
 * @typedef {object} Block
 * @property {number} line The line before its text, from 1.
 * @property {Line[]} lines
 * @property {Map<string, string>} [attributes] Those of the `<ringside-player>` around it.
 */

/**
 * @typedef {object} Line
 * @property {string} text
 * @property {number} indent The number of characters removed before the text.
 * @property {Place[]} [places] In HTML, the place of each character instead.
 */

/** @typedef {{ line: number, column: number }} Place In the document, from 1. */

/** A line that mdBook, Hugo, Jinja or the snippets of MkDocs replace. */
export const INCLUDE = /^\s*(\{\{|\{%|--8<--)/;
/** An option of a Sphinx directive, such as `:linenos:`. */
const DIRECTIVE_OPTION = /^\s*:[\w-]+:/;

/** @type {(document: string) => Block} */
export const wholeDocument = (document) => ({ line: 0, lines: document.split(/\r\n?|\n/).map((text) => ({ text, indent: 0 })) });

/**
 * Whether a block stands for a tag that only names a built-in scenario. It may need a still, but has no text to check.
 * @param {Block | undefined} block
 */
export const isBuiltInTag = (block) => block?.attributes !== undefined && block.lines.length === 0;

/** @param {Block} block */
export const textOf = ({ lines }) => lines.map(({ text }) => text).join("\n");

/** @type {(block: Block, start: number, end?: number) => Block} */
export const linesOf = ({ line, lines }, start, end) => ({ line: line + start, lines: lines.slice(start, end) });

/**
 * What is left of a line once its margin is removed or its tabs are expanded.
 * @type {(whole: Line, text: string) => Line}
 */
export const restOf = (whole, text) => ({ text, indent: whole.indent + whole.text.length - text.length });

/** @type {(margin: string, tabSize: number) => string} */
export const withoutTabs = (margin, tabSize) =>
  margin.split("\t").reduce((before, part) => before + " ".repeat(tabSize - (before.length % tabSize)) + part);

/**
 * The index of the first line from `start` on that passes a test, or else the number of lines.
 *
 * @param {Block} block
 * @param {number} start
 * @param {(text: string, index: number) => boolean} test
 */
export function firstLine({ lines }, start, test) {
  let index = start;
  while (index < lines.length && !test(lines[index].text, index)) index += 1;
  return index;
}

/**
 * The content of a Sphinx directive, after its options. MyST also takes these as YAML, between two lines of dashes.
 *
 * @param {Block} block
 */
export function withoutOptions(block) {
  const first = block.lines[0]?.text ?? "";
  if (first.startsWith("---")) return linesOf(block, firstLine(block, 1, (text) => text.startsWith("---")) + 1);
  if (!DIRECTIVE_OPTION.test(first)) return block;
  const continuesOption = (/** @type {string} */ text) => text.search(/\S/) > first.search(/\S/);
  // In MyST, indented code may follow the options at once.
  const isCode = (/** @type {string} */ text) => /^\s*(#|ringside\s*=)/.test(text);
  return linesOf(block, firstLine(block, 1, (text) => isCode(text) || !(DIRECTIVE_OPTION.test(text) || continuesOption(text))));
}
