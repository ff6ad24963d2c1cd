// `ringside-player copy`: puts the site among the static files of a documentation project.

import { cpSync, existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { readArguments } from "./input.js";
import { isCopiedSite } from "./site.js";
import { drawStills, keepStills } from "./stills.js";

const SITE = new URL("../site", import.meta.url);
/** The files whose names change with each release. */
const HASHED = /^(ringside-web|page|icon)-[0-9a-f]{12,16}(_bg)?\.(js|wasm|css|svg)$/;

/** @param {string[]} args */
export async function copy(args) {
  const { paths, repeated } = readArguments(args, ["stills"]);
  const [directory] = paths;
  if (!directory || paths.length > 1) throw new Error("copy needs one DIR, such as static/ringside, and --stills before each PATH");
  if (statSync(directory, { throwIfNoEntry: false })?.isFile()) throw new Error(`${directory}: this is a file; give a directory`);
  const names = readdirSync(SITE);
  const taken = !isCopiedSite(directory) && names.find((name) => existsSync(join(directory, name)));
  if (taken) {
    const better = join(directory, "ringside");
    throw new Error(`${join(directory, taken)} would be overwritten; give the site its own directory, such as ${better}`);
  }
  const outdated = isCopiedSite(directory) ? readdirSync(directory).filter((name) => HASHED.test(name) && !names.includes(name)) : [];
  // Documentation tools would make a page of a Markdown file.
  cpSync(SITE, directory, { recursive: true, filter: (source) => !source.endsWith(".md") });
  for (const name of outdated) rmSync(join(directory, name));
  keepStills(directory, () => true);
  console.log(`Copied the site. Load ${join(directory, "ringside.js")} as a module script.`);
  if (repeated.stills) await drawStills(directory, repeated.stills);
}
