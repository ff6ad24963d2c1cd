// Finds out where a cursor stands in a scenario's text, which may be unfinished. The wasm does the real parsing.

/** Comments, strings (closed or not), words and punctuation. */
const TOKEN = /#.*|"""[\s\S]*?(?:"""|(?![\s\S]))|'''[\s\S]*?(?:'''|(?![\s\S]))|"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?|[^\s"'#{}[\]=,.]+|[{}[\]=,\n]/g;

/**
 * @typedef {object} Place
 * @property {string[]} path The keys that lead to the table in which a key would stand here, or to the value.
 * @property {"key" | "value" | "header"} wants
 * @property {number | undefined} step The step that it is in, from 0.
 */

/**
 * The place after the beginning of a text.
 * @param {string} text
 * @returns {Place}
 */
export function placeAfter(text) {
  /** @type {{ path: string[], isList: boolean }[]} The open inline tables and lists. */
  const open = [];
  let [table, key] = /** @type {string[][]} */ ([[], []]);
  let [wants, steps] = /** @type {[Place["wants"], number]} */ (["key", 0]);
  const path = () => [...(open.at(-1)?.path ?? (wants === "header" ? [] : table)), ...key];
  for (const [token] of text.matchAll(TOKEN)) {
    if (token.startsWith("#") || (token === "\n" && open.length > 0)) continue;
    if (token === "\n") {
      [key, wants] = [[], "key"];
    } else if (wants === "header") {
      if (token === "]" && key.length > 0) {
        [table, key] = [key, []];
        if (table.join() === "step") steps += 1;
      } else if (!"[]".includes(token)) {
        key.push(unquoted(token));
      }
    } else if (token === "[" && wants === "key" && open.length === 0) {
      wants = "header";
    } else if (token === "{" || token === "[") {
      if (token === "{" && open.length === 1 && open[0].isList && open[0].path.join() === "step") steps += 1;
      open.push({ path: path(), isList: token === "[" });
      [key, wants] = [[], token === "[" ? "value" : "key"];
    } else if ("}],".includes(token)) {
      if (token !== ",") open.pop();
      [key, wants] = [[], token === "," && !open.at(-1)?.isList ? "key" : "value"];
    } else if (token === "=") {
      wants = "value";
    } else if (wants === "key") {
      key.push(unquoted(token));
    }
  }
  const isInStep = (open[0]?.path ?? table)[0] === "step" && steps > 0;
  return { path: path(), wants, step: isInStep ? steps - 1 : undefined };
}

/** @param {string} token */
const unquoted = (token) => token.replace(/^["']|["']$/g, "");

/**
 * The step that a cursor is in, from 0. Before the `{` or within the header that begins a step, it is that step.
 * @param {string} text
 * @param {number} offset
 */
export function stepAt(text, offset) {
  const start = offset === 0 ? 0 : text.lastIndexOf("\n", offset - 1) + 1;
  const opening = /^[ \t]*(\{|\[\[?[\w. ]*\]+)/.exec(text.slice(start, start + 80))?.[0] ?? "";
  return placeAfter(text.slice(0, Math.max(offset, start + opening.length))).step;
}

/**
 * The word at the `LINE:COLUMN: ` with which a message begins. Columns count characters.
 * @param {string} text
 * @param {string} message
 * @returns {import("./types.js").Range | undefined}
 */
export function rangeOf(text, message) {
  const [, line, column] = /^(\d+):(\d+): /.exec(message)?.map(Number) ?? [];
  const lines = text.split("\n");
  if (lines[line - 1] === undefined) return undefined;
  const [start, letters] = [lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0), [...lines[line - 1]]];
  // At the end of a line there is nothing to mark but its last character.
  const first = Math.max(0, Math.min(column, letters.length) - 1);
  const from = start + letters.slice(0, first).join("").length;
  return { from, to: from + (/^("[^"]*"|[^\s,=\]}]+|.)/u.exec(letters.slice(first).join(""))?.[0].length ?? 0) };
}
