// `ringside-player render`: the SVG figures of `ringside render`, and players as HTML files.

import { existsSync, fstatSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { extname } from "node:path";
import { html } from "../export/html.js";
import { Cluster, Figure } from "../glue.js";
import init from "../node.js";
import { readArguments } from "./arguments.js";
import { locate, messageOf, readBytes } from "./input.js";

/** @param {string[]} args */
export async function render(args) {
  const { options, paths } = readArguments(args, ["at", "from", "view", "versus", "case", "hide", "node", "duration", "caption", "theme", "size", "out"], ["bare", "heading", "words"]);
  const { out = "-", words, ...drawing } = options;
  if (paths.length !== 1) throw new Error("render needs one FILE: a scenario, or - for standard input");
  if (out !== "-" && isInput(out, paths[0])) throw new Error(`--out ${out} is the scenario itself; give another file`);
  const format = extname(out).toLowerCase();
  if (!["", ".svg", ".html", ".htm"].includes(format)) {
    throw new Error(`--out ${out} must end in .svg or .html; for PNG and GIF, use the native command line: ringside render`);
  }
  await init();
  const bytes = await located(paths[0], () => readBytes(paths[0]));
  const figure = await located(paths[0], () => new Figure(bytes));
  for (const [name, value = ""] of Object.entries(drawing)) figure.set(name, value);
  if (words !== undefined) {
    if (options.out) throw new Error("--words prints a table instead of a figure; leave out --out");
    process.stdout.write(figure.words());
    return;
  }
  // For an HTML file, drawing it finds the mistakes that a reader would meet.
  const svg = figure.svg();
  if (!format.startsWith(".htm")) for (const warning of figure.warnings()) console.error(`warning: ${warning}`);
  const player = () => html(site(), { fence: Cluster.fileText(bytes), title: figure.title(), lang: figure.lang(), options: drawing });
  if (out === "-") process.stdout.write(svg);
  else writeFileSync(out, format.startsWith(".htm") ? await located(paths[0], player) : svg);
}

/**
 * Whether `out` is the input: by any path, through a link, or redirected to standard input.
 * @param {string} out
 * @param {string} input
 */
function isInput(out, input) {
  // On Windows, the number of a file has more bits than a float keeps.
  const how = /** @type {const} */ ({ bigint: true, throwIfNoEntry: false });
  const written = statSync(out, how);
  // A terminal may be both input and output.
  if (!written?.isFile()) return false;
  const read = input === "-" ? fstatSync(0, how) : statSync(input, how);
  return read?.dev === written.dev && read.ino === written.ino;
}

/** @returns {import("../export/html.js").Site} */
function site() {
  const file = (/** @type {string} */ name) => new URL(`../site/${name}`, import.meta.url);
  const { glue } = JSON.parse(readFileSync(file("release.json"), "utf8"));
  return { glue, read: async (name) => (existsSync(file(name)) ? new Uint8Array(readFileSync(file(name))) : undefined) };
}

/**
 * Names the file in what `action` throws.
 * @template T
 * @param {string} file
 * @param {() => T} action
 */
async function located(file, action) {
  try {
    return await action();
  } catch (cause) {
    throw new Error(locate(messageOf(cause), file), { cause });
  }
}
