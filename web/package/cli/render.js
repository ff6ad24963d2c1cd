// `ringside-player render`: the SVG figures of `ringside render`.

import { writeFileSync } from "node:fs";
import { extname } from "node:path";
import { ScenarioFile } from "../glue.js";
import init from "../node.js";
import { locate, messageOf, readArguments, readBytes } from "./input.js";

/** @param {string[]} args */
export async function render(args) {
  const { options, paths } = readArguments(args, ["at", "view", "versus", "theme", "size", "out"]);
  const { at, view, versus, theme, size, out = "-" } = options;
  if (paths.length !== 1) throw new Error("render needs one FILE: a scenario, or - for standard input");
  if (theme && theme !== "light" && theme !== "dark") throw new Error(`--theme ${theme} is neither light nor dark`);
  if (!["", ".svg"].includes(extname(out).toLowerCase())) {
    throw new Error(`--out ${out} must end in .svg; for PNG, use the native command line: ringside render`);
  }
  const [width, height] = size ? readSize(size) : [];
  await init();
  const svg = (await open(paths[0])).render(at, view, theme ? theme === "dark" : undefined, width, height, versus);
  if (out === "-") process.stdout.write(svg);
  else writeFileSync(out, svg);
}

/** @param {string} file */
async function open(file) {
  try {
    return new ScenarioFile(await readBytes(file));
  } catch (cause) {
    throw new Error(locate(messageOf(cause), file), { cause });
  }
}

/** @param {string} size */
function readSize(size) {
  const sides = /^(\d+)[x×](\d+)$/.exec(size)?.slice(1).map(Number);
  if (sides?.every((side) => side >= 100 && side <= 10_000)) return sides;
  throw new Error(`--size ${size} is not a size; write it like 640x480, each side from 100 to 10000`);
}
