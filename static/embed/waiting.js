// When a player that cannot do without the simulator asks for it.

import { fillsFrame } from "./fullscreen.js";
import { aheadOfPrint } from "./surroundings.js";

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
