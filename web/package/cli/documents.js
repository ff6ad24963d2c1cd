// Goes through the scenarios of files and folders, and reports the mistakes in them.

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { markdownBlocks, restructuredTextBlocks } from "./blocks.js";
import { htmlBlocks } from "./html.js";
import { decode, locate, messageOf, readBytes } from "./input.js";
import { isCopiedSite } from "./site.js";
import { FailedRun } from "./trial.js";

/** @import { Block } from "./blocks.js" */
/** @typedef {{ file: string, text: string, bytes: Uint8Array, block?: Block }} Found Without a block, it is the whole file. */

/** HTML is among them because reveal.js has its Markdown there. */
const DOCUMENT = /\.(md|mdx|markdown|qmd|html?|rst)$/i;
/** A line that mdBook, Hugo, Jinja or the snippets of MkDocs replace. */
const INCLUDE = /^\s*(\{\{|\{%|--8<--)/;

/**
 * Visits each scenario. Prints what a visit throws, with its place, and sets the exit status.
 *
 * @param {string[]} paths
 * @param {(found: Found) => Promise<void>} visit
 */
export async function visitScenarios(paths, visit) {
  const files = paths.flatMap((path) => (statSync(path, { throwIfNoEntry: false })?.isDirectory() ? filesIn(path) : [path]));
  let [scenarios, errors, status] = [0, 0, 0];
  /** @type {(error: unknown, file: string, block?: Block) => void} */
  const report = (error, file, block) => {
    console.error(`error: ${locate(messageOf(error), file, block)}`);
    errors += 1;
    status = Math.max(status, error instanceof FailedRun ? 1 : 2);
  };
  for (const file of files) {
    const bytes = await readBytes(file).catch((error) => report(error, file));
    if (!bytes) continue;
    const blocks = DOCUMENT.test(file) ? blocksIn(file, decode(bytes)) : [undefined];
    if (blocks.length === 0 && paths.includes(file)) console.error(`warning: ${file} has no scenario`);
    for (const block of blocks) {
      scenarios += 1;
      try {
        const text = block ? block.lines.map((line) => line.text).join("\n") : decode(bytes);
        await visit({ file, text, bytes, block });
      } catch (error) {
        const included = block?.lines.findIndex(({ text }) => INCLUDE.test(text)) ?? -1;
        const advice = `${included + 1}:1: your documentation tool fills in this line; run this command on the built site, after each build`;
        report(included < 0 ? error : advice, file, block);
      }
    }
  }
  process.exitCode = status;
  return { files: files.length, scenarios, errors };
}

/** @type {(file: string, document: string) => Block[]} */
function blocksIn(file, document) {
  if (/\.rst$/i.test(file)) return restructuredTextBlocks(document);
  return [...markdownBlocks(document), ...(/\.html?$/i.test(file) ? htmlBlocks(document) : [])];
}

/** @type {(number: number, noun: string) => string} */
export const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;

/**
 * The documents and scenario files below a directory. Other TOML files, such as `book.toml`, are left out.
 *
 * @param {string} directory
 * @returns {string[]}
 */
function filesIn(directory) {
  const found = readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.name.startsWith(".") || entry.name === "node_modules") return [];
    if (entry.isDirectory()) return isCopiedSite(path) ? [] : filesIn(path);
    const isScenario = /\.toml$/i.test(path) && /^[ \t]*(ringside\s*=\s*\d|\[\[step\]\])/m.test(decode(readFileSync(path)));
    return isScenario || DOCUMENT.test(path) ? [path] : [];
  });
  return found.sort();
}
