// What the tests of the commands share.

import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

export const SCENARIO = 'ringside = 1\n[[step]]\nat = "1ms"\nput = { key = "cart", value = "milk" }\n';
export const TYPO = "ringside = 1\n[cluster]\nnodse = 5\n";

// On Windows, the shim in `.bin` needs a shell. package.rs runs the shim.
export const MAIN = "node_modules/ringside-player/cli/main.js";

export const run = (...args) => spawnSync(process.execPath, [MAIN, ...args], { encoding: "utf8" });
export const fence = (text) => `\`\`\`ringside\n${text}\`\`\`\n`;
export const indent = (text, margin) => text.replace(/^(?=.)/gm, margin);

export function write(file, content) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}
