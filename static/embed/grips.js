// The keys and nodes that a reader moves round the ring of a figure: by a drag, or by selecting one and then a place. The wasm
// decides what a move does.

import { make } from "./markup.js";
import { SLOP } from "./sliders.js";

/** @import { Hand, Position } from "./types.js" */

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
  /** @type {HTMLElement | undefined} The grip that a tap on the ring moves. */
  #selected;
  /** @type {{ pointer: number, grip: HTMLElement, x: number, y: number, hasMoved: boolean } | undefined} The pointer that is down. */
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
    // A long press would open the browser's menu in the middle of a drag.
    layer.addEventListener("contextmenu", (event) => this.#press && event.preventDefault(), { signal });
    layer.parentElement?.addEventListener("click", (event) => this.#tap(event), { signal });
  }

  /**
   * @param {Position[]} positions
   * @param {((name: string) => void) | undefined} select What a click on a node does. Its grip covers its button.
   */
  show(positions, select) {
    this.#positions = positions;
    this.#select = select;
    const elements = positions.map(({ index, name, label, value, max, disc, words }) => {
      const element = this.#elements.get(index) ?? make("div", { class: "grip", role: "slider", tabindex: "0", "aria-valuemin": "0" });
      this.#elements.set(index, element);
      Object.assign(element, { ariaLabel: label || name, ariaValueMax: max, ariaValueNow: value });
      const [x, y, radius] = disc ?? [0, 0, 0];
      Object.assign(element.style, { left: `${x}px`, top: `${y}px` });
      element.style.setProperty("--radius", `${radius}px`);
      element.replaceChildren(...words.map(([left, top, width, height]) => {
        const word = make("span", { class: "word" });
        Object.assign(word.style, { left: `calc(50% + ${left - x}px)`, top: `calc(50% + ${top - y}px)`, width: `${width}px`, height: `${height}px` });
        return word;
      }));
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
   * @param {MouseEvent} event
   * @returns {[number, number]}
   */
  #place({ clientX, clientY }) {
    const { left, top, width } = this.#layer.getBoundingClientRect();
    const scale = width / this.#layer.offsetWidth || 1;
    return [(clientX - left) / scale, (clientY - top) / scale];
  }

  /** @param {PointerEvent} event */
  #down(event) {
    const { target, pointerId: pointer, clientX: x, clientY: y } = event;
    const grip = target instanceof Element && target.closest(".grip");
    if (!(grip instanceof HTMLElement) || !event.isPrimary || event.button !== 0) return;
    this.#press = { pointer, grip, x, y, hasMoved: false };
    grip.setPointerCapture(pointer);
    grip.classList.add("held");
    this.#hand.grab(...this.#place(event));
  }

  /** @param {PointerEvent} event */
  #move(event) {
    const press = this.#press;
    if (press?.pointer !== event.pointerId) return;
    if (!press.hasMoved && Math.hypot(event.clientX - press.x, event.clientY - press.y) < SLOP) return;
    press.hasMoved = true;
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
    const isTap = isReleased && !press.hasMoved;
    const crash = position?.node ? this.#select : undefined;
    this.#mark(isTap && !crash && press.grip !== this.#selected ? press.grip : undefined);
    if (isTap && position) crash?.(position.name);
  }

  /**
   * A click beside the grips moves the selected one there.
   * @param {MouseEvent} event
   */
  #tap(event) {
    const position = this.#positionOf(this.#selected ?? null);
    if (!position || this.#positionOf(event.target)) return;
    this.#mark(undefined);
    if (!(event.target instanceof Element && event.target.closest("button, input"))) this.#hand.moveTo(position.index, ...this.#place(event));
  }

  /** @param {HTMLElement | undefined} grip */
  #mark(grip) {
    this.#selected?.classList.remove("selected");
    this.#selected = grip;
    grip?.classList.add("selected");
  }

  /** @param {KeyboardEvent} event */
  #key(event) {
    const position = this.#positionOf(event.target);
    if (event.key === "Escape") this.#mark(undefined);
    if (position && !event.altKey && !event.ctrlKey && !event.metaKey && this.#hand.nudge(position.index, event.key)) event.preventDefault();
  }
}
