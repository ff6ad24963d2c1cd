// Reads the arguments of a command.

import { parseArgs } from "node:util";
import { valueOfRepeated } from "../embed/fences.js";

/**
 * @param {string[]} args
 * @param {string[]} [names] The options of the command that take a value.
 * @param {string[]} [flags] Those that need none.
 */
export function readArguments(args, names = [], flags = []) {
  const known = Object.fromEntries(names.map((name) => [name, /** @type {const} */ ({ type: "string" })]));
  const { tokens, positionals } = parseArgs({ args, options: known, strict: false, tokens: true });
  /** @type {Partial<Record<string, string>>} */
  const options = {};
  /** @type {Partial<Record<string, string[]>>} All values of each option. */
  const repeated = {};
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    const isFlag = flags.includes(token.name);
    if (!isFlag && !names.includes(token.name)) throw new Error(`unknown option ${token.rawName}; see: ringside-player --help`);
    if (!isFlag && !token.value) throw new Error(`${token.rawName} needs a value; see: ringside-player --help`);
    const { name, value = "" } = token;
    const earlier = options[name];
    options[name] = earlier === undefined ? value : valueOfRepeated(name, earlier, value);
    repeated[name] = [...(repeated[name] ?? []), value];
  }
  return { options, repeated, paths: positionals };
}
