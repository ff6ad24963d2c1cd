// The picture beside the text: the player that a reader of the fence gets. A new one replaces the last only once it is drawn.

import { choosesMoments } from "../embed/attributes.js";
import { define } from "../embed/element.js";
import { playerFor } from "../embed/fences.js";
import { open } from "../embed/live.js";
import { draw, make } from "../embed/markup.js";

/** @import { Page, Still } from "./types.js" */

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
    define({ site: new URL("../", import.meta.url).href, start: (host) => open(host, page.code), fences: false });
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
    // What a reader does to the run is not in the fence.
    let isOwn = !choosesMoments(player.getAttribute("controls"));
    player.addEventListener("change", () => {
      isOwn = false;
    });
    for (const kind of ["step", "pause"]) player.addEventListener(kind, (event) => isOwn && this.#moved(`${detailOf(event).at_ms}ms`));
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
const detailOf = (event) => /** @type {CustomEvent<{ message: string, at_ms: number }>} */ (event).detail;
