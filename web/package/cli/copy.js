// `ringside-player copy`: puts the site among the static files of a documentation project.

import { existsSync, lstatSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { readArguments } from "./arguments.js";
import { fileNames, removeLeftovers, setAside, update } from "./disk.js";
import { PAGE, RELEASE, SCRIPT, SITE, hasAuthorsPage, isCopy, namedByRelease, scriptWithStills, siteFiles } from "./site.js";
import { currentStills, drawStills, removeOtherStills } from "./stills.js";
import { LIST, Written } from "./written.js";

/** @param {string[]} args */
export async function copy(args) {
  const { paths, repeated } = readArguments(args, ["stills"]);
  const [directory] = paths;
  if (!directory || paths.length > 1) throw new Error("copy needs one DIR, such as static/ringside, and --stills before each PATH");
  requireDirectory(directory);
  // Documentation tools would make a page of a Markdown file.
  const files = siteFiles().filter((file) => !file.endsWith(".md"));
  const copyFile = (/** @type {string} */ file) => update(join(directory, file), readFileSync(join(SITE, file)));

  // A new copy gets its release.json first, so that the next run recognises it after an interruption.
  if (!isCopy(directory)) {
    refuseToOverwrite(directory);
    copyFile(RELEASE);
  }
  const written = new Written(directory);
  const kept = protectEdits(directory, files.filter((file) => written.isEdited(file)));
  written.begin();
  for (const file of files) if (![RELEASE, SCRIPT, ...kept].includes(file)) copyFile(file);
  const drawn = repeated.stills && (await drawStills(directory, repeated.stills));
  const keys = drawn ? drawn.keys : currentStills(directory);
  update(join(directory, SCRIPT), scriptWithStills(SITE, keys));
  removeOtherStills(directory, keys);
  removeOutdated(directory, files, written);
  // An upgrade replaces release.json after the other files, since the previous one names the outdated ones.
  copyFile(RELEASE);
  written.finish(kept);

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
  const taken = [...readdirSync(SITE), LIST].sort().find((name) => existsSync(join(directory, name)));
  if (taken) throw new Error(`${join(directory, taken)} would be overwritten; ${ownDirectory(directory)}`);
}

/** @param {string} directory */
const ownDirectory = (directory) => `give the site its own directory, such as ${join(directory, "ringside")}`;

/**
 * Names each edited file. Returns those that stay as they are. The scripts of a release work only with each other, and its licences
 * go with them, so an edited one of these is set aside instead.
 *
 * @param {string} directory
 * @param {string[]} edited
 */
function protectEdits(directory, edited) {
  const mustMatch = (/** @type {string} */ file) => file === RELEASE || /\.(js|wasm)$|\blicences\b/.test(file);
  for (const file of edited) {
    const path = join(directory, file);
    if (mustMatch(file)) {
      console.error(`warning: restored ${path}, which must match the rest of this release; your version is now ${setAside(path)}`);
    } else if (file === PAGE && hasAuthorsPage(directory)) {
      console.error(`warning: kept your ${path}, so "Open in Ringside" leads there and not to the playground; ${ownDirectory(directory)}`);
    } else {
      console.error(`warning: kept your ${path}, which differs from Ringside's; to update it, delete it and run this command again`);
    }
  }
  return edited.filter((file) => !mustMatch(file));
}

/**
 * @param {string} directory
 * @param {string[]} files Those of this release.
 * @param {Written} written
 */
function removeOutdated(directory, files, written) {
  const previous = namedByRelease(directory);
  for (const name of fileNames(directory).filter((name) => previous.includes(name) && !files.includes(name))) {
    if (written.isEdited(name)) console.error(`warning: kept your ${join(directory, name)}, which this release no longer uses`);
    else rmSync(join(directory, name), { force: true });
  }
  for (const folder of new Set(files.map(dirname))) removeLeftovers(join(directory, folder));
}
