// The stills in a copy of the site: draws those that are missing, and removes those that are outdated.

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { choosesMoments, option } from "../embed/attributes.js";
import { fenceOptions } from "../embed/fences.js";
import { suitsFigure } from "../embed/figures.js";
import { dedented, stillKey, stillPath } from "../embed/key.js";
import init from "../node.js";
import { count, visitScenarios } from "./documents.js";
import { record } from "./record.js";
import { listStills, releaseOf } from "./site.js";
import { checkBlock } from "./trial.js";

/** @import { Attributed } from "../embed/types.js" */

/** The name of a still, with its release and its key: see `stillPath`. */
const NAME = /^([0-9a-f]{16})-([0-9a-f]{16})\.json$/;

/**
 * Gives the site in `directory` a still for each fence of these documents and folders, and no others.
 *
 * @param {string} directory
 * @param {string[]} paths
 */
export async function drawStills(directory, paths) {
  await init();
  const release = releaseOf(directory);
  /** @type {Set<string>} */
  const needed = new Set();
  let [fences, drawn] = [0, 0];
  const { errors } = await visitScenarios(paths, async ({ file, text, block }) => {
    if (!block && !paths.includes(file)) return;
    const player = playerOf(text);
    fences += 1;
    showProgress(`Fence ${fences}: ${file}`);
    try {
      const key = stillKey(option(player, "scenario") ? "" : text, player);
      const path = join(directory, stillPath(release, key));
      await checkBlock(text, () => {});
      if (!needsStill(player)) return;
      if (!existsSync(path)) {
        // The text was checked with its indentation, for the columns of mistakes. A page has it without.
        save(path, await checkBlock(dedented(text), (cluster) => record(cluster, player)));
        drawn += 1;
      }
      needed.add(key);
    } finally {
      showProgress("");
    }
  });
  keepStills(directory, (key) => needed.has(key));
  const kept = needed.size > drawn ? `, and kept ${needed.size - drawn}` : "";
  console.log(`Drew ${count(drawn, "figure")}${kept}: ${count(errors, "error")}.`);
}

/**
 * Lists the needed stills of the site's release, and removes all others. Files that are no stills stay.
 *
 * @param {string} directory
 * @param {(key: string) => boolean} isNeeded
 */
export function keepStills(directory, isNeeded) {
  const release = releaseOf(directory);
  const folder = dirname(join(directory, stillPath(release, "")));
  const keys = [];
  for (const name of existsSync(folder) ? readdirSync(folder).sort() : []) {
    const [, of, key] = NAME.exec(name) ?? [];
    if (key && of === release && isNeeded(key)) keys.push(key);
    else if (key) rmSync(join(folder, name));
  }
  listStills(directory, keys);
}

/** @type {(fence: string) => Attributed} */
function playerOf(fence) {
  const options = fenceOptions(fence);
  return { getAttribute: (wanted) => options.findLast(({ name }) => name === wanted)?.value ?? null };
}

/**
 * A lesson or a challenge has no one picture, and a ready-made figure comes before a still.
 * @param {Attributed} player
 */
const needsStill = (player) =>
  !choosesMoments(option(player, "controls")) && !option(player, "figure") && !(option(player, "scenario") && suitsFigure(player));

/**
 * A later run keeps the file, so an interrupted one must not leave half of it.
 *
 * @param {string} path
 * @param {import("../embed/types.js").Still} still
 */
function save(path, still) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.part`, JSON.stringify(still));
  renameSync(`${path}.part`, path);
}

/** @param {string} line Replaces the last one. */
function showProgress(line) {
  if (!process.stderr.isTTY) return;
  process.stderr.cursorTo(0);
  process.stderr.clearLine(1);
  process.stderr.write(line.slice(0, (process.stderr.columns || 80) - 1));
}
