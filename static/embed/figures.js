// Ready-made figures: SVG files that stand in for a run until the reader starts it.

import { flag, option } from "./attributes.js";
import { fetched } from "./files.js";
import { figureOf, write } from "./markup.js";
import { place, say } from "./shell.js";

/** @type {Promise<CSSStyleSheet> | undefined} */
let fitting;

/** The style sheet that fits a figure to its room and theme. */
function sheet() {
  fitting ??= fetched(new URL("../figure.css", import.meta.url))
    .then(async (answer) => new CSSStyleSheet().replace(await answer.text()))
    .catch((error) => {
      fitting = undefined;
      throw error;
    });
  return fitting;
}

/**
 * Whether a player's attributes leave a built-in scenario as its ready-made figure shows it.
 * @param {import("./types.js").Attributed} element
 */
export function suitsFigure(element) {
  const differs = ["at", "from", "step", "seed", "view", "versus", "hide", "node", "tune", "cases"].some((key) => option(element, key)) || option(element, "palette") === "tol";
  // A lesson's figure would give away its answers, and sliders have another view.
  return !differs && !flag(element, "bare") && !["lesson", "challenge", "sliders"].includes(option(element, "controls") ?? "");
}

/**
 * The URL of the figure that shows exactly what a player asks for, if there is one.
 * @param {Element} element
 * @param {string | undefined} name Its built-in scenario.
 * @param {string | undefined} site
 */
export function figureUrl(element, name, site) {
  const own = option(element, "figure");
  if (own) return new URL(own, document.baseURI);
  return name && site && suitsFigure(element) ? new URL(`figures/${encodeURIComponent(name)}.svg`, site) : undefined;
}

/**
 * @param {URL} url
 * @param {AbortSignal} signal
 */
export async function loadFigure(url, signal) {
  const [file, style] = await Promise.all([fetched(url, { signal }).then((answer) => answer.text()), sheet()]);
  signal.throwIfAborted();
  return { figure: figureOf(file), style };
}

/**
 * Puts a figure into a player, with the caption, the place on the timeline and the link that it carries.
 * @param {Awaited<ReturnType<typeof loadFigure>>["figure"]} figure
 * @param {import("./types.js").Host} host
 */
export function showFigure(figure, { element, parts, site, given: { name } }) {
  const { drawing, setting, open, timeline, words } = parts;
  const { lead = "", rest = figure.querySelector("title")?.textContent ?? "", position = 0, events = 1, at = 0 } = figure.dataset;
  const fragment = name ? `#s=${name}&at=${option(element, "at")?.replace(/end/i, `${at}ms`) ?? `${at}ms`}` : /#.*/.exec(option(element, "src") ?? "")?.[0];
  if (site && fragment) Object.assign(open, { href: site + fragment, hidden: false });
  write(setting, figure.dataset.setting ?? "");
  // A figure of an earlier release has no notches.
  const { notch = position, notches = events } = figure.dataset;
  place(timeline, Number(position), Number(events), Number(at), [Number(notch), Number(notches)]);
  say(words, lead, rest);
  figure.setAttribute("translate", "no");
  drawing.replaceChildren(figure);
}
