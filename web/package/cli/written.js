// Tells the files that `copy` has written from those that their owner has edited since.
//
// A copy has a list with a checksum of each file. A checksum ignores what differs between two checkouts or two builds of one release.

import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { setAside, update } from "./disk.js";
import { PAGE, SITE, siteFiles, textAt } from "./site.js";

export const LIST = "checksums.txt";
/** The list that the copies of 0.1.3 lack. */
const LIST_OF_0_1_3 = join(import.meta.dirname, "checksums-0.1.3.txt");
const HEADING = "# What `ringside-player copy` has written here. With this list, it recognises the files that you edit.";

/** A hash in a name or a URL. */
const HASH = /[0-9a-f]{16}/g;

/**
 * A text without what differs between builds: the hashes, the size of the wasm, and the list of stills.
 * @param {string} text
 */
const ofAnyBuild = (text) => text.replace(HASH, "*").replace(/(bytes": |bytes=")\d+/g, "$1*").replace(/(\nconst STILLS = ).*/, "$1*");

/**
 * The line of the list for a file with this content. Nobody edits a wasm, and its builds may differ, so only its name counts.
 *
 * @param {string} file Relative to the copy.
 * @param {Buffer} bytes
 */
export function entryOf(file, bytes) {
  const content = file.endsWith(".wasm") ? "" : ofAnyBuild(bytes.toString("latin1").replace(/\r+\n/g, "\n"));
  return `${createHash("sha256").update(content, "latin1").digest("hex").slice(0, 16)} ${nameOf(file)}`;
}

/** @param {string} file */
const nameOf = (file) => file.replaceAll(sep, "/").replace(HASH, "*");

/**
 * The entries of a list. Other lines are skipped, such as the marks of a merge conflict.
 * @param {string} path
 * @returns {string[]}
 */
const entriesAt = (path) => textAt(path)?.match(/^[0-9a-f]{16} .+/gm) ?? [];

/** What some release has written into a copy. */
export class Written {
  #directory;
  #listed;
  /** The entries of the package's own site. */
  #current;
  #known;

  /** @param {string} directory */
  constructor(directory) {
    this.#directory = directory;
    this.#listed = entriesAt(join(directory, LIST));
    this.#current = siteFiles().map((file) => entryOf(file, readFileSync(join(SITE, file))));
    this.#known = new Set([...this.#listed, ...this.#current, ...entriesAt(LIST_OF_0_1_3)]);
  }

  /**
   * Whether the copy has this file with a content that no release has given it.
   * @param {string} file
   */
  isEdited(file) {
    const path = join(this.#directory, file);
    return existsSync(path) && !this.#known.has(entryOf(file, readFileSync(path)));
  }

  /** Adds this release to the list before any of its files is written, so that an interruption leaves none that seems edited. */
  begin() {
    const path = join(this.#directory, LIST);
    // A copy of 0.1.3 may have a file of its owner under this name.
    if (textAt(path)?.includes(HEADING) === false) console.error(`warning: ${path} lists the files of this copy; your file is now ${setAside(path)}`);
    this.#save([...this.#current, ...this.#listed]);
  }

  /**
   * Drops the earlier releases from the list.
   * @param {string[]} kept The edited files. They keep their entries, so that one is updated again once its edit is undone.
   */
  finish(kept) {
    this.#save([...this.#current, ...this.#listed.filter((entry) => kept.some((file) => entry.endsWith(` ${nameOf(file)}`)))]);
  }

  /** @param {string[]} entries */
  #save(entries) {
    update(join(this.#directory, LIST), Buffer.from([HEADING, ...new Set(entries), ""].join("\n")));
  }
}

/**
 * The paths in a copy that are not the author's, relative to it.
 *
 * @param {string} directory
 */
export function ownPaths(directory) {
  const written = new Written(directory);
  const files = siteFiles().filter((file) => !written.isEdited(file));
  // Unlike the package, the site's archive includes the manual.
  const hasManual = textAt(join(directory, "manual", PAGE))?.includes("Ringside manual</title>");
  return hasManual ? [...files, "manual"] : files;
}
