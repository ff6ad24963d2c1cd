// The attributes of <ringside-player>, and the mistakes in them that can be found without the simulator.

/** @import { Attributed } from "./types.js" */

/** A change of one of these opens another run. */
export const RUN = ["scenario", "src", "at", "from", "step", "seed", "versus", "figure", "hide", "node", "tune", "cases"];
export const ATTRIBUTES = [...RUN, "view", "controls", "theme", "palette", "caption", "speed", "autoplay", "height", "bare", "heading", "duration", "loop"];
/** These need no value. */
export const FLAGS = ["autoplay", "bare", "heading", "loop"];

export const CHOICES = new Map([
  ["controls", ["transport", "full", "sliders", "lesson", "challenge", "none"]],
  ["theme", ["auto", "light", "dark"]],
  ["palette", ["wong", "tol"]],
]);

/**
 * Whether a player with these controls chooses its moments itself: a lesson's stops, or where a challenge fails.
 * @param {string | null | undefined} controls
 */
export const choosesMoments = (controls) => controls === "lesson" || controls === "challenge";

/**
 * What is wrong with a value. An empty value stands for the default.
 * @param {string} name
 * @param {string} value
 * @returns {string | undefined}
 */
export function mistakeIn(name, value) {
  if (!value) return undefined;
  const [wrong, choices] = [`${name}="${value.slice(0, 40)}" is not`, CHOICES.get(name)];
  if (choices && !choices.includes(value)) return `${wrong} one of: ${choices.join(", ")}`;
  if (name === "view" && value.toLowerCase() === "guarantees") return `${wrong} for embeds: that view is on the page only`;
  if (name === "step" && !(Number.isInteger(Number(value)) && Number(value) > 0)) return `${wrong} a step number, such as 2`;
  if (name === "speed" && !(Number(value) >= 0.05 && Number(value) <= 100)) return `${wrong} a factor from 0.05 to 100, such as 2`;
  const pixels = Number(/^(\d+)(px)?$/.exec(value)?.[1]);
  if (name === "height" && !(pixels >= 100 && pixels <= 10_000)) return `${wrong} a number of pixels from 100 to 10000, such as 360`;
  if (["bare", "heading", "loop"].includes(name) && ![name, "true", "1", "false", "0"].includes(value)) return `${wrong} true or false`;
  return undefined;
}

/**
 * The attribute that a name is one typo away from. Other unknown names belong to the host.
 * @param {string} name
 */
export function misspelt(name) {
  const shortened = (/** @type {string} */ word) => [word, ...Array.from(word, (_, at) => word.slice(0, at) + word.slice(at + 1))];
  if (name.length < 4 || ATTRIBUTES.includes(name)) return undefined;
  // Hosts have attributes such as `mode`, `side`, `tone`, `logo` and `class`.
  const guessed = ATTRIBUTES.filter((known) => !["hide", "node", "tune", "loop", "cases"].includes(known));
  return guessed.find((known) => shortened(known).some((word) => shortened(name).includes(word)));
}

/**
 * All mistakes in an element's attributes.
 * @param {Element} element
 */
export function mistakes(element) {
  return Array.from(element.attributes).flatMap(({ name, value }) => {
    const meant = misspelt(name);
    return meant ? `unknown attribute "${name}", did you mean "${meant}"?` : (mistakeIn(name, value) ?? []);
  });
}

/**
 * An attribute's value, unless it is missing or wrong.
 * @param {Attributed} element
 * @param {string} name
 */
export function option(element, name) {
  const value = element.getAttribute(name);
  return value && !mistakeIn(name, value) ? value : undefined;
}

/**
 * Whether one of the `FLAGS` is set. Frameworks write `false` as a text into an element that is not defined yet.
 * @param {Attributed} element
 * @param {string} name
 */
export function flag(element, name) {
  const value = element.getAttribute(name);
  return value !== null && !/^(false|0)$/.test(value) && !mistakeIn(name, value);
}

/**
 * What the reader may change: by the attribute, or else by the link in `src`. There, a `tune` with "=" has chosen values instead.
 * @param {Attributed} element
 */
export const tuneOf = (element) =>
  option(element, "tune") ?? /#.*&tune=((?:[a-z_,+-]|%2C|%20)+)(?:&|$)/i.exec(option(element, "src") ?? "")?.[1].replace(/%2C|%20/gi, ",");

/**
 * Whether a player is a figure whose reader has a choice, through `tune` or `cases`.
 * @param {Attributed} element
 */
export const isTuned = (element) => Boolean(tuneOf(element) ?? option(element, "cases"));

/**
 * A player's `controls`. One with `tune` or `cases` has no others, unless the attribute names them.
 * @param {Attributed} element
 */
export const controlsOf = (element) => option(element, "controls") ?? (isTuned(element) ? "none" : "transport");

/**
 * Whether a player's reader can do more than play its run.
 * @param {Attributed} element
 */
export const isInteractive = (element) => ["full", "sliders", "lesson", "challenge"].includes(controlsOf(element)) || isTuned(element);
