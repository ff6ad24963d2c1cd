// Finds the `ringside` blocks of Markdown. Quotes and list items end as in CommonMark. A parser for that would miss some
// blocks: MkDocs, MDX and reveal.js allow a fence at any indentation.

import { INCLUDE, restOf, withoutOptions, withoutTabs } from "./blocks.js";
import { rawHtmlBlocks } from "./html.js";
import { restructuredTextBlocks } from "./rst.js";

/** @import { Block } from "./blocks.js" */
/** @typedef {">" | number} Container A quote, or the indentation of the content of a list item or admonition. */

/** Indentation, the fence, and the info string. MyST also fences code with colons. */
const OPENING = /^( *)(`{3,}(?!.*`)|~{3,}|:{3,}(?=\s*\{(?:code|code-block|sourcecode|raw|eval-rst)\}))\s*(.*)$/;
/** The first and the last line of Hugo's shortcode for a code block. */
const SHORTCODE = [/^ *\{\{<\s*highlight\s+"?ringside[\s">]/, /\{\{<\s*\/\s*highlight\s*>\}\}/];
/** The first line of a code block that is written as HTML. With more indentation, it is an example. */
const PRE = /^ {0,3}(?:<div[^>]*>\s*)*<pre[\s>]/i;
const QUOTE = /^ *> ?/;
/** The marker of a list item or a definition, and the spaces up to its content. */
const ITEM = /^ *(?:[-+*:]|\d{1,9}[.)])(?: {1,4}(?=\S)| |$)/;
/** The label of a footnote, whose further lines are indented by four spaces. */
const FOOTNOTE = /^ {0,3}\[\^[^\]\s]+\]: */;
/** The first line of an admonition or a tab in MkDocs, whose content is indented by four more spaces. */
const ADMONITION = /^( *)(?:!!!|\?\?\?\+?|===[+!]*) +\S/;
/** A thematic break, such as `* * *`. */
const RULE = /^ *([-*_])(?: *\1){2,} *$/;
/** Indentation with the markers of quotes and lists. */
const MARGIN = /^(?:[\s>]|(?:[-+*]|\d+[.)])(?=\s))*/;
/** `ringside`, `{#id .ringside}` or `.ringside` of MkDocs, `{code-block} ringside` of MyST, or `toml,ringside` of mdBook. */
const LANGUAGE = /^(?:\{(?:[^}]*\s)?\.|\.|\{(?:code|code-block|sourcecode)\}\s*|(?:[\w-]+, *)+)?ringside(?![\w-])/i;
/** A fence whose content is Markdown: a MyST directive such as `{note}`, or `mdx-code-block` of Docusaurus. */
const CONTAINER = /^(?:\{(?!code|sourcecode|raw)[a-z-]+\}|mdx-code-block)/;

/**
 * @param {Block} document
 * @param {(html: Block) => Block[]} blocksOfPre Reads a `pre` element between the paragraphs.
 * @returns {Block[]}
 */
