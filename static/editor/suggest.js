// Completions for a scenario's keys and values, from its JSON Schema, and for the options of `#:player` lines.

import { CHOICES, FLAGS } from "../embed/attributes.js";
import { OPTIONS, PLAYER_LINE } from "../embed/fences.js";
import { placeAfter } from "./toml.js";

/** @import { Schema, Suggest, Suggestion } from "./types.js" */

/** The items of the options that are lists, each with what it stands for. */
const ITEMS = {
  hide: {
    positions: "the numbers of tokens and keys",
    timestamps: "those of last-write-wins",
    vectors: "version vectors",
    tally: "which responses counted",
    late: "responses that arrive after the client has its answer",
    background: "handoff, anti-entropy and transfers",
    baseline: "the comparison with hash mod nodes",
  },
  tune: {
    n: "a slider for N",
    r: "a slider for R",
    w: "a slider for W",
    quorum: "sloppy or strict",
    versions: "siblings or last-write-wins",
    read_repair: "when reads repair",
    nodes: "a slider for the number of nodes",
    vnodes: "a slider for the tokens per node",
    keys: "drag the keys round a placed ring",
    tokens: "drag the nodes round a placed ring",
    down: "select the nodes that crash",
  },
};
/** The end of a line that is in such a list: its option, the items before the one that is being typed, and that one. */
const IN_LIST = /\s(hide|tune)\s*=\s*(["'](?:\w+[\s,+]+)*|(?:\w+[,+])*)(\w*)$/;

/**
 * A schema and all that it may stand for: its alternatives, and the elements of a list.
 * @param {Schema | boolean | undefined} schema
 * @returns {Schema[]}
 */
const forms = (schema) => (typeof schema === "object" ? [schema, ...[...(schema.anyOf ?? []), schema.items].flatMap(forms)] : []);

/**
 * @param {Schema[]} schemas
 * @param {string} key
 */
const below = (schemas, key) => schemas.flatMap(({ properties, additionalProperties }) => forms(properties?.[key] ?? additionalProperties));

/**
 * @param {Schema[]} schemas
 * @param {boolean} inHeader
 * @returns {Suggestion[]}
 */
function keys(schemas, inHeader) {
  const all = schemas.flatMap(({ properties }) => Object.entries(properties ?? {}));
  const isTable = (/** @type {Schema} */ schema) => forms(schema).some(({ type }) => type === "object");
  return all
    .filter(([, schema]) => !inHeader || isTable(schema))
    .map(([label, { description }]) => ({ label, detail: description, apply: inHeader ? label : `${label} = ` }));
}

/**
 * @param {Schema[]} schemas
 * @returns {Suggestion[]}
 */
function values(schemas) {
  const all = schemas.flatMap((schema) => [...(schema.enum ?? []), ...(schema.type === "boolean" ? [true, false] : []), schema.const ?? []].flat());
  return [...new Set(all)].map((value) => ({ label: JSON.stringify(value) }));
}

/**
 * @param {string} line Up to the word that is being typed.
 * @param {string[]} views
 * @returns {Suggestion[]}
 */
function playerOptions(line, views) {
  const name = /(\w+)\s*=\s*$/.exec(line)?.[1];
  if (name) return (name === "view" ? views : (CHOICES.get(name) ?? [])).map((label) => ({ label }));
  return OPTIONS.map((label) => ({ label, apply: FLAGS.includes(label) ? label : `${label}=` }));
}

/**
 * @param {Schema} schema
 * @param {string[]} views
 * @returns {Suggest}
 */
export const suggester = (schema, views) => (text, offset, asked) => {
  const line = text.slice(0, offset).split("\n").at(-1) ?? "";
  const word = /"?[\w-]*$/.exec(line)?.[0] ?? "";
  const [before, from] = [line.slice(0, line.length - word.length), offset - word.length];
  // A word that is complete gets no list, which would swallow the Enter that ends its line.
  const offer = (/** @type {Suggestion[]} */ options, typed = word) =>
    options.some(({ label, apply = label }) => apply === typed) ? null : { from: offset - typed.length, options };
  const [, list, listed, item] = (PLAYER_LINE.test(line) && IN_LIST.exec(line)) || [];
  if (list === "hide" || list === "tune") {
    const left = Object.entries(ITEMS[list]).filter(([label]) => !listed.split(/\W/).includes(label));
    return item || asked ? offer(left.map(([label, detail]) => ({ label, detail })), item) : null;
  }
  // Within a string or a comment, the author writes what they like.
  const rest = before.replace(PLAYER_LINE, "").replace(/"(?:[^"\\]|\\.)*"|'[^']*'/g, "");
  if (/["'#]/.test(rest) || (!word && !asked)) return null;
  if (PLAYER_LINE.test(before)) return offer(playerOptions(before, views));
  const { path, wants } = placeAfter(text.slice(0, from));
  const schemas = path.reduce(below, forms(schema));
  const options = wants === "value" ? values(schemas) : keys(schemas, wants === "header");
  const after = text.slice(offset, offset + 80);
  // A string that has its closing quote keeps it, and a key its value.
  if (word.startsWith('"') && after.startsWith('"')) return offer(options.map((option) => ({ ...option, apply: option.label.replace(/"$/, "") })));
  return offer(/^[\w-]*\s*=/.test(after) ? options.map(({ apply, ...option }) => option) : options);
};
