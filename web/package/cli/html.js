// Finds the scenarios that are written into an HTML page: those inside players, and `ringside` code blocks.

/** A comment, which is skipped; a player's inline scenario; or a code block, marked on its `pre` or its `code`. */
const SCENARIO = new RegExp(
  [
    /<!--.*?-->/,
    /(?<player><ringside-player\b(?:(?!<\/ringside-player).)*?<script\b[^>]*application\/toml[^>]*>)(?<raw>.*?)<\/script/,
    /(?<block><(?<tag>pre|code)\b[^>]*\bclass=(?:["'](?:[^"'>]*\s)?)?(?:language-)?ringside(?![\w-])[^>]*>)(?<escaped>.*?)<\/\k<tag>/,
  ].map(({ source }) => source).join("|"),
  "gis",
);

/** @type {Record<string, string>} */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: "\u00a0" };

/** @param {string} markup The content of a code block, which a highlighter may have split into elements. */
const textOf = (markup) =>
  markup.replace(/<\/?[a-z][^>]*>/gi, "").replace(/&(?:#(x[\da-f]{1,5}|\d{1,6})|(\w+));/gi, (whole, code, name) => (code ? String.fromCodePoint(Number(`0${code}`)) : (ENTITIES[name] ?? whole)));

/**
 * @param {string} document
 * @returns {import("./blocks.js").Block[]}
 */
export function htmlBlocks(document) {
  const page = document.replace(/\r\n?/g, "\n");
  return [...page.matchAll(SCENARIO)].flatMap(({ index, groups: { player, raw, block, escaped } = {} }) => {
    const opening = player ?? block;
    if (opening === undefined) return [];
    const before = page.slice(0, index + opening.length).split("\n");
    const lines = (raw ?? textOf(escaped)).split("\n").map((text, at) => ({ text, indent: at === 0 ? (before.at(-1)?.length ?? 0) : 0 }));
    return [{ line: before.length - 1, lines }];
  });
}
