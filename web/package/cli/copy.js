// `ringside-player copy`: puts the site among the static files of a documentation project.

import { existsSync, lstatSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileNames, removeLeftovers, update } from "./disk.js";
import { readArguments } from "./input.js";
import { PAGE, RELEASE, SCRIPT, SITE, hasAuthorsPage, isCopy, namedByRelease, scriptWithStills, siteFiles } from "./site.js";
import { currentStills, drawStills, removeOtherStills } from "./stills.js";

/** @param {string[]} args */
export async function copy(args) {
  const { paths, repeated } = readArguments(args, ["stills"]);
  const [directory] = paths;
  if (!directory || paths.length > 1) throw new Error("copy needs one DIR, such as static/ringside, and --stills before each PATH");
  requireDirectory(directory);
  const copyFile = (/** @type {string} */ file) => update(join(directory, file), readFileSync(join(SITE, file)));

  // A new copy gets its release.json first, so that the next run recognises it after an interruption.
  if (!isCopy(directory)) {
    refuseToOverwrite(directory);
    copyFile(RELEASE);
  }
  const files = filesFor(directory);
  for (const file of files) if (file !== RELEASE && file !== SCRIPT) copyFile(file);
  const drawn = repeated.stills && (await drawStills(directory, repeated.stills));
  const keys = drawn ? drawn.keys : currentStills(directory);
  update(join(directory, SCRIPT), scriptWithStills(SITE, keys));
  removeOtherStills(directory, keys);
  removeOutdated(directory, files);
  // An upgrade replaces release.json last, since the previous one names the outdated files.
  copyFile(RELEASE);

  console.log(`Copied the site. Load ${join(directory, SCRIPT)} as a module script.`);
  if (drawn) console.log(drawn.summary);
}

/** @param {string} directory It may be missing, or a link. */
function requireDirectory(directory) {
  const target = statSync(resolve(directory), { throwIfNoEntry: false });
  if (target && !target.isDirectory()) throw new Error(`${directory}: this is a file; give a directory`);
  if (!target && lstatSync(resolve(directory), { throwIfNoEntry: false })) {
    throw new Error(`${directory}: this link leads nowhere; create the directory that it names`);
  }
}

/** @param {string} directory */
function refuseToOverwrite(directory) {
  const taken = readdirSync(SITE).sort().find((name) => existsSync(join(directory, name)));
  if (taken) throw new Error(`${join(directory, taken)} would be overwritten; ${ownDirectory(directory)}`);
}

/** @param {string} directory */
const ownDirectory = (directory) => `give the site its own directory, such as ${join(directory, "ringside")}`;

/**
 * The files of the site that go into this copy. Warns if the playground is not among them.
 *
 * @param {string} directory
 */
function filesFor(directory) {
  // Documentation tools would make a page of a Markdown file.
  const files = siteFiles().filter((file) => !file.endsWith(".md"));
  if (!hasAuthorsPage(directory)) return files;
  console.error(`warning: kept your ${join(directory, PAGE)}, so "Open in Ringside" leads there and not to the playground; ${ownDirectory(directory)}`);
  return files.filter((file) => file !== PAGE);
}

/**
 * @param {string} directory
 * @param {string[]} files Those of this release.
 */
function removeOutdated(directory, files) {
  const previous = namedByRelease(directory);
  for (const name of fileNames(directory)) {
    if (previous.includes(name) && !files.includes(name)) rmSync(join(directory, name), { force: true });
  }
  for (const folder of new Set(files.map(dirname))) removeLeftovers(join(directory, folder));
}
