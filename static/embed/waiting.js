// When a player asks for the simulator by itself: because it cannot do without it, or for `autoplay`.

import { flag } from "./attributes.js";
import { fillsFrame } from "./fullscreen.js";
import { aheadOfPrint, isInvisible, prefersStill } from "./surroundings.js";

/** @type {Set<() => void>} */
const waiting = new Set();
let hasSimulator = false;

/**
 * Waits until a player nears the viewport, or may be printed.
 * @param {HTMLElement} element
 * @param {AbortSignal} signal
 * @param {boolean} hasPicture
 * @returns {Promise<void>}
 */
export function untilNeeded(element, signal, hasPicture) {
  return new Promise((resolve) => {
    // Browsers ignore the margin in a frame of another origin, and its host waits for `ready`. It has loading="lazy".
    if (hasSimulator || fillsFrame(element)) return resolve();
    const near = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && done(), { rootMargin: "600px" });
    const done = () => {
      near.disconnect();
      waiting.delete(done);
      resolve();
    };
    near.observe(element);
    waiting.add(done);
    signal.addEventListener("abort", done);
    if (!hasPicture) aheadOfPrint(done, signal);
  });
}

/** Once the simulator is loaded, all waiting players draw, so that they can be printed. */
export function endWaiting() {
  hasSimulator = true;
  for (const draw of waiting) draw();
}

/** Plays each run of a player with `autoplay` once, as soon as the reader can see it. */
export class Autoplay {
  #element;
  #play;
  #isSeen = false;
  #hasPlayed = false;
  /** The timer that waits for an invisible player to appear. */
  #timer = 0;

  /**
   * @param {HTMLElement} element
   * @param {() => void} play
   * @param {AbortSignal} signal
   */
  constructor(element, play, signal) {
    this.#element = element;
    this.#play = play;
    const seen = new IntersectionObserver((entries) => {
      this.#isSeen = Boolean(entries.at(-1)?.isIntersecting);
      this.check();
    });
    seen.observe(element);
    signal.addEventListener("abort", () => {
      seen.disconnect();
      clearTimeout(this.#timer);
    });
  }

  /** Lets the next run play too. */
  reset() {
    this.#hasPlayed = false;
  }

  check() {
    if (!this.#isSeen || !flag(this.#element, "autoplay") || this.#hasPlayed || prefersStill()) return;
    clearTimeout(this.#timer);
    // No event tells that a style sheet has made an element visible.
    if (isInvisible(this.#element)) {
      this.#timer = window.setTimeout(() => this.check(), 200);
      return;
    }
    this.#hasPlayed = true;
    this.#play();
  }
}
