// The elements inside a player. `data-label` is the English label by which `[words]` replaces an element's text.

import { controlsOf, flag, isTuned, option } from "./attributes.js";
import { directionOf, icon, make, styled } from "./markup.js";
import { naturalHeight } from "./style.js";
import { isDark } from "./surroundings.js";

/** @import { Parts, Span } from "./types.js" */

/** @param {string} label */
const named = (label) => ({ "aria-label": label, "data-label": label });

/**
 * @param {string} name
 * @param {string} label
 * @param {SVGElement[]} icons
 */
const button = (name, label, ...icons) => make("button", { type: "button", class: name, ...named(label), title: label }, ...icons);

/** @param {string} label */
const field = (label) => {
  const name = label.toLowerCase();
  return make("input", { type: "text", class: name, ...named(label), placeholder: name, autocapitalize: "off", spellcheck: "false" });
};

export function build() {
  const drawing = make("div", { class: "figure-room drawing" });
  const setting = make("div", { class: "setting" });
  const words = make("p", { class: "words" });
  const tuning = {
    grips: make("div", { class: "grips", translate: "no" }),
    knobs: make("div", { class: "knobs" }),
    reset: make("button", { type: "button", class: "reset link", hidden: "" }, "Reset"),
  };
  const stage = make("div", { class: "stage" }, drawing, tuning.grips, tuning.knobs, tuning.reset, setting, words);
  const problem = make("p", { class: "problem", role: "alert" });
  const retry = make("button", { type: "button", class: "retry" }, "Try again");
  const [title, caption] = [make("p", { class: "title" }), make("p", { class: "caption" })];

  const [key, value] = [field("Key"), field("Value")];
  value.defaultValue = "bread";
  const asks = ["Put", "Get", "Delete"].map((name) => make("button", { type: "button", value: name.toLowerCase(), "data-label": name }, name));
  const advice = "Click a node to crash or restart it";
  const hint = make("span", { class: "hint", "data-label": advice }, advice);
  const request = make("div", { class: "row request", role: "group", ...named("Request") }, key, value, ...asks, hint);
  const panels = {
    quorum: make("div", { class: "row quorum", role: "group", ...named("Quorum") }),
    lesson: make("div", { class: "lesson", role: "group", ...named("Lesson") }),
    challenge: make("div", { class: "challenge", role: "group", tabindex: "0", ...named("Challenge") }),
    nodes: make("div", { class: "nodes", role: "group", ...named("Nodes") }),
  };
  drawing.after(panels.nodes);

  const play = button("play", "Play", icon("M4 2v12l10-6z", "one"), icon("M3 2h4v12H3zM9 2h4v12H9z", "two"));
  const back = button("back", "Step back", icon("M11 3v10L4 8zM12 3h2v10h-2z"));
  const on = button("on", "Step forward", icon("M5 3v10l7-5zM2 3h2v10H2z"));
  const timeline = make("input", { type: "range", class: "timeline", ...named("Timeline"), min: "0", max: "1", value: "0" });
  const corners = icon("M2 2h5v2H4v3H2zM9 2h5v5h-2V4H9zM2 9h2v3h3v2H2zM12 9h2v5H9v-2h3z", "one");
  const enlarge = button("enlarge", "Full screen", corners, icon("M5 2h2v5H2V5h3zM9 2h2v3h3v2H9zM2 9h5v5H5v-3H2zM9 9h5v2h-3v3H9z", "two"));
  enlarge.setAttribute("aria-pressed", "false");
  const link = { class: "open", target: "_blank", rel: "noopener", ...named("Open in Ringside") };
  const open = make("a", link, make("span", {}, "Open in Ringside "), "↗");
  const controls = make("div", { class: "row controls" }, play, back, on, timeline, enlarge, open);

  const progress = make("progress", { class: "progress", "aria-label": "Loading the simulator", hidden: "" });
  const player = make("div", { class: "player" }, progress, problem, retry, title, panels.quorum, stage, panels.lesson, request, controls, panels.challenge, caption);
  const gap = make("div", { class: "gap" });
  return {
    player, gap, stage, drawing, setting, words, problem, retry, title, caption, key, value, asks, request, panels, tuning, play, back, on, timeline, enlarge, open,
    progress,
  };
}

/**
 * Gives the parts the theme, the classes and the caption that the attributes ask for.
 * @param {HTMLElement} element
 * @param {Parts} parts
 */
