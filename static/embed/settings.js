// The control of one setting, in a challenge and in a figure with `tune`, and that of a figure's `cases`.

import { directionOf, make, write } from "./markup.js";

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
    // The slider keeps its length whichever level's name is shown.
    shown.style.minWidth = `${Math.max(...choices.map(([, text]) => (/\d/.test(text) ? text.length : text.length * 1.2)))}ch`;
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
  const element = make("span", { class: "row", role: "group", "aria-label": label || name }, make("span", { class: "of" }, label), ...buttons);
  followArrows(element, buttons, (button) => button.focus());
  return { element, show };
}

/**
 * A radio button for each of a figure's cases.
 * @param {string[]} labels
 * @param {string} name The name of the group.
 * @param {(index: number) => void} choose
 * @returns {{ element: HTMLElement, show: (chosen: number | null) => void }}
 */
export function casesControl(labels, name, choose) {
  const radios = labels.map((label, index) => {
    const radio = make("button", { type: "button", role: "radio", dir: directionOf(label) }, label);
    return Object.assign(radio, { onclick: () => choose(index) });
  });
  const element = make("span", { class: "row", role: "radiogroup", "aria-label": name }, ...radios);
  followArrows(element, radios, (radio) => {
    radio.focus();
    radio.click();
  });
  const show = (/** @type {number | null} */ chosen) => {
    for (const [index, radio] of radios.entries()) {
      radio.setAttribute("aria-checked", String(index === chosen));
      radio.tabIndex = index === chosen ? 0 : -1;
    }
  };
  return { element, show };
}

/**
 * Lets the arrow keys go round the buttons of a group.
 * @param {HTMLElement} group
 * @param {HTMLButtonElement[]} buttons
 * @param {(button: HTMLButtonElement) => void} arrive
 */
function followArrows(group, buttons, arrive) {
  group.onkeydown = (event) => {
    const from = buttons.indexOf(/** @type {HTMLButtonElement} */ (event.target));
    if (from < 0 || !event.key.startsWith("Arrow") || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    arrive(buttons[(from + (/Right|Down/.test(event.key) ? 1 : buttons.length - 1)) % buttons.length]);
  };
}
