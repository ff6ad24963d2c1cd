// A scenario's text as a fence: its `#:player` options, and the code block around it.

import { OPTION, PLAYER_LINE, fenceOptions } from "../embed/fences.js";

/**
 * The value of an option. The last one counts; a line with a mistake has none.
 * @param {string} text
 * @param {string} name
 */
export function optionIn(text, name) {
  try {
    return fenceOptions(text).findLast((option) => option.name === name)?.value;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/**
 * The text with these options set, or removed where they are undefined. Everything else stays as it was typed.
 * @param {string} text
 * @param {Record<string, string | undefined>} options Values without spaces.
 */
export function withOptions(text, options) {
  let added = Object.entries(options).flatMap(([name, value]) => (value === undefined ? [] : ` ${name}=${value}`)).join("");
  const lines = text.split("\n").flatMap((line) => {
    const prefix = PLAYER_LINE.exec(line)?.[0];
    if (!prefix) return [line];
    const pairs = [...line.slice(prefix.length).matchAll(OPTION)];
    const rest = pairs.flatMap(([pair, name]) => (Object.hasOwn(options, name) ? [] : ` ${pair}`)).join("") + added;
    added = "";
    return rest ? [prefix + rest] : [];
  });
  // An editor looks for `#:schema` in the first line, and a pasted fence begins with its own.
  if (added) lines.splice(/^\s*(#:schema|```|~~~)/.test(text) ? 1 : 0, 0, `#:player${added}`);
  return lines.join("\n");
}

/**
 * The text at another moment.
 * @param {string} text
 * @param {string | undefined} at
 */
export const atMoment = (text, at) => (at === undefined ? text : withOptions(text, { at, step: undefined }));

/**
 * Whether a moment that was chosen for one text still applies after an edit: most lines are left, and so are its own `at` and `step`.
 * @param {string} before
 * @param {string} after
 */
export function keepsMoment(before, after) {
  const [lines, now] = [[...new Set(before.split("\n"))], new Set(after.split("\n"))];
  const isSameStory = lines.filter((line) => now.has(line)).length * 2 >= lines.length;
  return isSameStory && ["at", "step"].every((name) => optionIn(before, name) === optionIn(after, name));
}

/**
 * The text with those labels of a `[words]` table that it does not have yet; undefined if it has a table in another form.
 * @param {string} text
 * @param {string} table What `render --words` prints.
 */
export function withWords(text, table) {
  const lines = text.trimEnd().split("\n");
  const header = lines.findIndex((line) => /^\s*\[\s*words\s*\]/.test(line));
  if (header < 0 && /^\s*words\s*[=.]/m.test(text)) return undefined;
  if (header < 0) {
    // A pasted fence ends with its own line.
    lines.splice(/^\s*(```|~~~)/.test(lines.at(-1) ?? "") ? -1 : lines.length, 0, "", table.trimEnd());
    return `${lines.join("\n")}\n`;
  }
  const next = lines.findIndex((line, at) => at > header && /^\s*(\[|```|~~~)/.test(line));
  const own = lines.slice(header + 1, next < 0 ? undefined : next);
  const labelOf = (/** @type {string} */ line) => /^\s*(?:"([^"]*)"|'([^']*)'|([\w-]+))\s*=/.exec(line)?.slice(1).join("");
  const known = new Set(own.map(labelOf));
  const added = table.split("\n").filter((line) => labelOf(line) && !known.has(labelOf(line)));
  lines.splice(header + 2 + own.findLastIndex((line) => line.trim()), 0, ...added);
  return `${lines.join("\n")}\n`;
}

/**
 * The code block for a Markdown document. Its fence is longer than any in the text.
 * @param {string} text
 */
export function fenced(text) {
  const inner = /^\s*(`{3,}|~{3,}).*\n([\s\S]*)\n\s*\1\s*$/.exec(text)?.[2] ?? text;
  const fence = "`".repeat((inner.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length + 1), 3));
  return `${fence}ringside\n${inner.trimEnd()}\n${fence}\n`;
}

/**
 * The heading and the fence of each section of the manual's tour that has a fence.
 * @param {string} tour
 */
export function examplesIn(tour) {
  const sections = tour.replaceAll("\r", "").matchAll(/^## (.+)\n(?:(?!## ).*\n)*?```ringside\n([\s\S]*?)^```/gm);
  return Array.from(sections, ([, title, text]) => ({ title, text }));
}

/**
 * A name for files, without an extension: the first words of the title.
 * @param {string} text
 */
export function fileName(text) {
  const title = /^\s*title\s*=\s*["'](.*)["']/m.exec(text)?.[1];
  return title?.toLowerCase().match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu)?.slice(0, 8).join("-") ?? "scenario";
}
