// Finds the scenarios that are written into an HTML page: those inside players, and `ringside` code blocks. It reads them as
// the player does: see embed/fences.js, which needs a DOM.

import { parse } from "parse5";
import { INCLUDE, textOf } from "./blocks.js";

/**
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Node} Node
 * @typedef {import("parse5").DefaultTreeAdapterTypes.Element} Element
 * @typedef {import("./blocks.js").Block} Block
 * @typedef {import("./blocks.js").Place & { letter: string }} Letter
 */

/** @type {(element: Element, wanted: string) => string | undefined} */
const attribute = (element, wanted) => element.attrs.find(({ name }) => name === wanted)?.value;

/** @type {(element: Element, name: string) => boolean} */
const hasClass = (element, name) => attribute(element, "class")?.split(/\s+/).includes(name) ?? false;

/** @param {Node} node */
const childrenOf = (node) => ("content" in node ? node.content.childNodes : "childNodes" in node ? node.childNodes : []).filter((child) => "tagName" in child);

/** @type {(element: Element, name: string) => Element[]} */
const named = (element, name) => (element.tagName === name ? [element] : childrenOf(element).flatMap((child) => named(child, name)));

/** @param {Element} element */
const isMarked = (element) =>
  hasClass(element, "language-ringside") ||
  hasClass(element, "highlight-ringside") ||
  (/^(pre|code)$/.test(element.tagName) && hasClass(element, "ringside")) ||
  (element.tagName === "pre" && attribute(element, "data-language") === "ringside");

/**
 * @param {string} document
 * @returns {Block[]}
 */
export function htmlBlocks(document) {
  // Most pages of a built site have no scenario, and need not be parsed.
  if (!document.includes("ringside")) return [];

  /** @type {(element: Element, ancestors: string[]) => Block[]} */
  const search = (element, ancestors) => {
    const type = attribute(element, "type");
    const inPlayer = ancestors.includes("ringside-player");
    if (inPlayer && type === "application/toml") return [blockOf(element)];
    if (isMarked(element)) {
      // Line numbers may have a `pre` of their own, before the code.
      const pre = named(element, "pre").at(-1) ?? (inPlayer || ancestors.includes("pre") ? element : undefined);
      return pre ? [blockOf(named(pre, "code")[0] ?? pre)] : [];
    }
    // reveal.js has the Markdown of slides, with any HTML in it, as the text of such an element.
    const isSlides = element.tagName === "textarea" ? attribute(element, "data-template") !== undefined : type === "text/template";
    if (isSlides) return htmlBlocks(onlyContent(element, document));
    const blocks = childrenOf(element).flatMap((child) => search(child, [...ancestors, element.tagName]));
    return element.tagName === "ringside-player" ? withAttributes(blocks, element) : blocks;
  };
  return childrenOf(parse(document, { sourceCodeLocationInfo: true })).flatMap((root) => search(root, []));
}

/**
 * The blocks of HTML that is a part of another kind of document. Leaves out those whose text a template or an expression of MDX gives.
 *
 * @param {Block} html
 * @returns {Block[]}
 */
export function rawHtmlBlocks(html) {
  /** @type {(place: import("./blocks.js").Place) => import("./blocks.js").Place} */
  const inDocument = ({ line, column }) => ({ line: html.line + line, column: column + (html.lines[line - 1]?.indent ?? 0) });
  const isWritten = (/** @type {Block} */ block) => !/^\s*\{/.test(textOf(block)) && !block.lines.some(({ text }) => INCLUDE.test(text));
  return htmlBlocks(textOf(html)).filter(isWritten).map((block) => ({
    ...block,
    line: html.line + block.line,
    lines: block.lines.map((line) => ({ ...line, places: line.places?.map(inDocument) })),
  }));
}

/**
 * @param {Block[]} inline The blocks inside a player.
 * @param {Element} player
 * @returns {Block[]}
 */
function withAttributes(inline, player) {
  const attributes = new Map(player.attrs.map(({ name, value }) => [name, value]));
  if (inline.length > 0) return inline.map((block) => ({ ...block, attributes }));
  return attributes.get("scenario") ? [{ line: player.sourceCodeLocation?.startLine ?? 1, lines: [], attributes }] : [];
}

/**
 * The content of an element at its line and column, without the rest of the document.
 *
 * @param {Element} element
 * @param {string} document
 */
function onlyContent({ sourceCodeLocation: place }, document) {
  if (!place?.startTag) return "";
  const { endLine, endCol, endOffset } = place.startTag;
  return "\n".repeat(endLine - 1) + " ".repeat(endCol - 1) + document.slice(endOffset, place.endTag?.startOffset);
}

/**
 * @param {Element} element
 * @returns {Block}
 */
function blockOf(element) {
  /** @type {Required<Block["lines"][number]>[]} */
  const lines = [{ text: "", indent: 0, places: [] }];
  for (const { letter, ...place } of sourceOf(element)) {
    const last = lines[lines.length - 1];
    last.places.push(place);
    if (letter === "\n") lines.push({ text: "", indent: 0, places: [] });
    else last.text += letter;
  }
  return { line: element.sourceCodeLocation?.startLine ?? 1, lines };
}

/**
 * The text of highlighted code as its author wrote it.
 *
 * @param {Node} node
 * @returns {Letter[]}
 */
function sourceOf(node) {
  const { startLine = 1, startCol = 1, endLine = 1, endCol = 1 } = node.sourceCodeLocation ?? {};
  if ("value" in node) {
    // Lines count from the end, since the parser drops a line break after `<pre>`.
    let line = Math.max(startLine, endLine - node.value.split("\n").length + 1);
    let column = line === startLine ? startCol : 1;
    return Array.from(node.value, (letter) => {
      const placed = { letter, line, column };
      [line, column] = letter === "\n" && line < endLine ? [line + 1, 1] : [line, column + 1];
      return placed;
    });
  }
  if (!("tagName" in node) || node.tagName === "button" || hasClass(node, "linenos")) return [];
  const lineBreak = { letter: "\n", line: endLine, column: endCol };
  if (node.tagName === "br") return [lineBreak];
  const isLineNumber = (/** @type {Node} */ child) => hasClass(node, "ec-line") && "tagName" in child && hasClass(child, "gutter");
  const letters = node.childNodes.filter((child) => !isLineNumber(child)).flatMap(sourceOf);
  // Docusaurus, Starlight and reveal.js make an element of each line, with any number of line breaks in it.
  const isLine = hasClass(node, "token-line") || hasClass(node, "ec-line") || node.tagName === "tr";
  return isLine ? [...letters.filter(({ letter }) => letter !== "\n"), lineBreak] : letters;
}
