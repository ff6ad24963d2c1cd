// Applies a scenario's `lang`, `[words]` and `[colours]` to the controls of a player. The picture has them already.

import { write } from "./markup.js";

/** @import { Look } from "./types.js" */

/**
 * The text of a control's label.
 * @param {Look} look
 * @param {string} english
 */
export const wordFor = ({ words }, english) => (Object.hasOwn(words, english) ? words[english] : english);

/**
 * Gives an element a label, wherever it has one. A control or a row of controls whose label is hidden is hidden too; any other
 * group keeps its English name.
 * @param {HTMLElement} element
 * @param {Look} look
 * @param {string} english
 */
export function relabel(element, look, english) {
  const text = wordFor(look, english);
  element.classList.toggle("unwanted", !text && !element.matches("[role=group]:not(.quorum, .request)"));
  for (const name of ["aria-label", "title"]) if (element.hasAttribute(name)) element.setAttribute(name, text || english);
  if (element.hasAttribute("placeholder")) element.setAttribute("placeholder", text === english ? text.toLowerCase() : text);
  if (element.matches("a")) element.firstElementChild?.replaceChildren(`${text} `);
  else if (!element.hasAttribute("aria-label")) write(element, text);
}

/**
 * Replaces the look of the player's last run.
 * @param {HTMLElement} player
 * @param {Look} look
 */
export function applyLook(player, look) {
  for (const element of player.querySelectorAll("[data-label]")) {
    if (element instanceof HTMLElement) relabel(element, look, element.dataset.label ?? "");
  }
  if (look.lang) player.lang = look.lang;
  else player.removeAttribute("lang");
  for (const name of [...player.style].filter((property) => property.startsWith("--"))) player.style.removeProperty(name);
  for (const [name, colour] of look.colours) player.style.setProperty(`--${name}`, colour);
  player.classList.toggle("transparent", look.transparent);
}

/** The look of a scenario without these keys. */
export const PLAIN = /** @type {Look} */ ({ lang: "", words: {}, colours: [], transparent: false, title: "" });
