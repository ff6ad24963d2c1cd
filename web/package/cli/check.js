// `ringside-player check`: finds at build time the mistakes that a player would show to readers.

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { mistakeIn } from "../embed/attributes.js";
import { fenceOptions } from "../embed/fences.js";
import { Cluster, ScenarioFile } from "../glue.js";
import init from "../node.js";
import { markdownBlocks, restructuredTextBlocks } from "./blocks.js";
import { isCopiedSite } from "./copy.js";
import { decode, locate, messageOf, readArguments, readBytes } from "./input.js";

/** HTML is among them because reveal.js has its Markdown there. */
const DOCUMENT = /\.(md|mdx|markdown|qmd|html?|rst)$/i;
/** A share link, which a block may hold instead of a scenario. */
const LINK = /^\s*\S*#(s=|v\d+\.)\S*\s*$/;

class FailedExpectation extends Error {}

/** @param {string[]} args */
export async function check(args) {
  const { paths } = readArguments(args);
  if (paths.length === 0) throw new Error("check needs a FILE: a scenario, a document, or a directory of them");
  await init();
  const files = paths.flatMap((path) => (statSync(path, { throwIfNoEntry: false })?.isDirectory() ? filesIn(path) : [path]));
  let [scenarios, errors, status] = [0, 0, 0];
  /** @type {(error: unknown, file: string, block?: import("./blocks.js").Block) => void} */
  const report = (error, file, block) => {
    console.error(`error: ${locate(messageOf(error), file, block)}`);
    errors += 1;
    status = Math.max(status, error instanceof FailedExpectation ? 1 : 2);
  };
  for (const file of files) {
    const bytes = await readBytes(file).catch((error) => report(error, file));
    if (!bytes) continue;
    const blocksOf = /\.rst$/i.test(file) ? restructuredTextBlocks : markdownBlocks;
    for (const block of DOCUMENT.test(file) ? blocksOf(decode(bytes)) : [undefined]) {
      scenarios += 1;
      try {
        if (block) checkBlock(block.lines.map(({ text }) => text).join("\n"));
        else checkScenario(bytes);
      } catch (error) {
        report(error, file, block);
      }
    }
  }
  console.log(`Checked ${count(scenarios, "scenario")} in ${count(files.length, "file")}: ${count(errors, "error")}.`);
  process.exitCode = status;
}

/** @type {(number: number, noun: string) => string} */
const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;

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

/** @param {Uint8Array} bytes */
function checkScenario(bytes) {
  const scenario = new ScenarioFile(bytes);
  const failed = scenario.failedExpectation();
  scenario.free();
  if (failed) throw new FailedExpectation(`an expectation does not hold: ${failed}`);
}

/** @param {string} text */
function checkBlock(text) {
  const options = fenceOptions(text);
  const builtIn = options.findLast(({ name }) => name === "scenario");
  const source = builtIn ? `#s=${builtIn.value}` : text;
  if (LINK.test(source)) Cluster.open(source).free();
  else checkScenario(new TextEncoder().encode(text));
  for (const { name, value, line, column } of options) {
    try {
      checkOption(source, name, value);
    } catch (cause) {
      throw new Error(`${line}:${column}: ${messageOf(cause)}`, { cause });
    }
  }
}

/**
 * Makes the calls that the player makes for an option.
 *
 * @param {string} source
 * @param {string} name
 * @param {string} value
 */
function checkOption(source, name, value) {
  const mistake = mistakeIn(name, value);
  if (mistake) throw new Error(mistake);
  const cluster = Cluster.open(source, name === "seed" ? value : undefined);
  try {
    if (name === "at") cluster.headFor(value);
    if (name === "versus") cluster.compare(value);
    if (name === "view") cluster.picture(640, 400, value, undefined, false);
    if (name === "step") {
      while (!cluster.lookAhead());
      const { length } = cluster.markers();
      if (Number(value) > length) throw new Error(`there is no step ${value}; this scenario has ${length}`);
    }
  } finally {
    cluster.free();
  }
}
