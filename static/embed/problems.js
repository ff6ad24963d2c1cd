// A player's failures and the mistakes in its attributes: shown in place, logged, and dispatched as `error` events.

import { mistakes } from "./attributes.js";
import { isLoadFailure, messageOf } from "./files.js";
import { tell } from "./shell.js";

export class Problems {
  #element;
  #parts;
  /** What failed last. */
  #failure = "";
  /** The last failure to load the simulator or a file, which may pass. */
  #failedLoad = "";
  /** @type {string[]} */
  #shown = [];

  /**
   * @param {HTMLElement} element
   * @param {import("./types.js").Parts} parts
   */
  constructor(element, parts) {
    this.#element = element;
    this.#parts = parts;
  }

  /** @param {unknown} error */
  fail(error) {
    if (error instanceof DOMException && error.name === "AbortError") return;
    this.#failure = messageOf(error);
    this.show();
  }

  /** Forgets the last failure. */
  reset() {
    this.#failure = "";
    this.show();
  }

  /**
   * Notes whether a run that has not started is worth another try. Returns the error to pass on.
   * @param {unknown} cause
   */
  ofStart(cause) {
    // A browser's own words for a failed download, such as "Failed to fetch", name neither the file nor a remedy.
    const error = cause instanceof TypeError ? new Error(`The simulator could not be fetched; check the connection. (${cause.message})`, { cause }) : cause;
    if (isLoadFailure(error)) this.#failedLoad = messageOf(error);
    if (!(cause instanceof WebAssembly.CompileError && /security|CSP|unsafe-eval/i.test(cause.message))) return error;
    return new Error("This page's Content-Security-Policy must list 'wasm-unsafe-eval' under script-src.", { cause });
  }

  /** Shows the last failure and the mistakes in the attributes. New ones also go to the console and to listeners. */
  show() {
    const { player, problem, retry, play, drawing } = this.#parts;
    // A download may fail after the element has left its document and dropped these parts.
    if (!player.parentNode) return;
    const known = this.#shown;
    // A mistake in the scenario would only fail again, and a player with a Play button has that.
    retry.hidden = !(this.#failure && this.#failure === this.#failedLoad) || Boolean(play.offsetHeight);
    this.#shown = [this.#failure, ...mistakes(this.#element)].filter(Boolean);
    problem.textContent = this.#shown.map((message) => `Ringside: ${message}`).join("\n");
    player.classList.toggle("failed", Boolean(this.#failure && drawing.querySelector("slot")));
    for (const message of this.#shown.filter((one) => !known.includes(one))) {
      console.error(`<ringside-player>: ${message}`);
      tell(this.#element, "error", { message });
    }
  }
}
