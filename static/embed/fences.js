// Shows a player for each `ringside` code block. A block belongs to the host, whose framework may update or remove it at
// any time. So it is hidden but never moved, and the player is a sibling that follows it.

import { ATTRIBUTES, FLAGS } from "./attributes.js";

/** Where tools put the language of a block: on its `code`, on its `pre`, or on a frame around these. */
const MARKED = ".language-ringside, .highlight-ringside, pre.ringside, pre > code.ringside, pre[data-language=ringside]";
/** Blocks that stay code. The tabs of a VitePress code group find their blocks by index, which a sibling would shift. */
const EXCLUDED = "ringside-player, .vp-code-group";
/** The attribute of the elements that this module adds. */
const ADDED = "data-ringside-fence";
/** The attributes that a `#:player` line can set. */
export const OPTIONS = ATTRIBUTES.filter((name) => name !== "src");
/** The beginning of such a line. */
export const PLAYER_LINE = /^\s*#\s*:\s*player\b:?/i;
/** The options whose values are lists, each with the separator of its items. */
const SEPARATORS = new Map([["hide", ","], ["tune", ","], ["versus", ","], ["cases", ";"]]);
/** Holds within the bare value of an option that is a list. */
const IN_A_LIST = /(?<=(?:^|[\s,:])(?:hide|tune)\s*=\s*[^\s,]*(?:,\s*[^\s=,]+)*)/;
/** A further item of a list: a word that is no option. */
const ITEM = new RegExp(`,\\s*(?!(?:${FLAGS.join("|")})(?![^\\s,]))[^\\s=,]+(?![^\\s,]|\\s*=)`);
/** A name in such a line, with its value in double quotes, in single quotes or bare. A comma ends a bare value, except in a list. */
export const OPTION = new RegExp(`([^\\s=,]+)(?:\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s,]*(?:${IN_A_LIST.source}${ITEM.source})*)))?`, "g");

/** @typedef {{ name: string, value: string, line: number, column: number }} Option Lines and columns count from 1. */

/**
 * Reads the options in lines such as `#:player view=merkle caption="Two trees" autoplay`. They are in a TOML comment
 * because most Markdown tools drop what follows the language of a fence. Needs no DOM. `render` reads them by the same
 * rules: see sim/src/support/spelling/player.rs. A list that is repeated is joined to its first occurrence.
 *
 * @param {string} text
 * @returns {Option[]}
 * @throws {SyntaxError} With a message that starts with `LINE:COLUMN: `.
 */
