// Finds the documents and scenario files below the paths of a command.

import { accessSync, constants, existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { asciiOf, codeOf } from "./input.js";
import { isCopy } from "./site.js";
import { ownPaths } from "./written.js";

/** HTML is among them because reveal.js has its Markdown there. */
export const DOCUMENT = /\.(md|mdx|markdown|mdown|mkdn?|qmd|html?|rst)$/i;

/** @typedef {{ path: string, above: string[] }} Folder With the real paths of the folders through which it was reached. */

/**
 * The given files, and the documents and scenario files below the given directories.
 *
 * @param {string[]} paths
 */
export function filesOf(paths) {
  /** @type {Set<string>} */
  const skipped = new Set();
  return paths.flatMap((path) => (statSync(path, { throwIfNoEntry: false })?.isDirectory() ? filesBelow(path, skipped) : [path]));
}

/**
 * @param {string} directory
 * @param {Set<string>} skipped The real paths of the folders that have been read, and of Ringside's own files. This adds to them.
 */
function filesBelow(directory, skipped) {
  const files = [];
  /** @type {Folder[]} */
  const pending = [{ path: directory, above: [] }];
  for (let folder = pending.pop(); folder; folder = pending.pop()) {
    const real = realpathSync(folder.path);
    const isAncestor = folder.above.some((inner) => inner.startsWith(join(real, sep)));
    const isBuiltBySphinx = folder.above.length > 0 && existsSync(join(real, ".buildinfo"));
    if (skipped.has(real) || isAncestor || isBuiltBySphinx) continue;
    skipped.add(real);
    for (const own of isCopy(real) ? ownPaths(real) : []) skipped.add(join(real, own));

    for (const entry of readdirSync(real, { withFileTypes: true })) {
      const path = join(folder.path, entry.name);
      const isLink = entry.isSymbolicLink();
      if (entry.name.startsWith(".") || entry.name === "node_modules" || skipped.has(join(real, entry.name))) continue;
      if (isLink && !existsSync(path)) continue;
      const target = isLink ? statSync(path) : entry;
      if (target.isFile() && (DOCUMENT.test(path) || isScenario(path))) files.push(path);
      if (!target.isDirectory() || isForbidden(path, constants.R_OK | constants.X_OK)) continue;
      const inner = { path, above: [...folder.above, real] };
      // Links are read last, so that a folder that is reached both ways is reported under its own name.
      if (isLink) pending.unshift(inner);
      else pending.push(inner);
    }
  }
  return files.sort();
}

/**
 * Whether the user lacks a permission for something that a search has come across, such as a database's volume. Warns if so.
 *
 * @param {string} path
 * @param {number} mode
 */
function isForbidden(path, mode) {
  try {
    accessSync(path, mode);
    return false;
  } catch (error) {
    if (codeOf(error) !== "EACCES" && codeOf(error) !== "EPERM") throw error;
    console.error(`warning: skipped ${path}, which you have no permission to read`);
    return true;
  }
}

/**
 * Other TOML files, such as `book.toml`, are no scenarios.
 *
 * @param {string} path
 */
const isScenario = (path) =>
  /\.toml$/i.test(path) && !isForbidden(path, constants.R_OK) && /^[ \t]*(ringside\s*=\s*\d|\[\[step\]\])/m.test(asciiOf(readFileSync(path)));
