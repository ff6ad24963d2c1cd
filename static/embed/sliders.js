// A browser moves a slider to where a finger lands, before it knows whether the finger is scrolling the page. The page loads this module
// too, so it imports nothing.

/** How far a pointer moves before it is no longer a tap, in pixels. */
export const SLOP = 6;
/** How far a finger moves before every browser has decided whether it scrolls, in pixels. `Press` in the wasm waits as long. */
const SCROLL_SLOP = 16;

/** One finger on a slider, from its landing until it lifts. */
class SliderTouch {
  /** @type {"undecided" | "dragging" | "over"} */
  #state = "undecided";
  #landing;
  /** The slider's value when the finger landed. */
  #before;
  /** The value at the finger, as the browser has last reported it. */
  #atFinger;
  /** The value that the slider's listeners have last received. */
  #reported;

  /**
   * @param {HTMLInputElement} input
   * @param {PointerEvent} landing
   */
  constructor(input, landing) {
    this.input = input;
    this.#landing = landing;
    this.#before = input.value;
    this.#atFinger = input.value;
    this.#reported = input.value;
  }

  /** Takes the value that the browser has given the slider. Only a drag keeps it. */
  intercept() {
    this.#atFinger = this.input.value;
    this.#set(this.#state === "dragging" ? this.#atFinger : this.#reported);
  }

  /** @param {PointerEvent} event */
  move({ clientX, clientY }) {
    const across = Math.abs(clientX - this.#landing.clientX);
    const down = Math.abs(clientY - this.#landing.clientY);
    // A drag may begin with a dip, so only the browser's `pointercancel` tells that the finger scrolls.
    if (this.#state !== "undecided" || across <= Math.max(SCROLL_SLOP, down)) return;
    this.#state = "dragging";
    this.#set(this.#atFinger);
  }

  /** Ends a tap or a drag. */
  lift() {
    if (this.#state === "over") return;
    this.#state = "over";
    this.#set(this.#atFinger);
    if (this.#reported !== this.#before) this.input.dispatchEvent(new Event("change", { bubbles: true }));
  }

  /** The browser has taken the finger for a scroll or a pinch. */
  cancel() {
    this.#state = "over";
    this.#set(this.#before);
  }

  /** @param {string} value */
  #set(value) {
    this.input.value = value;
    if (value === this.#reported) return;
    this.#reported = value;
    this.input.dispatchEvent(new Event("input", { bubbles: true }));
  }
}

/**
 * Holds back what a finger does to the sliders in `root` until it has moved sideways or lifted. A scroll changes nothing.
 * @param {HTMLElement} root
 */
export function letSlidersScroll(root) {
  /** @type {SliderTouch | undefined} */
  let touch;
  const early = { capture: true, passive: true };
  root.addEventListener("pointerdown", (event) => {
    const { target, pointerType } = event;
    const isSlider = pointerType === "touch" && target instanceof HTMLInputElement && target.type === "range";
    if (event.isPrimary) touch = isSlider ? new SliderTouch(target, event) : undefined;
  }, early);
  root.addEventListener("pointermove", (event) => event.isPrimary && touch?.move(event), early);
  root.addEventListener("pointerup", (event) => event.isPrimary && touch?.lift(), early);
  root.addEventListener("pointercancel", () => touch?.cancel(), early);
  // The browser reports its own change after these events, also at the end of a scroll.
  for (const kind of ["touchend", "touchcancel"]) {
    root.addEventListener(kind, () => {
      const ended = touch;
      setTimeout(() => {
        if (touch === ended) touch = undefined;
      });
    }, early);
  }
  for (const kind of ["input", "change"]) {
    root.addEventListener(kind, (event) => {
      if (!event.isTrusted || event.target !== touch?.input) return;
      event.stopPropagation();
      if (kind === "input") touch.intercept();
    }, early);
  }
}
