// The control of one setting, in a challenge and in a figure with `tune`.

import { make, write } from "./markup.js";

/** @import { Setting } from "./types.js" */

/**
 * A slider for a number, a checkbox for the sloppy quorum, and otherwise a button for each value. `show` updates it in place, since
 * replacing it would end a drag or lose the focus.
 * @param {Setting} setting
 * @param {(value: string) => void} choose
 * @returns {{ element: HTMLElement, show: (setting: Setting) => void }}
 */
export function settingControl({ name, label, choices, slider }, choose) {
  if (slider) {
    // N, R and W count from 1; the steps of the tokens are doublings, from none.
    const first = name === "vnodes" ? 0 : 1;
    const [input, shown] = [make("input", { type: "range", "aria-label": label || name, min: String(first) }), make("span", { class: "shown" })];
    let values = choices;
    input.oninput = () => choose(values[input.valueAsNumber - first][0]);
    const show = (/** @type {Setting} */ now) => {
      values = now.choices;
      Object.assign(input, { max: values.length - 1 + first, value: now.chosen + first });
      input.setAttribute("aria-valuetext", values[now.chosen][1]);
      write(shown, values[now.chosen][1]);
    };
    return { element: make("span", { class: "slider" }, make("b", {}, label), input, shown), show };
  }
  if (name === "quorum") {
    const input = make("input", { type: "checkbox" });
    input.onchange = () => choose(choices[Number(input.checked)][0]);
    return { element: make("label", { class: "row" }, input, label), show: ({ chosen }) => Object.assign(input, { checked: chosen === 1 }) };
  }
  const buttons = choices.map(([value, text]) => Object.assign(make("button", { type: "button" }, text), { onclick: () => choose(value) }));
  const show = (/** @type {Setting} */ { chosen }) => {
    for (const [index, button] of buttons.entries()) button.setAttribute("aria-pressed", String(index === chosen));
  };
  return { element: make("span", { class: "row", role: "group", "aria-label": label }, make("span", { class: "of" }, label), ...buttons), show };
}
