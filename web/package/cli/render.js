// `ringside-player render`: the SVG figures of `ringside render`.

import { writeFileSync } from "node:fs";
import { extname } from "node:path";
import { Figure } from "../glue.js";
import init from "../node.js";
import { locate, messageOf, readArguments, readBytes } from "./input.js";

/** @param {string[]} args */
export async function render(args) {
  const { options, paths } = readArguments(args, ["at", "from", "view", "versus", "theme", "size", "out"], ["bare"]);
  const { out = "-", ...drawing } = options;
  if (paths.length !== 1) throw new Error("render needs one FILE: a scenario, or - for standard input");
  if (!["", ".svg"].includes(extname(out).toLowerCase())) {
    throw new Error(`--out ${out} must end in .svg; for PNG, use the native command line: ringside render`);
  }
  await init();
  const figure = await open(paths[0]);
  for (const [name, value = ""] of Object.entries(drawing)) figure.set(name, value);
  if (out === "-") process.stdout.write(figure.svg());
  else writeFileSync(out, figure.svg());
}

/** @param {string} file */
async function open(file) {
  try {
    return new Figure(await readBytes(file));
  } catch (cause) {
    throw new Error(locate(messageOf(cause), file), { cause });
  }
}
