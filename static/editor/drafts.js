// The author's own texts. Session storage has those of this tab, so that a reload loses none. A new tab begins with the archive.

import { archive, archived } from "./archive.js";

const [TYPED, EARLIER, VALID] = ["ringside-scenario-text", "ringside-earlier-texts", "ringside-valid-text"];
const CHOSEN = "ringside-chosen-text";

export class Drafts {
  /** @type {string | undefined} The text in the editor, if the author has changed it. */
  typed;
  /** @type {string | undefined} The example or the run that the author has put into the editor. It only has to outlast a reload. */
  chosen;
  /** @type {string[]} Typed texts that were replaced, the latest last. */
  earlier = [];
  /** Whether the browser has stored them. A sandboxed frame has no store, and a full one refuses. */
  areKept = true;
  /** @type {string | undefined} The last fence that had a picture. */
  valid;
  /** @type {string | undefined} The typed text's key in the archive, once this page has stored it. */
  #archivedAs;

  constructor() {
    try {
      const earlier = sessionStorage.getItem(EARLIER);
      this.earlier = earlier === null ? archived() : JSON.parse(earlier);
      this.typed = sessionStorage.getItem(TYPED) ?? (earlier === null ? this.earlier.pop() : undefined);
      this.chosen = sessionStorage.getItem(CHOSEN) ?? undefined;
      this.valid = sessionStorage.getItem(VALID) ?? undefined;
    } catch {
      this.areKept = false;
    }
  }

  /** @param {string} text */
  type(text) {
    this.typed = text;
    this.#keep(() => {
      this.#archivedAs = archive(text, this.#archivedAs);
    });
  }

  /** @param {string} fence */
  showed(fence) {
    this.valid = fence;
    this.#keep();
  }

  /** @param {string | undefined} text */
  choose(text) {
    this.chosen = text;
    this.#keep();
  }

  /** Another text takes the place of the typed one. */
  setAside() {
    if (this.typed?.trim()) this.earlier = [...this.earlier.filter((text) => text !== this.typed), this.typed];
    this.typed = this.#archivedAs = undefined;
    this.#keep();
  }

  /** Takes the latest earlier text back. The typed one goes to the far end, so going back repeatedly reaches them all. */
  back() {
    const text = this.earlier.pop() ?? "";
    if (this.typed?.trim()) this.earlier.unshift(this.typed);
    this.#archivedAs = undefined;
    this.type(text);
    return text;
  }

  /** @param {() => void} [more] A further write to the storage. */
  #keep(more) {
    try {
      sessionStorage.setItem(EARLIER, JSON.stringify(this.earlier));
      store(TYPED, this.typed);
      store(CHOSEN, this.chosen);
      if (this.valid !== undefined) sessionStorage.setItem(VALID, this.valid);
      more?.();
      // Only a write to the archive shows that it accepts texts again.
      if (more) this.areKept = true;
    } catch {
      this.areKept = false;
    }
  }
}

/**
 * @param {string} key
 * @param {string | undefined} text
 */
function store(key, text) {
  if (text === undefined) sessionStorage.removeItem(key);
  else sessionStorage.setItem(key, text);
}
