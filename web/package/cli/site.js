// A copy of the site, and the list of stills in its ringside.js.

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** @param {string} directory */
export const isCopiedSite = (directory) => ["ringside.js", "release.json"].every((name) => existsSync(join(directory, name)));

/** @type {(directory: string) => string} */
export const releaseOf = (directory) => JSON.parse(readFileSync(join(directory, "release.json"), "utf8")).version;

/**
 * Tells a site's players which stills it has.
 *
 * @param {string} directory
 * @param {string[]} keys
 */
export function listStills(directory, keys) {
  const [file, line] = [join(directory, "ringside.js"), /^const STILLS = .*/m];
  const script = readFileSync(file, "utf8");
  if (!line.test(script)) throw new Error(`${file} has no list of stills`);
  writeFileSync(file, script.replace(line, `const STILLS = ${JSON.stringify({ release: releaseOf(directory), keys })};`));
}
