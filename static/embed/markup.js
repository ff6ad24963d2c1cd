// Makes elements. Text stays text; the only markup that is parsed is SVG.

/** @typedef {{ createHTML(text: string): string }} Policy */
/** @typedef {{ trustedTypes?: { createPolicy(name: string, rules: Policy): Policy } }} TrustedTypes */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string>} attributes
 * @param {(Node | string)[]} children
 */
export function make(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

/** @type {WeakMap<Element, string>} */
const written = new WeakMap();

/**
 * Sets an element's text, unless that is what it was last set to. The element cannot tell: a browser may have translated it.
 * @param {Element} element
 * @param {string} text
 */
export function write(element, text) {
  if (written.get(element) !== text || !element.hasChildNodes()) element.textContent = text;
  written.set(element, text);
}

/**
 * A text with its styles.
 * @param {import("./types.js").Span[]} spans
 */
export function styled(spans) {
  const wrap = (/** @type {Node | string} */ inner, /** @type {keyof HTMLElementTagNameMap} */ tag) => make(tag, {}, inner);
  return make("span", {}, ...spans.map(([text, tags]) => tags.reduce(wrap, text)));
}

/**
 * The direction of a text, by most of its letters. `dir="auto"` goes by the first, which may be a node's name.
 * @param {string} text
 */
export function directionOf(text) {
  const count = (/** @type {RegExp} */ letters) => text.match(letters)?.length ?? 0;
  return count(/(?=\p{L})[\u0590-\u08ff]/gu) * 2 > count(/\p{L}/gu) ? "rtl" : "ltr";
}

/**
 * A paragraph in the direction of its text.
 * @param {(Node | string)[]} children
 */
export function paragraph(...children) {
  const element = make("p", {}, ...children);
  return Object.assign(element, { dir: directionOf(element.textContent) });
}

/**
 * @param {string} outline A path in a square of 16 units.
 * @param {string} name Its class.
 */
export function icon(outline, name = "") {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  svg.appendChild(document.createElementNS(svg.namespaceURI, "path")).setAttribute("d", outline);
  svg.setAttribute("viewBox", "0 0 16 16");
  svg.setAttribute("class", name);
  svg.setAttribute("aria-hidden", "true");
  return svg;
}

/** @type {Policy | undefined} */
let policy;

/**
 * Hands markup to a parser. A document that requires Trusted Types gets it through the policy "ringside".
 * @template T
 * @param {string} markup
 * @param {(markup: string) => T} parse
 */
function trusted(markup, parse) {
  /** @type {Policy} */
  const unchanged = { createHTML: (text) => text };
  try {
    policy ??= /** @type {TrustedTypes} */ (globalThis).trustedTypes?.createPolicy("ringside", unchanged) ?? unchanged;
  } catch {
    // A document may forbid other policies than its own without requiring any. If it does, parsing fails.
    policy = unchanged;
  }
  try {
    return parse(policy.createHTML(markup));
  } catch (cause) {
    throw new Error('This page\'s Content-Security-Policy must list "ringside" under trusted-types.', { cause });
  }
}

/**
 * Shows SVG that the simulator has drawn. It escapes all text.
 * @param {Element} parent
 * @param {string} svg
 */
export function draw(parent, svg) {
  trusted(svg, (markup) => (parent.innerHTML = markup));
}

/**
 * A figure file as an element. Everything but the drawing is removed, since anybody may have written the file.
 * @param {string} file
 */
export function figureOf(file) {
  // The document's policy may forbid the figure's own styles; figure.css replaces them.
  const bare = file.replace(/<style>.*?<\/style>/s, "").replace(/(<text [^>]*?) style="[^"]*"/g, "$1");
  const figure = trusted(bare, (markup) => new DOMParser().parseFromString(markup, "image/svg+xml").documentElement);
  if (!figure.matches("svg.figure, svg[role=img][viewBox]")) {
    throw new Error("This file is not a Ringside figure: `ringside render` writes one.");
  }
  figure.classList.add("figure");
  // This layout is for the file by itself. The player shows one of the others, and the heading and the texts around it.
  const framed = figure.querySelector(".framed");
  if (framed) figure.removeAttribute("viewBox");
  framed?.remove();
  for (const element of [figure, ...figure.querySelectorAll("*")]) {
    if (!/^(svg|title|g|path|circle|rect|text|tspan)$/.test(element.localName)) element.remove();
    for (const name of element.getAttributeNames()) if (/^on|href$/i.test(name)) element.removeAttribute(name);
  }
  return document.adoptNode(figure);
}
