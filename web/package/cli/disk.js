// Writes files so that a watching server sees only real changes, and an interruption leaves no half-written file.

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { codeOf, messageOf } from "./input.js";

/** The name of a temporary file, with the id of the process that writes it. */
const TEMPORARY = /^\.ringside-(\d+)\.part$/;

/**
 * Gives a file this content, unless it has it.
 *
 * @param {string} path
 * @param {Buffer} bytes
 */
export function update(path, bytes) {
  try {
    if (existsSync(path) && readFileSync(path).equals(bytes)) return;
    const temporary = join(dirname(path), `.ringside-${process.pid}.part`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(temporary, bytes);
    rename(temporary, path);
  } catch (cause) {
    throw new Error(`${path} cannot be written: ${messageOf(cause)}`, { cause });
  }
}

/**
 * Copies a file to a name beside it that is free or has the same content, and returns that name.
 *
 * @param {string} path
 */
export function setAside(path) {
  const bytes = readFileSync(path);
  for (let number = 1; ; number += 1) {
    const aside = `${path}.edited${number > 1 ? `-${number}` : ""}`;
    if (existsSync(aside) && !readFileSync(aside).equals(bytes)) continue;
    update(aside, bytes);
    return aside;
  }
}

/**
 * Renames a file. On Windows that fails while a virus scanner has it open, so it is tried for about a second.
 *
 * @param {string} from
 * @param {string} to
 */
function rename(from, to) {
  for (let pause = 10; ; pause *= 2) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (pause > 1000 || !["EPERM", "EACCES", "EBUSY"].includes(String(codeOf(error)))) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pause);
    }
  }
}

/**
 * The names of the files in a folder, which need not exist.
 *
 * @param {string} folder
 */
export function fileNames(folder) {
  const entries = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  return entries.filter((entry) => !entry.isDirectory()).map(({ name }) => name).sort();
}

/**
 * Removes the temporary files that interrupted runs have left in a folder. A server and a build may run the command at the same time.
 *
 * @param {string} folder
 */
export function removeLeftovers(folder) {
  for (const name of fileNames(folder)) {
    const writer = Number(TEMPORARY.exec(name)?.[1]);
    if (writer && (writer === process.pid || !isRunning(writer))) rmSync(join(folder, name), { force: true });
  }
}

/** @param {number} id Of a process. */
function isRunning(id) {
  try {
    // Signal 0 only tests whether the process exists.
    return process.kill(id, 0);
  } catch (error) {
    return codeOf(error) !== "ESRCH";
  }
}
