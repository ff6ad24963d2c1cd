// Reads arguments and files, and says where a mistake is.

import { createReadStream, statSync } from "node:fs";
import { buffer } from "node:stream/consumers";
import { parseArgs } from "node:util";

const MAX_MIB = 64;

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/** @param {unknown} error Of a system call. */
export const codeOf = (error) => (error instanceof Error && "code" in error ? error.code : undefined);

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
  /** @type {Partial<Record<string, string[]>>} All values of each option, of which `options` has the last. */
  const repeated = {};
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    const isFlag = flags.includes(token.name);
    if (!isFlag && !names.includes(token.name)) throw new Error(`unknown option ${token.rawName}; see: ringside-player --help`);
    if (!isFlag && !token.value) throw new Error(`${token.rawName} needs a value; see: ringside-player --help`);
    options[token.name] = token.value ?? "";
    repeated[token.name] = [...(repeated[token.name] ?? []), token.value ?? ""];
  }
  return { options, repeated, paths: positionals };
}

/** @param {string} file `-` is standard input. */
export async function readBytes(file) {
  if (file === "-") return buffer(process.stdin);
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats) throw new Error("there is no such file");
  if (stats.isDirectory()) throw new Error("this is a directory; give the path of one scenario, a TOML file");
  const bytes = await buffer(createReadStream(file, { end: MAX_MIB << 20 }));
  if (bytes.length > MAX_MIB << 20) throw new Error(`this file is larger than the limit of ${MAX_MIB} MiB`);
  return bytes;
}

/**
 * Decodes UTF-8, or UTF-16 as Windows tools write it.
 *
 * @param {Uint8Array} bytes
 */
export function decode(bytes) {
  const [first, second] = bytes;
  if (first === 0xff || second === 0) return new TextDecoder("utf-16le").decode(bytes);
  return new TextDecoder(first === 0xfe || first === 0 ? "utf-16be" : "utf-8").decode(bytes);
}

/**
 * Puts the file before a message. A leading `LINE:COLUMN: ` within a block becomes the position in the file.
 *
 * @param {string} message
 * @param {string} file
 * @param {import("./blocks.js").Block} [block]
 */
export function locate(message, file, block) {
  const match = /^(\d+):(\d+): (.*)/s.exec(message);
  if (!block) return `${file}:${match ? "" : " "}${message}`;
  if (!match) return `${file}:${block.line}:1: ${message}`;
  const [line, column] = [Number(match[1]), Number(match[2])];
  const { indent = 0, places } = block.lines[line - 1] ?? {};
  const place = places ? (places[column - 1] ?? places.at(-1) ?? { line: block.line, column: 1 }) : { line: block.line + line, column: indent + column };
  return `${file}:${place.line}:${place.column}: ${match[3]}`;
}
