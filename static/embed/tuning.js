// The controls of a figure with `tune` or `cases`: cases and settings below the picture, grips on it, and Reset.

import { Grips } from "./grips.js";
import { relabel, wordFor } from "./look.js";
import { make, write } from "./markup.js";
import { casesControl, settingControl } from "./settings.js";

/** @import { Gesture, Hand, Look, Position, Tuned, TuningParts } from "./types.js" */

export class TuningPanel {
  #parts;
  #look;
  #perform;
  #grips;
  /** @type {((tuned: Tuned) => void)[]} */
  #updates = [];
  /** Which controls there are. */
  #built = "";

  /**
   * @param {TuningParts} parts
   * @param {Look} look
   * @param {(gesture: Gesture) => void} perform
   * @param {Hand} [hand] Without it, there are no grips.
   */
  constructor(parts, look, perform, hand) {
    this.#parts = parts;
    this.#look = look;
    this.#perform = perform;
    this.#grips = hand && new Grips(parts.grips, hand);
    relabel(parts.reset, look, "Reset");
    parts.reset.onclick = () => {
      // The button is about to go, and would take the focus with it.
      const isFocused = parts.reset.matches(":focus-visible");
      perform(["reset"]);
      const first = parts.reset.parentElement?.querySelector(".grip, .knob :is(input, button), .nodes button");
      if (isFocused && first instanceof HTMLElement) first.focus({ preventScroll: true });
    };
  }

  /** @param {Tuned} tuned */
  show(tuned) {
    const sliders = tuned.positions.filter(({ disc }) => !disc);
    const key = JSON.stringify([tuned.cases, tuned.settings.map(({ name, slider, choices }) => [name, slider || choices]), sliders.map(({ index }) => index)]);
    if (key !== this.#built) this.#build(tuned, sliders);
    this.#built = key;
    for (const update of this.#updates) update(tuned);
    this.#grips?.show(tuned.positions.filter(({ disc }) => disc), tuned.down ? (name) => this.#perform(["node", name]) : undefined);
    this.#parts.reset.hidden = !tuned.differs;
  }

  /** Removes the controls. A lesson has them only at its last stop. */
  hide() {
    if (!this.#built) return;
    this.#built = "";
    this.#parts.knobs.replaceChildren();
    this.clear();
  }

  /** Stops listening. Its elements stay until the next run replaces them. */
  close() {
    this.#grips?.close();
  }

  clear() {
    this.#parts.grips.replaceChildren();
    this.#parts.reset.hidden = true;
  }

  /**
   * @param {Tuned} tuned
   * @param {Position[]} sliders The keys and nodes that the view has no ring for.
   */
  #build({ cases, settings }, sliders) {
    this.#updates = [];
    const controls = settings.map((setting, at) => {
      const { element, show } = settingControl(setting, (value) => this.#perform(["tune", setting.name, value]));
      this.#updates.push((tuned) => show(tuned.settings[at]));
      const hasLevels = setting.choices.some(([, text]) => /\D/.test(text)) && ["r", "w"].includes(setting.name);
      return make("div", { class: hasLevels ? `knob ${setting.slider ? "named" : "levels"}` : "knob", "data-knob": setting.name }, element);
    });
    this.#parts.knobs.replaceChildren(...this.#cases(cases), ...controls, ...sliders.map((position) => this.#slider(position)));
  }

  /** @param {string[]} labels */
  #cases(labels) {
    if (labels.length === 0) return [];
    const { element, show } = casesControl(labels, wordFor(this.#look, "Cases") || "Cases", (index) => this.#perform(["case", String(index)]));
    this.#updates.push((tuned) => show(tuned.case));
    return [make("div", { class: "knob", "data-knob": "case" }, element)];
  }

  /** @param {Position} position */
  #slider({ index, name, label, max }) {
    const [input, shown] = [make("input", { type: "range", "aria-label": label || name, min: "0", max: String(max) }), make("span", { class: "shown" })];
    input.oninput = () => this.#perform(["place", String(index), input.value]);
    this.#updates.push(({ positions }) => {
      const value = String(positions.find((other) => other.index === index)?.value);
      input.value = value;
      write(shown, value);
    });
    return make("div", { class: "knob" }, make("span", { class: "slider" }, make("b", { translate: "no" }, name), input, shown));
  }
}
