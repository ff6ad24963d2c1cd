// Reads files, and says where a mistake is.

import { createReadStream, statSync } from "node:fs";
import { buffer } from "node:stream/consumers";

const MAX_MIB = 64;

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/** @param {unknown} error Of a system call. */
export const codeOf = (error) => (error instanceof Error && "code" in error ? error.code : undefined);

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
 * The ASCII characters of a file in any encoding. They tell whether it concerns Ringside at all, and only then is it decoded.
 *
 * @param {Uint8Array} bytes
 */
export const asciiOf = (bytes) => Buffer.from(bytes.filter((byte) => byte > 0 && byte < 0x80)).toString();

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
