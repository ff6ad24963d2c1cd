// The picture beside the text: the player that a reader of the fence gets. A new one replaces the last only once it is drawn.

import { choosesMoments } from "../embed/attributes.js";
import { define } from "../embed/element.js";
import { playerFor } from "../embed/fences.js";
import { open } from "../embed/live.js";
import { draw, make } from "../embed/markup.js";

/** @import { Live } from "../embed/types.js" */
/** @import { Page, Still } from "./types.js" */

/** @type {WeakMap<Element, Live>} The run of each player. */
const runs = new WeakMap();

export class Preview {
  #room;
  #moved;

  /**
   * @param {HTMLElement} room
   * @param {Page} page
   * @param {(at: string) => void} moved Gets the moment to which the author has played or stepped.
   */
  constructor(room, page, moved) {
    this.#room = room;
    this.#moved = moved;
    define({
      site: new URL("../", import.meta.url).href,
      fences: false,
      async start(host) {
        const run = await open(host, page.code);
        runs.set(host.element, run);
        return run;
      },
    });
  }

  /**
   * Shows a fence's player. Rejects with the player's own error.
   * @param {string} text
   * @param {AbortSignal} signal
   */
  async show(text, signal) {
    const player = playerFor(text);
    player.className = "pending";
    try {
      await new Promise((resolve, reject) => {
        player.addEventListener("ready", resolve);
        player.addEventListener("error", (event) => reject(new Error(detailOf(event).message)));
        signal.addEventListener("abort", () => reject(signal.reason));
        this.#room.append(player);
      });
    } catch (error) {
      player.remove();
      throw error;
    }
    player.className = "";
    for (const other of [...this.#room.children]) if (other !== player) other.remove();
    if (!choosesMoments(player.getAttribute("controls"))) this.#followClock(player);
  }

  /**
   * Reports the moments that the author chooses. What a reader does to the run is not in the fence, so those of another run do not
   * count, and neither does the step from one run to another.
   * @param {HTMLElement} player
   */
  #followClock(player) {
    let hasMoved = false;
    /** @type {number | undefined} The position to which the last change has led, until its step has come. */
    let afterChange;
    const report = (/** @type {Event} */ event) => hasMoved && runs.get(player)?.isAuthored() && this.#moved(`${detailOf(event).at_ms}ms`);
    player.addEventListener("change", (event) => {
      afterChange = detailOf(event).position;
      report(event);
    });
    player.addEventListener("step", (event) => {
      hasMoved ||= detailOf(event).position !== afterChange;
      afterChange = undefined;
      report(event);
    });
    player.addEventListener("pause", (event) => {
      hasMoved = true;
      report(event);
    });
  }

  /**
   * Shows the still of a heavy scenario, and a button that loads its player.
   * @param {Still} still
   * @param {() => void} load
   */
  showStill({ svg, lead, rest }, load) {
    const [picture, button] = [make("div", { class: "figure-room" }), make("button", { type: "button" }, "Load the player")];
    draw(picture, svg);
    button.onclick = load;
    const note = make("p", { class: "quiet" }, "This scenario is heavy, so only its picture follows your typing. ", button);
    this.#room.replaceChildren(make("div", { class: "heavy" }, picture, make("p", {}, make("b", {}, lead), ` ${rest}`), note));
  }
}

/** @param {Event} event */
const detailOf = (event) => /** @type {CustomEvent<{ message: string, position: number, at_ms: number }>} */ (event).detail;
