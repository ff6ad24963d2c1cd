// Goes through the scenarios of files and folders, and reports the mistakes in them.

import { Cluster, decode } from "../glue.js";
import { INCLUDE, isBuiltInTag, textOf, wholeDocument } from "./blocks.js";
import { DOCUMENT, filesOf } from "./folders.js";
import { htmlBlocks } from "./html.js";
import { asciiOf, locate, messageOf, readBytes } from "./input.js";
import { markdownBlocks } from "./markdown.js";
import { restructuredTextBlocks } from "./rst.js";
import { FailedRun } from "./trial.js";

/** @import { Block } from "./blocks.js" */
/** @typedef {{ file: string, text: string, block?: Block }} Found Without a block, it is the whole file. */

/**
 * Visits each scenario. Prints what a visit throws, with its place, and sets the exit status.
 *
 * @param {string[]} paths
 * @param {(found: Found) => Promise<void>} visit
 */
export async function visitScenarios(paths, visit) {
  const files = filesOf(paths);
  let [scenarios, errors, status] = [0, 0, 0];
  /** @type {(error: unknown, file: string, block?: Block) => void} */
  const report = (error, file, block) => {
    console.error(`error: ${locate(messageOf(error), file, block)}`);
    errors += 1;
    status = Math.max(status, error instanceof FailedRun ? 1 : 2);
  };
  for (const file of files) {
    const all = await scenariosIn(file).catch((error) => report(error, file));
    if (all?.length === 0 && paths.includes(file)) console.error(`warning: ${file} has no scenario`);
    for (const found of all ?? []) {
      const { block } = found;
      if (!isBuiltInTag(block)) scenarios += 1;
      try {
        await visit(found);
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

/**
 * @param {string} file
 * @returns {Promise<Found[]>}
 */
async function scenariosIn(file) {
  const bytes = await readBytes(file);
  if (!DOCUMENT.test(file)) return [{ file, text: Cluster.fileText(bytes) }];
  try {
    return blocksIn(file, decode(bytes)).map((block) => ({ file, text: textOf(block), block }));
  } catch (error) {
    // The encoding of a document without a scenario is not ours to complain about.
    if (blocksIn(file, asciiOf(bytes)).every(isBuiltInTag)) return [];
    throw error;
  }
}

/** @type {(file: string, document: string) => Block[]} */
function blocksIn(file, document) {
  const whole = wholeDocument(document);
  if (/\.rst$/i.test(file)) return restructuredTextBlocks(whole);
  return /\.html?$/i.test(file) ? [...markdownBlocks(whole, () => []), ...htmlBlocks(document)] : markdownBlocks(whole);
}

/** @type {(number: number, noun: string) => string} */
export const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;
