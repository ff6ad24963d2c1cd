// Finds the `ringside` blocks of a document. Quotes and list items end as in CommonMark. A parser for that would miss some
// blocks: MkDocs, MDX and reveal.js allow a fence at any indentation.

/**
 * @typedef {object} Block
 * @property {number} line The line before its text, from 1.
 * @property {{ text: string, indent: number, places?: Place[] }[]} lines Its lines, with the number of characters removed
 *   before each. In HTML they have the place of each character instead.
 */

/** @typedef {{ line: number, column: number }} Place In the document, from 1. */

/** @typedef {">" | number} Container A quote, or the indentation of the content of a list item or admonition. */

/** Indentation, the fence, and the info string. */
const OPENING = /^( *)(`{3,}(?!.*`)|~{3,})\s*(.*)$/;
const QUOTE = /^ *> ?/;
/** The marker of a list item, and the spaces up to its content. */
const ITEM = /^ *(?:[-+*]|\d{1,9}[.)])(?: {1,4}(?=\S)| |$)/;
/** The first line of an admonition or a tab in MkDocs, whose content is indented by four more spaces. */
const ADMONITION = /^( *)(?:!!!|\?\?\?\+?|===[+!]*) +\S/;
/** A thematic break, such as `* * *`. */
const RULE = /^ *([-*_])(?: *\1){2,} *$/;
/** Indentation with the markers of quotes and lists. */
const MARGIN = /^(?:[\s>]|(?:[-+*]|\d+[.)])(?=\s))*/;
/** `ringside`, `{#id .ringside}` of MkDocs and Pandoc, or `{code-block} ringside` of MyST. */
const LANGUAGE = /^(?:\{(?:[^}]*\s)?\.|\{code(?:-block)?\}\s*)?ringside(?![\w-])/;
/** A MyST directive whose content is Markdown, such as `{note}`. */
const CONTAINER = /^\{(?!code|sourcecode|raw|eval-rst)[a-z-]+\}/;
/** An option of a Sphinx directive, such as `:linenos:`. */
const DIRECTIVE_OPTION = /^\s*:[\w-]+:/;

/**
 * @param {string} document
 * @returns {Block[]}
 */
export function markdownBlocks(document) {
  const lines = document.split(/\r\n?|\n/).map((text) => ({ text, indent: 0 }));
  return fencesIn({ line: 0, lines });
}

/**
 * @param {Block} outer
 * @returns {Block[]}
 */
function fencesIn({ line, lines }) {
  const blocks = [];
  /** @type {Container[]} */
  let containers = [];
  let inParagraph = false;
  for (let index = 0; index < lines.length; index += 1) {
    const { rest, depth } = inside(containers, lines[index].text);
    const { text, opened } = openContainers(rest);
    const [, margin = "", fence, info = ""] = OPENING.exec(text) ?? [];
    const isProse = !fence && !RULE.test(text) && !/^\s*($|<!--|#+(\s|$))/.test(text);
    // A paragraph goes on without the markers of its containers, which stay open.
    if (inParagraph && isProse && opened.length === 0) continue;
    containers = [...containers.slice(0, depth), ...opened];
    inParagraph = isProse;
    if (/^\s*<!--/.test(text) && !text.includes("-->")) {
      index = bodyOf(lines, index, containers, /-->/).last;
    } else if (fence) {
      const closing = new RegExp(`^ {0,${margin.length < 4 ? 3 : margin.length + 3}}${fence}+\\s*$`);
      const { body, last } = bodyOf(lines, index, containers, closing, margin.length);
      const block = { line: line + index + 1, lines: body };
      index = last;
      if (LANGUAGE.test(info)) blocks.push(info.startsWith("{code") ? withoutOptions(block) : block);
      else if (CONTAINER.test(info)) blocks.push(...fencesIn(block));
    }
  }
  return blocks;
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
    const text = rest.slice(Math.min(margin, rest.search(/[^ ]|$/)));
    body.push({ text, indent: whole.indent + whole.text.length - text.length });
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
  let [rest, depth] = [line.replace(MARGIN, withoutTabs), 0];
  for (const container of containers) {
    const width = container === ">" ? QUOTE.exec(rest)?.[0].length : container;
    if (!width || (container !== ">" && rest.slice(0, width).trim())) break;
    rest = rest.slice(width);
    depth += 1;
  }
  return { rest, depth };
}

/** @param {string} margin */
const withoutTabs = (margin) => margin.split("\t").reduce((before, part) => before + " ".repeat(4 - (before.length % 4)) + part);

/**
 * The containers that begin in a line, and the text after their markers.
 *
 * @param {string} text
 * @returns {{ text: string, opened: Container[] }}
 */
function openContainers(text) {
  /** @type {Container[]} */
  const opened = [];
  while (!RULE.test(text)) {
    const [marker] = QUOTE.exec(text) ?? ITEM.exec(text) ?? [];
    if (!marker) break;
    text = text.slice(marker.length);
    opened.push(marker.includes(">") ? ">" : marker.length + (marker.endsWith(" ") ? 0 : 1));
  }
  const [, margin] = ADMONITION.exec(text) ?? [];
  return margin === undefined ? { text, opened } : { text: "", opened: [...opened, margin.length + 4] };
}

/**
 * @param {string} document
 * @returns {Block[]}
 */
export function restructuredTextBlocks(document) {
  const lines = document.split(/\r\n?|\n/);
  const blocks = [];
  for (let index = 0; index < lines.length; index += 1) {
    const [, margin, language] = /^(\s*)\.\.\s+(?:code-block|sourcecode|code)::\s*(\S*)/.exec(lines[index]) ?? [];
    if (margin === undefined) continue;
    /** @type {Block} */
    const block = { line: index + 1, lines: [] };
    while (lines[index + 1]?.slice(0, margin.length + 1).trim() === "") {
      index += 1;
      // TOML ignores indentation.
      block.lines.push({ text: lines[index], indent: 0 });
    }
    if (language === "ringside") blocks.push(withoutOptions(block));
  }
  return blocks;
}

/** @param {Block} block */
function withoutOptions({ line, lines }) {
  const options = Math.max(0, lines.findIndex(({ text }) => !DIRECTIVE_OPTION.test(text)));
  return { line: line + options, lines: lines.slice(options) };
}