export function fenceOptions(text) {
  const hasScenario = /^[ \t]*[^#\s]/m.test(text);
  const written = text.split(/\r\n?|\n/).flatMap((content, index) => {
    const prefix = PLAYER_LINE.exec(content)?.[0];
    if (!prefix) return [];
    const pairs = content.slice(prefix.length).matchAll(OPTION);
    return [...pairs].map((pair) => {
      const [, name, doubleQuoted, singleQuoted, bare = ""] = pair;
      const [value, line, column] = [doubleQuoted ?? singleQuoted ?? bare, index + 1, prefix.length + pair.index + 1];
      const mistake = (/** @type {string} */ message) => new SyntaxError(`${line}:${column}: ${message}`);
      if (!OPTIONS.includes(name)) throw mistake(`unknown player option "${name}"; the options are: ${OPTIONS.join(", ")}`);
      if (/^[“”„‘’«»]/.test(bare)) throw mistake(`the value of "${name}" begins with a curly quote; write "`);
      if (/^["']/.test(bare)) throw mistake(`the value of "${name}" has no closing quote`);
      if (!value && !FLAGS.includes(name)) throw mistake(`"${name}" needs a value; write ${name}=VALUE`);
      if (name === "scenario" && hasScenario) throw mistake("this block names a built-in scenario and has its own; remove one");
      return { name, value, line, column };
    });
  });
  /** @type {Option[]} */
  const options = [];
  for (const option of written) {
    const earlier = SEPARATORS.has(option.name) && options.find(({ name }) => name === option.name);
    if (earlier) earlier.value = valueOfRepeated(option.name, earlier.value, option.value);
    else options.push(option);
  }
  return options;
}

/**
 * The value of an option that is given again: a list is joined, and of a single value the later wins.
 * @param {string} name
 * @param {string} earlier
 * @param {string} later
 */
export const valueOfRepeated = (name, earlier, later) => (SEPARATORS.has(name) ? earlier + SEPARATORS.get(name) + later : later);

/**
 * The text of highlighted code as its author wrote it.
 *
 * @param {Node} node
 * @returns {string}
 */
function sourceOf(node) {
  if (node instanceof Text) return node.data;
  if (!(node instanceof Element) || node.matches("button, .linenos, .ec-line > .gutter")) return "";
  if (node.localName === "br") return "\n";
  const text = [...node.childNodes].map(sourceOf).join("");
  // Docusaurus, Starlight and reveal.js make an element of each line, with any number of line breaks in it.
  return node.matches(".token-line, .ec-line, tr") ? `${text.replaceAll("\n", "")}\n` : text;
}

/** The text of each block, by its outermost element, which includes the tool's frame and copy button. */
function findBlocks() {
  /** @type {Map<HTMLElement, string>} */
  const blocks = new Map();
  for (const marked of document.querySelectorAll(MARKED)) {
    const block = marked.closest(".expressive-code") ?? marked.closest("pre") ?? marked;
    if (!(block instanceof HTMLElement) || block.parentElement?.closest(`${MARKED}, ${EXCLUDED}`)) continue;
    // Line numbers may have a `pre` of their own, before the code.
    const pre = block.closest("pre") ?? [...block.querySelectorAll("pre")].at(-1);
    if (pre) blocks.set(block, sourceOf(pre.querySelector("code") ?? pre));
  }
  return blocks;
}

/**
 * The player for the text of a block.
 *
 * @param {string} text
 * @returns {HTMLElement}
 * @throws {SyntaxError} As `fenceOptions`.
 */
export function playerFor(text) {
  const player = document.createElement("ringside-player");
  for (const { name, value } of fenceOptions(text)) player.setAttribute(name, value);
  return player.hasAttribute("scenario") ? player : Object.assign(player, { text });
}

/**
 * The player for a block, or a notice if its options cannot be read. The player reports all other mistakes itself.
 *
 * @param {string} text
 * @returns {HTMLElement}
 */
function elementFor(text) {
  try {
    return playerFor(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const notice = document.createElement("p");
    notice.setAttribute("role", "alert");
    notice.style.cssText = "padding: 12px 16px; border-left: 4px solid #d9483b; font: 15px/1.4 system-ui; text-align: start";
    notice.textContent = `Ringside: ${error.message}`;
    console.error(notice.textContent);
    return notice;
  }
}

/** Whether Docusaurus or VitePress has yet to hydrate the page. Both report an added element as a mismatch. */
function awaitsHydration() {
  const vitePress = "__VP_HASH_MAP__" in window && document.getElementById("app");
  return vitePress ? !("__vue_app__" in vitePress) : document.documentElement.dataset.hasHydrated === "false";
}

/** @type {Map<HTMLElement, { text: string, element: HTMLElement, display: string }>} */
const shown = new Map();

/** Makes the players match the blocks that the document has now. */
function update() {
  const blocks = findBlocks();
  for (const [block, { text, element, display }] of shown) {
    if (blocks.get(block) === text) continue;
    element.remove();
    block.style.display = display;
    shown.delete(block);
  }
  // A host that restores saved HTML, as reveal.js does after its scroll view, brings back copies without a scenario.
  const current = new Set(Array.from(shown.values(), ({ element }) => /** @type {Element} */ (element)));
  for (const element of document.querySelectorAll(`[${ADDED}]`)) if (!current.has(element)) element.remove();

  for (const [block, text] of blocks) {
    const isNew = !shown.has(block);
    const { element } = shown.get(block) ?? show(block, text);
    if (block.nextElementSibling !== element) block.after(element);
    followFragment(block, element);
    if (isNew && isLinkTarget(block)) scrollToTarget();
  }
}

/**
 * A block that is a fragment of a reveal.js slide appears at its turn, and so does its player.
 *
 * @param {HTMLElement} block
 * @param {HTMLElement} element
 */
function followFragment(block, element) {
  if (!block.matches(".fragment")) return;
  const { opacity } = getComputedStyle(block);
  Object.assign(element.style, { opacity, visibility: opacity === "0" ? "hidden" : "" });
}

/** @param {HTMLElement} block */
const isLinkTarget = (block) => [block, ...block.querySelectorAll("[id]")].some(({ id }) => id && new URL(`#${id}`, "about:blank").hash === location.hash);

/** A browser does not scroll to a hidden block, so a link to one leads to its player. */
function scrollToTarget() {
  for (const [block, { element }] of shown) {
    if (!isLinkTarget(block)) continue;
    element.style.scrollMarginTop = getComputedStyle(block).scrollMarginTop;
    element.scrollIntoView();
  }
}

/**
 * @param {HTMLElement} block
 * @param {string} text
 */
function show(block, text) {
  const entry = { text, element: elementFor(text), display: block.style.display };
  entry.element.setAttribute(ADDED, "");
  entry.element.style.marginBlock = "16px";
  // Not every tool puts the text into a `code` element, which translators leave alone.
  block.translate = false;
  block.style.setProperty("display", "none", "important");
  shown.set(block, entry);
  return entry;
}

/** Shows a player for each block, and follows blocks that are added, edited, moved or removed. Call it once. */
export function watchFences() {
  // VitePress has no event for the end of hydration. A block that is still loading would look like a mistake.
  if (document.readyState === "loading" || awaitsHydration()) {
    setTimeout(watchFences, 50);
    return;
  }
  update();
  const changes = { subtree: true, childList: true, characterData: true, attributeFilter: ["class"] };
  new MutationObserver(update).observe(document, changes);
  addEventListener("hashchange", scrollToTarget);
  // Neither a second click on a link nor a router fires that event.
  addEventListener("click", ({ target }) => {
    const link = target instanceof Element ? target.closest("a") : null;
    if (link?.hash) setTimeout(() => link.href === location.href && scrollToTarget());
  }, true);
}
