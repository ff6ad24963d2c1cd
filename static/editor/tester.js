// Has fences tried out in a worker, the latest only.

import { messageOf } from "../embed/files.js";
import { attempt } from "./trial.js";

/** @import { Outcome, Page, Trial } from "./types.js" */

/** An outdated trial gets this many ms to end by itself. Starting another worker takes about as long. */
const PATIENCE = 100;

export class Tester {
  #page;
  /** @type {Worker | undefined} */
  #worker;
  /** @type {Promise<unknown>} Settles when the worker is free. */
  #free = Promise.resolve();
  /** Ends the trial in progress. */
  #abandon = () => {};
  /** Whether a worker has ever answered; undefined until one was tried. */
  #works = /** @type {boolean | undefined} */ (undefined);

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
  }

  /**
   * @param {Trial} trial
   * @param {AbortSignal} signal Aborts when the outcome no longer matters.
   * @returns {Promise<Outcome>}
   */
  async test(trial, signal) {
    const impatient = setTimeout(this.#abandon, PATIENCE);
    await this.#free;
    clearTimeout(impatient);
    signal.throwIfAborted();
    const outcome = this.#ask(trial);
    this.#free = Promise.allSettled([outcome]);
    await this.#free;
    signal.throwIfAborted();
    return outcome;
  }

  close() {
    this.#abandon();
    this.#stop();
  }

  #stop() {
    this.#worker?.terminate();
    this.#worker = undefined;
  }

  /**
   * A sandboxed frame may have no worker. Then the page does the work itself, although that blocks it.
   * @param {Trial} trial
   * @returns {Promise<Outcome>}
   */
  async #ask(trial) {
    try {
      if (this.#works !== false) return await this.#inWorker(trial);
    } catch (error) {
      this.#stop();
      if (error instanceof DOMException && error.name === "AbortError") throw error;
      if (this.#works) return { mistake: `The simulator has crashed on this scenario: ${messageOf(error)}` };
      this.#works = false;
    }
    return attempt(this.#page.code, trial);
  }

  /**
   * @param {Trial} trial
   * @returns {Promise<Outcome>}
   */
  #inWorker(trial) {
    return new Promise((resolve, reject) => {
      if (!this.#worker) {
        this.#worker = new Worker(new URL("./worker.js", import.meta.url), { type: "module" });
        this.#worker.postMessage({ glue: this.#page.glue, module: this.#page.module });
      }
      this.#abandon = () => reject(new DOMException("the text has changed", "AbortError"));
      this.#worker.onerror = (event) => {
        event.preventDefault();
        reject(new Error(event.message));
      };
      this.#worker.onmessage = ({ data }) => {
        this.#works = true;
        resolve(data);
      };
      this.#worker.postMessage(trial);
    });
  }
}