export function applyAttributes(element, { player, caption }) {
  const theme = matchMedia("print").matches ? "light" : option(element, "theme");
  player.classList.toggle("dark", theme === "dark" || (theme !== "light" && isDark(element)));
  player.dataset.controls = controlsOf(element);
  player.classList.toggle("tuned", isTuned(element));
  player.classList.toggle("looping", flag(element, "loop"));
  player.classList.toggle("compared", Boolean(option(element, "versus") ?? option(element, "src")?.includes("&versus=")));
  player.classList.toggle("bare", flag(element, "bare"));
  player.style.height = option(element, "height")?.replace(/(px)?$/, "px") ?? "";
  caption.textContent = element.getAttribute("caption");
  caption.dir = directionOf(caption.textContent ?? "");
}

/**
 * @param {Parts} parts
 * @param {boolean} isLoading
 */
export function showProgress({ play, progress }, isLoading) {
  progress.hidden = !isLoading;
  if (isLoading) return play.setAttribute("aria-busy", "true");
  play.removeAttribute("aria-busy");
  progress.removeAttribute("value");
}

/**
 * Dispatches one of the player's events.
 * @param {HTMLElement} element
 * @param {string} name
 * @param {object} detail
 */
export function tell(element, name, detail) {
  element.dispatchEvent(new CustomEvent(name, { detail }));
}

/** The `data-more` of a frame's stage until its story is known. After that, it is the height that the story adds, in pixels. */
export const UNMEASURED = "?";

/**
 * Dispatches the height that suits the player's width.
 * @param {HTMLElement} element
 * @param {Parts} parts
 */
export function tellHeight(element, { player, stage, drawing, panels }) {
  const { more = 0 } = stage.dataset;
  if (more === UNMEASURED) return;
  const cut = [panels.lesson.lastElementChild, panels.challenge].reduce((sum, part) => sum + (part ? part.scrollHeight - part.clientHeight : 0), 0);
  const natural = Math.round(naturalHeight(player, stage, drawing) + cut + Number(more));
  tell(element, "resize", { height: parseInt(option(element, "height") ?? "", 10) || natural });
}

/**
 * Keeps the room of the controls of `tune` and `cases`, so that nothing shifts when they arrive.
 * @param {HTMLElement} knobs
 * @param {string} tune
 * @param {string} cases
 */
export function reserveKnobs(knobs, tune, cases) {
  const names = new Set(tune.toLowerCase().replaceAll("-", "_").split(/[\s,+]+/));
  const below = ["n", "r", "w", "quorum", "versions", "read_repair", "nodes", "vnodes"].filter((name) => names.has(name));
  // The labels decide in how many rows the cases wrap, so invisible buttons with those labels keep their room.
  const labels = cases.split(";").map((written) => written.split(":")[0].trim()).filter(Boolean);
  const row = make("span", { class: "row pending" }, ...labels.map((label) => make("button", { type: "button" }, label)));
  const ofCases = labels.length > 0 ? [make("div", { class: "knob", "data-knob": "case" }, row)] : [];
  knobs.replaceChildren(...ofCases, ...below.map((name) => make("div", { class: "knob", "data-knob": name })));
}

/**
 * @param {HTMLElement} words
 * @param {string} lead
 * @param {string} rest
 * @param {[Span[], Span[]]} spans
 */
export function say(words, lead, rest, [first, second] = [[[lead, []]], [[rest, []]]]) {
  words.replaceChildren(make("b", {}, styled(first)), " ", styled(second));
  words.dir = directionOf(lead + rest);
  fitWords(words);
}

/**
 * The narration keeps the room of its longest text, so that the picture does not jump back and forth.
 * @param {HTMLElement} words
 */
export function fitWords(words) {
  words.style.setProperty("--longest", `${words.clientHeight}px`);
  // Where its height is fixed, a text that is too long gets a smaller font before it has to be scrolled.
  words.classList.remove("long");
  words.classList.toggle("long", words.scrollHeight > words.clientHeight + 1);
  if (words.scrollHeight > words.clientHeight + 1) words.tabIndex = 0;
  else words.removeAttribute("tabindex");
}

/**
 * @param {HTMLInputElement} timeline
 * @param {number} position
 * @param {number} events
 * @param {number} at
 * @param {Iterable<number>} notches The timeline's value and its maximum.
 */
export function place(timeline, position, events, at, [notch = 0, last = 1]) {
  Object.assign(timeline, { max: Math.max(last, 1), value: notch });
  timeline.setAttribute("aria-valuetext", `event ${position} of ${events}, ${at} ms`);
}
