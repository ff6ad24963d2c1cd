// The panel of a design challenge: its requirements, and the reader's settings.

import { relabel, wordFor } from "./look.js";
import { make, paragraph } from "./markup.js";
import { settingControl } from "./settings.js";

/** @import { Challenge, Gesture, Look, Requirement, Setting, Texts } from "./types.js" */

export class ChallengePanel {
  #part;
  #look;
  #perform;
  #markdown;
  #named;
  /** The state on display. */
  #shown = "";
  /** @type {((challenge: Challenge) => void)[]} Elements are updated in place, since replacing one would end a drag or lose the focus. */
  #updates = [];

  /**
   * @param {HTMLElement} part
   * @param {Look} look
   * @param {(gesture: Gesture) => void} perform
   * @param {Texts} texts
   */
  constructor(part, look, perform, texts) {
    this.#part = part;
    this.#look = look;
    this.#perform = perform;
    this.#markdown = texts.markdown;
    this.#named = texts.plain;
  }

  /** @param {Challenge} challenge */
  show(challenge) {
    const key = JSON.stringify(challenge);
    if (key === this.#shown) return;
    if (!this.#shown) this.#build(challenge);
    this.#shown = key;
    for (const update of this.#updates) update(challenge);
  }

  /** @param {Challenge} challenge */
  #build({ title, about, requirements, controls }) {
    const told = about.filter((text) => text.trim()).map((text) => paragraph(this.#markdown(text)));
    const list = make("ul", { class: "requirements", "aria-label": wordFor(this.#look, "Requirements") || "Requirements" });
    list.append(...requirements.map((requirement, at) => this.#requirement(requirement, at)));
    const settings = make("div", { class: "row design", role: "group", "aria-label": "" });
    relabel(settings, this.#look, "Your settings");
    settings.append(...controls.map((setting, at) => this.#setting(setting, at)));
    const [verdict, ways] = [make("div", { "aria-live": "polite" }), make("div", { class: "row actions" })];
    ways.append(this.#button("It cannot be done", ["impossible"]), this.#button("Show a solution", ["solution"]));
    this.#updates.push(({ verdict: said, done }) => {
      verdict.replaceChildren(...(said ? [paragraph(make("b", {}, said[0]), " ", this.#markdown(said[1]))] : []));
      if (done && ways.matches(":focus-within")) this.#part.focus({ preventScroll: true });
      ways.hidden = done;
    });
    this.#part.replaceChildren(make("b", { class: "name" }, this.#markdown(title)), ...told, settings, list, verdict, ways);
  }

  /**
   * @param {string} english
   * @param {Gesture} gesture
   */
  #button(english, gesture, look = "") {
    const button = make("button", { type: "button", class: look });
    relabel(button, this.#look, english);
    button.onclick = () => this.#perform(gesture);
    return button;
  }

  /**
   * @param {Requirement} requirement
   * @param {number} at
   */
  #requirement({ text }, at) {
    const [state, reason] = [make("span", { class: "off-screen" }), make("span", { lang: "en" })];
    const watch = this.#button("Watch", ["watch", String(at)], "link");
    const item = make("li", {}, make("b", {}, this.#markdown(text), state), make("span", { class: "why" }, reason, " ", watch));
    this.#updates.push(({ requirements }) => {
      const { met, why, fails } = requirements[at];
      item.className = met ? "met" : "unmet";
      state.textContent = `: ${met ? wordFor(this.#look, "met") : wordFor(this.#look, "not met")}. `;
      reason.replaceChildren(this.#named(why));
      watch.hidden = !fails;
    });
    return item;
  }

  /**
   * @param {Setting} setting
   * @param {number} at
   */
  #setting(setting, at) {
    const { element, show } = settingControl(setting, (value) => this.#perform(["tune", setting.name, value]));
    this.#updates.push(({ controls }) => show(controls[at]));
    return element;
  }
}
