// The site in the package, and which files of a copy belong to it.

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { asciiOf } from "./input.js";

/** It may lie in one of Yarn's zip files, where `cpSync` does not work. */
export const SITE = join(import.meta.dirname, "..", "site");
export const RELEASE = "release.json";
export const SCRIPT = "ringside.js";
export const PAGE = "index.html";

/**
 * The files of the package's site, relative to it.
 *
 * @returns {string[]}
 */
export function siteFiles(folder = "") {
  const paths = readdirSync(join(SITE, folder)).sort().map((name) => join(folder, name));
  return paths.flatMap((path) => (statSync(join(SITE, path)).isDirectory() ? siteFiles(path) : [path]));
}

/** @param {string} path */
export const textAt = (path) => (statSync(path, { throwIfNoEntry: false })?.isFile() ? asciiOf(readFileSync(path)) : undefined);

/**
 * Other tools have a release.json too, but only Ringside's names its glue code.
 *
 * @param {string} directory
 */
export const isCopy = (directory) => /"glue"\s*:\s*"ringside-web-/.test(textAt(join(directory, RELEASE)) ?? "");

/**
 * The files that a copy's release.json names. It is not parsed, so that a copy with a merge conflict can be replaced too.
 *
 * @param {string} directory
 */
export const namedByRelease = (directory) => textAt(join(directory, RELEASE))?.match(/(?<=")[\w-]+\.(js|wasm|css)(?=")/g)?.slice() ?? [];

/**
 * Whether the index.html of a copy is the author's, and not the playground of some release.
 *
 * @param {string} directory
 */
export function hasAuthorsPage(directory) {
  const page = textAt(join(directory, PAGE));
  return page !== undefined && !/ringside-web-[0-9a-f]+(_bg\.wasm|\.js)/.test(page);
}

/** @type {(site: string) => string} */
export const versionOf = (site) => JSON.parse(readFileSync(join(site, RELEASE), "utf8")).version;

/**
 * A site's ringside.js, which tells its players that it has these stills.
 *
 * @param {string} site
 * @param {string[]} keys
 */
export function scriptWithStills(site, keys) {
  const line = /^const STILLS = .*/m;
  const script = readFileSync(join(site, SCRIPT), "utf8");
  if (!line.test(script)) throw new Error(`${join(site, SCRIPT)} has no list of stills`);
  return Buffer.from(script.replace(line, `const STILLS = ${JSON.stringify({ release: versionOf(site), keys })};`));
}
