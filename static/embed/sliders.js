// A browser moves a slider to where a finger lands, before it knows whether the finger is scrolling the page.

import { SLOP } from "./grips.js";

/**
 * Holds back what a finger does to the sliders in `player` until it has moved sideways or lifted. A scroll changes nothing.
 * @param {HTMLElement} player
 */
export function letSlidersScroll(player) {
  /** @type {{ input: HTMLInputElement, x: number, y: number, value: string, hasScrolled: boolean } | undefined} */
  let touch;
  const accept = () => {
    const { input, value } = touch ?? {};
    touch = undefined;
    if (input && input.value !== value) input.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const early = { capture: true, passive: true };
  player.addEventListener("pointerdown", ({ target: input, pointerType, clientX: x, clientY: y }) => {
    const isSlider = pointerType === "touch" && input instanceof HTMLInputElement && input.type === "range";
    touch = isSlider ? { input, x, y, value: input.value, hasScrolled: false } : undefined;
  }, early);
  player.addEventListener("pointermove", ({ clientX, clientY }) => {
    if (touch?.hasScrolled === false && Math.abs(clientX - touch.x) > Math.max(SLOP, Math.abs(clientY - touch.y))) accept();
  }, early);
  player.addEventListener("pointerup", () => touch?.hasScrolled === false && accept(), early);
  player.addEventListener("pointercancel", () => {
    if (!touch) return;
    touch.hasScrolled = true;
    touch.input.value = touch.value;
  }, early);
  // The browser still reports a change when the finger lifts after a scroll.
  for (const kind of ["touchend", "touchcancel"]) {
    player.addEventListener(kind, () => {
      const ended = touch;
      setTimeout(() => {
        if (touch === ended) touch = undefined;
      });
    }, early);
  }
  for (const kind of ["input", "change"]) {
    player.addEventListener(kind, (event) => {
      if (event.target !== touch?.input) return;
      event.stopPropagation();
      if (touch.hasScrolled) touch.input.value = touch.value;
    }, early);
  }
}
