// The stills in a copy of the site: draws those that are missing, and removes those that are outdated.

import { existsSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { choosesMoments, option } from "../embed/attributes.js";
import { fenceOptions } from "../embed/fences.js";
import { suitsFigure } from "../embed/figures.js";
import { dedented, stillKey, stillPath } from "../embed/key.js";
import init from "../node.js";
import { isBuiltInTag } from "./blocks.js";
import { fileNames, removeLeftovers, update } from "./disk.js";
import { count, visitScenarios } from "./documents.js";
import { locate, messageOf } from "./input.js";
import { record } from "./record.js";
import { SITE, versionOf } from "./site.js";
import { checkBlock, lookAt } from "./trial.js";

/** @import { Attributed } from "../embed/types.js" */
/** @import { Found } from "./documents.js" */

/** The name of a still, with its release and its key: see `stillPath`. */
const NAME = /^([0-9a-f]{16})-([0-9a-f]{16})\.json$/;

/**
 * Gives the copy in `directory` a still for each fence of these documents and folders. Returns the keys of those stills.
 *
 * @param {string} directory
 * @param {string[]} paths
 */
export async function drawStills(directory, paths) {
  await init();
  const before = new Set(currentStills(directory));
  /** @type {Set<string>} */
  const needed = new Set();
  let fences = 0;
  const { errors } = await visitScenarios(paths, async (found) => {
    if (!found.block && !paths.includes(found.file)) return;
    fences += 1;
    showProgress(`Fence ${fences}: ${found.file}`);
    const key = await provideStill(directory, found).finally(() => showProgress(""));
    if (key) needed.add(key);
  });
  const keys = [...needed].sort();
  const kept = keys.filter((key) => before.has(key)).length;
  return { keys, summary: `Drew ${count(keys.length - kept, "figure")}${kept > 0 ? `, and kept ${kept}` : ""}: ${count(errors, "error")}.` };
}

/**
 * The keys of the stills that a copy has for the package's release.
 *
 * @param {string} directory
 */
export const currentStills = (directory) => stillsIn(directory).filter(({ isCurrent }) => isCurrent).map(({ key }) => key);

/**
 * Removes all stills but the current ones with these keys. Files that are no stills stay.
 *
 * @param {string} directory
 * @param {string[]} keys
 */
export function removeOtherStills(directory, keys) {
  const needed = new Set(keys);
  for (const { path, key, isCurrent } of stillsIn(directory)) if (!isCurrent || !needed.has(key)) rmSync(path, { force: true });
  removeLeftovers(folderOfStills(directory));
}

/** @param {string} directory */
const folderOfStills = (directory) => join(directory, dirname(stillPath("", "")));

/** @param {string} directory */
function stillsIn(directory) {
  const folder = folderOfStills(directory);
  const current = versionOf(SITE);
  return fileNames(folder).flatMap((name) => {
    const [, release, key] = NAME.exec(name) ?? [];
    return key ? [{ path: join(folder, name), key, isCurrent: release === current }] : [];
  });
}

/**
 * Checks a scenario, and draws its still unless the copy has it. Returns the still's key, if there is to be one.
 *
 * @param {string} directory
 * @param {Found} found
 */
async function provideStill(directory, { file, text, block }) {
  if (!isBuiltInTag(block)) await checkBlock(text, () => {});
  const attributes = block?.attributes ?? new Map(fenceOptions(text).map(({ name, value }) => [name, value]));
  /** @type {Attributed} */
  const player = { getAttribute: (name) => attributes.get(name) ?? null };
  if (!needsStill(player)) return undefined;
  const key = stillKey(option(player, "scenario") ? "" : text, player);
  const path = join(directory, stillPath(versionOf(SITE), key));
  if (existsSync(path)) return key;
  // The text was checked with its indentation, for the columns of mistakes. A page has it without.
  const still = await lookAt(dedented(text), attributes, (cluster) => record(cluster, player)).catch((error) => {
    if (!block?.attributes) throw error;
    // A template or a script may yet replace a tag's attributes, so they fail no build.
    showProgress("");
    console.error(`warning: ${locate(`this player gets no still: ${messageOf(error)}`, file, block)}`);
  });
  if (!still) return undefined;
  update(path, Buffer.from(JSON.stringify(still)));
  return key;
}

/**
 * A lesson or a challenge has no one picture, a ready-made figure comes before a still, and the file of `src` may change.
 * @param {Attributed} player
 */
function needsStill(player) {
  const hasFigure = option(player, "figure") ?? (option(player, "scenario") && suitsFigure(player));
  return !choosesMoments(option(player, "controls")) && !hasFigure && !option(player, "src");
}

/** @param {string} line Replaces the last one. */
function showProgress(line) {
  if (!process.stderr.isTTY) return;
  process.stderr.cursorTo(0);
  process.stderr.clearLine(1);
  process.stderr.write(line.slice(0, (process.stderr.columns || 80) - 1));
}
