// The keys and nodes that a reader drags round the ring of a figure. The wasm decides what a move does; this file tells a drag
// from a scroll.

import { make } from "./markup.js";

/** @import { Hand, Position } from "./types.js" */

/** A finger that rests on a grip for this many ms drags it in any direction. Before that, a swipe up or down scrolls. */
const HOLD = 250;
/** How far a pointer moves before its direction counts, in pixels. */
export const SLOP = 6;

export class Grips {
  #layer;
  #hand;
  #listening = new AbortController();
  /** @type {Map<number, HTMLElement>} They stay in place, since replacing one would end its drag. */
  #elements = new Map();
  /** @type {Position[]} */
  #positions = [];
  /** @type {((name: string) => void) | undefined} */
  #select;
  /**
   * The pointer that is down. A finger is `undecided` until it has rested or moved.
   * @type {{ pointer: number, grip: HTMLElement, x: number, y: number, since: number, undecided: boolean, hasMoved: boolean } | undefined}
   */
  #press;

  /**
   * @param {HTMLElement} layer
   * @param {Hand} hand
   */
  constructor(layer, hand) {
    this.#layer = layer;
    this.#hand = hand;
    const { signal } = this.#listening;
    layer.addEventListener("pointerdown", (event) => this.#down(event), { signal });
    layer.addEventListener("pointermove", (event) => this.#move(event), { signal });
    layer.addEventListener("pointerup", (event) => this.#end(event, true), { signal });
    layer.addEventListener("pointercancel", (event) => this.#end(event, false), { signal });
    layer.addEventListener("keydown", (event) => this.#key(event), { signal });
    const dragging = (/** @type {Event} */ event) => this.#press && !this.#press.undecided && event.cancelable && event.preventDefault();
    layer.addEventListener("touchmove", dragging, { signal, passive: false });
    layer.addEventListener("contextmenu", dragging, { signal });
  }

  /**
   * @param {Position[]} positions
   * @param {((name: string) => void) | undefined} select What a click on a node does. Its grip covers its button.
   */
  show(positions, select) {
    this.#positions = positions;
    this.#select = select;
    const elements = positions.map(({ index, name, label, value, max, disc }) => {
      const element = this.#elements.get(index) ?? make("div", { class: "grip", role: "slider", tabindex: "0", "aria-valuemin": "0" });
      this.#elements.set(index, element);
      Object.assign(element, { ariaLabel: label || name, ariaValueMax: max, ariaValueNow: value });
      const [x, y, radius] = disc ?? [0, 0, 0];
      Object.assign(element.style, { left: `${x}px`, top: `${y}px` });
      element.style.setProperty("--radius", `${radius}px`);
      return element;
    });
    for (const child of [...this.#layer.children]) if (!elements.some((element) => element === child)) child.remove();
    this.#layer.append(...elements.filter((element) => !element.isConnected));
  }

  close() {
    this.#listening.abort();
  }

  /** @param {EventTarget | null} target */
  #positionOf(target) {
    return this.#positions.find(({ index }) => this.#elements.get(index) === target);
  }

  /**
   * A pointer's place in the picture. A slide may be scaled.
   * @param {PointerEvent} event
   * @returns {[number, number]}
   */
  #place({ clientX, clientY }) {
    const { left, top, width } = this.#layer.getBoundingClientRect();
    const scale = width / this.#layer.offsetWidth || 1;
    return [(clientX - left) / scale, (clientY - top) / scale];
  }

  /** @param {PointerEvent} event */
  #down(event) {
    const { target: grip, pointerId: pointer, clientX: x, clientY: y, timeStamp: since } = event;
    const undecided = event.pointerType !== "mouse";
    const pans = undecided && (visualViewport?.scale ?? 1) > 1.01;
    if (!(grip instanceof HTMLElement) || !event.isPrimary || event.button !== 0 || pans) return;
    this.#press = { pointer, grip, x, y, since, undecided, hasMoved: false };
    grip.setPointerCapture(pointer);
    grip.classList.add("held");
    this.#hand.grab(...this.#place(event));
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const press = this.#press;
    if (press?.pointer !== event.pointerId) return;
    const [across, down] = [Math.abs(event.clientX - press.x), Math.abs(event.clientY - press.y)];
    if (!press.hasMoved && Math.hypot(across, down) < SLOP) return;
    if (press.undecided && down > across && event.timeStamp - press.since < HOLD) return this.#end(event, false);
    Object.assign(press, { undecided: false, hasMoved: true });
    this.#hand.dragTo(...this.#place(event));
  }

  /**
   * @param {PointerEvent} event
   * @param {boolean} isReleased
   */
  #end(event, isReleased) {
    const press = this.#press;
    if (press?.pointer !== event.pointerId) return;
    this.#press = undefined;
    press.grip.classList.remove("held");
    this.#hand.letGo(isReleased);
    const position = this.#positionOf(press.grip);
    if (isReleased && !press.hasMoved && position?.node) this.#select?.(position.name);
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const position = this.#positionOf(event.target);
    if (position && !event.altKey && !event.ctrlKey && !event.metaKey && this.#hand.nudge(position.index, event.key)) event.preventDefault();
  }
}