export function markdownBlocks({ line, lines }, blocksOfPre = rawHtmlBlocks) {
  const blocks = [];
  /** @type {Container[]} */
  let containers = [];
  let inParagraph = false;
  for (let index = 0; index < lines.length; index += 1) {
    const { rest, depth } = inside(containers, lines[index].text);
    const { text, opened } = openContainers(rest);
    const [, margin = "", fence, info = ""] = OPENING.exec(text) ?? [];
    const isProse = !fence && ![RULE, PRE, SHORTCODE[0]].some((start) => start.test(text)) && !/^\s*($|<!--|#+(\s|$))/.test(text);
    // A paragraph goes on without the markers of its containers, which stay open.
    if (inParagraph && isProse && opened.length === 0) continue;
    containers = [...containers.slice(0, depth), ...opened];
    inParagraph = isProse;
    if (/^\s*<!--/.test(text) && !text.includes("-->")) {
      index = bodyOf(lines, index, containers, /-->/).last;
    } else if (fence) {
      const closing = new RegExp(`^ {0,${margin.length < 4 ? 3 : margin.length + 3}}${fence}+\\s*$`);
      const { body, last } = bodyOf(lines, index, containers, closing, margin.length);
      blocks.push(...blocksOfFence(info, { line: line + index + 1, lines: body }));
      index = last;
    } else if (SHORTCODE[0].test(text) && !SHORTCODE[1].test(text)) {
      const { body, last } = bodyOf(lines, index, containers, SHORTCODE[1]);
      // Hugo also replaces shortcodes within this one.
      if (!body.some((inner) => INCLUDE.test(inner.text))) blocks.push({ line: line + index + 1, lines: body });
      index = last;
    } else if (PRE.test(text)) {
      const last = /<\/pre>/i.test(text) ? index : bodyOf(lines, index, containers, /<\/pre>/i).last;
      const element = lines.slice(index, last + 1).map((whole, at) => restOf(whole, at === 0 ? text : inside(containers, whole.text).rest));
      blocks.push(...blocksOfPre({ line: line + index, lines: element }));
    }
  }
  return blocks;
}

/**
 * @param {string} info
 * @param {Block} content
 * @returns {Block[]}
 */
function blocksOfFence(info, content) {
  if (LANGUAGE.test(info)) return [/^\{(source)?code/.test(info) ? withoutOptions(content) : content];
  if (info.startsWith("{eval-rst}")) return restructuredTextBlocks(content);
  if (/^\{raw\}\s*html/.test(info)) return rawHtmlBlocks(content);
  return CONTAINER.test(info) ? markdownBlocks(content) : [];
}

/**
 * The content of the fence or comment that opens in line `first`, and the index of its last line. Without a closing line, it
 * ends with the containers around it.
 *
 * @param {Block["lines"]} lines
 * @param {number} first
 * @param {Container[]} containers
 * @param {RegExp} closing
 * @param {number} margin The indentation to remove.
 */
function bodyOf(lines, first, containers, closing, margin = 0) {
  /** @type {Block["lines"]} */
  const body = [];
  for (let index = first + 1; index < lines.length; index += 1) {
    const whole = lines[index];
    const { rest, depth } = inside(containers, whole.text);
    if (depth < containers.length) break;
    if (closing.test(rest)) return { body, last: index };
    body.push(restOf(whole, rest.slice(Math.min(margin, rest.search(/[^ ]|$/)))));
  }
  return { body, last: first + body.length };
}

/**
 * How many of the containers a line continues, and the rest of it.
 *
 * @param {Container[]} containers
 * @param {string} line
 */
function inside(containers, line) {
  let [rest, depth] = [line.replace(MARGIN, (margin) => withoutTabs(margin, 4)), 0];
  for (const container of containers) {
    const width = container === ">" ? QUOTE.exec(rest)?.[0].length : container;
    if (!width || (container !== ">" && rest.slice(0, width).trim())) break;
    rest = rest.slice(width);
    depth += 1;
  }
  return { rest, depth };
}

/**
 * The containers that begin in a line, and the text after their markers.
 *
 * @param {string} text
 * @returns {{ text: string, opened: Container[] }}
 */
function openContainers(text) {
  /** @type {Container[]} */
  const opened = FOOTNOTE.test(text) ? [4] : [];
  text = text.replace(FOOTNOTE, "");
  while (!RULE.test(text)) {
    const [marker] = QUOTE.exec(text) ?? ITEM.exec(text) ?? [];
    if (!marker) break;
    text = text.slice(marker.length);
    opened.push(marker.includes(">") ? ">" : marker.length + (marker.endsWith(" ") ? 0 : 1));
  }
  const [, margin] = ADMONITION.exec(text) ?? [];
  return margin === undefined ? { text, opened } : { text: "", opened: [...opened, margin.length + 4] };
}
