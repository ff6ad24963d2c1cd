// Keeps a browser's translation away from the keys, values and names in a text, which must stay as the picture has them.

/** A name such as db-3 is not broken at its hyphen. A longer one, or one with spaces, might not fit into a line. */
const STAYS_WHOLE = /^\S{1,24}$/;

/**
 * The pattern that finds names as whole words.
 * @param {string} lines A name in each line.
 */
export function namesPattern(lines) {
  // A sentence may begin with a name.
  const spellings = lines.split("\n").flatMap((name) => [name, name.replace(/^.(?=.)/u, (first) => first.toUpperCase())]);
  const names = [...new Set(spellings)].filter((name) => /\p{L}/u.test(name));
  const escaped = names.sort((one, other) => other.length - one.length).map((name) => name.replace(/[$()*+./?[\\\]^{|}]/g, "\\$&"));
  // Safari has lookbehind only from 16.4 on, so the first group takes the letter before a name.
  return new RegExp(`(^|[^\\p{L}\\p{N}])(${escaped.join("|") || "(?!)"})(?![\\p{L}\\p{N}])`, "gu");
}

/**
 * A text in pieces, with each name in an element that is not translated. Nothing if it has no name.
 * @param {string} text
 * @param {RegExp} pattern
 */
export function withNames(text, pattern) {
  /** @type {(string | HTMLElement)[]} */
  const pieces = [];
  let end = 0;
  for (const { index, 1: before, 2: name } of text.matchAll(pattern)) {
    const start = index + before.length;
    // "A read can be stale" and "A stores it": only the translator can tell the article from the node.
    const mayBeArticle = name === "a" || (name === "A" && /(^|[.:?!])\s*$/.test(text.slice(0, start)));
    if (mayBeArticle && /^ \p{L}/u.test(text.slice(start + 1))) continue;
    const className = STAYS_WHOLE.test(name) ? "whole" : "";
    pieces.push(text.slice(end, start), Object.assign(document.createElement("span"), { translate: false, textContent: name, className }));
    end = start + name.length;
  }
  return end ? [...pieces, text.slice(end)].filter(Boolean) : undefined;
}

/**
 * Marks the names in the texts of an element, and returns it.
 * @template {Element} Parent
 * @param {Parent} element
 * @param {RegExp} pattern
 */
export function keepNames(element, pattern) {
  for (const child of [...element.childNodes]) {
    if (child instanceof HTMLElement && child.getAttribute("translate") !== "no") keepNames(child, pattern);
    const pieces = child instanceof Text && withNames(child.data, pattern);
    if (pieces) child.replaceWith(...pieces);
  }
  return element;
}
