// The key by which a player finds its still. `ringside-player copy` names the stills with the same functions, so they need no DOM.

import { ATTRIBUTES } from "./attributes.js";

/** The attributes that a still does not depend on. */
const IGNORED = ["theme", "speed", "autoplay", "duration"];

/** A token of TOML: one of the four kinds of string, a comment, a word, the breaks between two lines, or a sign. */
const TOKEN = /"""(?:\\.|[^\\])*?"{3,5}|'{3}.*?'{3,5}|"(?:\\.|[^"\\\n])*"|'[^'\n]*'|#[^\n]*|[^\s"'#=,[\]{}]+|\n\s*|\S/gs;

/**
 * A text with Unix line endings, and without the indentation that all its lines have.
 * @param {string} text
 */
export function dedented(text) {
  const lines = text.split(/\r\n?|\n/);
  const margin = lines.filter((line) => line.trim()).reduce((least, line) => Math.min(least, line.search(/\S/)), text.length);
  return lines.map((line) => (line.trim() ? line.slice(margin) : "")).join("\n");
}

/**
 * The key of a player's still. Documentation tools change the whitespace of a fence, so only that inside strings counts.
 * @param {string} text The inline scenario; empty for a built-in one.
 * @param {import("./types.js").Attributed} player
 */
export function stillKey(text, player) {
  const tokens = (dedented(text).trim().match(TOKEN) ?? []).map((token) => (/^[#\n]/.test(token) ? token.replace(/\s+/g, "") : token));
  const options = ATTRIBUTES.filter((name) => !IGNORED.includes(name)).map((name) => player.getAttribute(name));
  // FNV-1a, since a page without HTTPS has no `crypto.subtle`.
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(JSON.stringify([tokens, options]))) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, "0");
}

/**
 * The path of a still in its site.
 * @param {string} release
 * @param {string} key
 */
export const stillPath = (release, key) => `stills/${release}-${key}.json`;
