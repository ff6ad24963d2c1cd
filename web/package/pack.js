// `node pack.js DIST FOLDER` assembles the package in a new FOLDER, ready for `npm pack`. DIST is the built page.
// Run `npm ci` here first.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { SCRIPT, scriptWithStills } from "./cli/site.js";

const SOURCES = [
  "README.md", "index.js", "node.js", "element.js", "cli", "types",
  "../../static/embed", "../../LICENSE-MIT", "../../LICENSE-APACHE",
];

/**
 * The text of a file with one part replaced, which must be there.
 *
 * @param {string} file
 * @param {string} part
 * @param {string} replacement
 */
function replaced(file, part, replacement) {
  const text = readFileSync(file, "utf8");
  if (!text.includes(part)) throw new Error(`${file} no longer contains ${part}; update pack.js`);
  return text.replace(part, replacement);
}

const [dist, folder] = process.argv.slice(2);
if (!folder) throw new Error("usage: node pack.js DIST FOLDER");

mkdirSync(folder);
for (const source of SOURCES) cpSync(new URL(source, import.meta.url), join(folder, basename(source)), { recursive: true });
cpSync(new URL("../../static/export/html.js", import.meta.url), join(folder, "export", "html.js"));
// The tarball includes its dependencies, so that it installs without a registry.
/** @type {{ packages: Record<string, { inBundle?: boolean }> }} */
const lock = JSON.parse(readFileSync(new URL("package-lock.json", import.meta.url), "utf8"));
for (const [path, { inBundle }] of Object.entries(lock.packages)) {
  if (inBundle) cpSync(new URL(path, import.meta.url), join(folder, path), { recursive: true });
}
// The package is for other people's documentation, so it has neither the manual, nor its stills, nor links to it.
cpSync(dist, join(folder, "site"), { recursive: true, filter: (source) => !["manual", "stills"].includes(relative(dist, source)) });
writeFileSync(join(folder, "site", SCRIPT), scriptWithStills(dist, []));
const page = readFileSync(join(dist, "index.html"), "utf8").split("\n");
writeFileSync(join(folder, "site", "index.html"), page.filter((line) => !line.includes('href="manual/')).join("\n"));

/** @type {{ glue: string, wasm: string }} */
const release = JSON.parse(readFileSync(join(dist, "release.json"), "utf8"));
// The build renames the wasm, and bundlers refuse a URL that leads nowhere.
const glue = replaced(join(dist, release.glue), "new URL('ringside-web_bg.wasm', import.meta.url)", "wasmUrl()");
const wasmUrl = `export const wasmUrl = () => new URL("./site/${release.wasm}", import.meta.url);`;
writeFileSync(join(folder, "glue.js"), `${glue}\n${wasmUrl}\n`);

// The element fetches this style sheet as text. Under a .css name, webpack's loaders would turn it into a script.
const figures = join(folder, "embed", "figures.js");
cpSync(join(dist, "figure.css"), join(folder, "figure-css.txt"));
writeFileSync(figures, replaced(figures, '"../figure.css"', '"../figure-css.txt"'));

/** @type {object} */
const manifest = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));
const packed = { ...manifest, scripts: undefined, devDependencies: undefined };
writeFileSync(join(folder, "package.json"), `${JSON.stringify(packed, null, 2)}\n`);
