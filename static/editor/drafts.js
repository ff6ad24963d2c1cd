// The author's own texts. They are kept for as long as the tab is open, so that a reload loses none.

const [TYPED, EARLIER] = ["ringside-scenario-text", "ringside-earlier-texts"];

export class Drafts {
  /** @type {string | undefined} The text in the editor, if the author has changed it. */
  typed;
  /** @type {string[]} Typed texts that were replaced, the latest last. */
  earlier = [];
  /** Whether the browser has stored them. A sandboxed frame has no store, and a full one refuses. */
  areKept = true;

  constructor() {
    try {
      this.typed = sessionStorage.getItem(TYPED) ?? undefined;
      this.earlier = JSON.parse(sessionStorage.getItem(EARLIER) ?? "[]");
    } catch {
      this.areKept = false;
    }
  }

  /** @param {string} text */
  type(text) {
    this.typed = text;
    this.#keep();
  }

  /** Another text takes the place of the typed one. */
  setAside() {
    if (this.typed?.trim()) this.earlier = [...this.earlier.filter((text) => text !== this.typed), this.typed];
    this.typed = undefined;
    this.#keep();
  }

  /** Takes the latest earlier text back. The typed one goes to the far end, so going back repeatedly reaches them all. */
  back() {
    const text = this.earlier.pop() ?? "";
    if (this.typed?.trim()) this.earlier.unshift(this.typed);
    this.type(text);
    return text;
  }

  #keep() {
    try {
      sessionStorage.setItem(EARLIER, JSON.stringify(this.earlier));
      if (this.typed === undefined) sessionStorage.removeItem(TYPED);
      else sessionStorage.setItem(TYPED, this.typed);
      this.areKept = true;
    } catch {
      this.areKept = false;
    }
  }
}
