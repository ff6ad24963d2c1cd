// Connects a player to what happens around it: the reader's input, edits of its text, and changes of its size and theme.

import { isInteractive } from "./attributes.js";
import { fitWords, tellHeight } from "./shell.js";
import { letSlidersScroll } from "./sliders.js";
import { fitSlide, keepInput, watchTheme } from "./surroundings.js";

/** @import { Presenter } from "./presenter.js" */
/** @import { Gesture, Parts, PlayerElement } from "./types.js" */

/**
 * @param {HTMLElement} element
 * @param {Parts} parts
 * @param {Presenter} presenter
 */
export function listen(element, { player, retry, play, drawing, back, on, timeline, asks, key, value }, presenter) {
  keepInput(player);
  letSlidersScroll(player);
  retry.onclick = () => presenter.retry();
  play.onclick = () => presenter.toggle();
  const prepare = () => presenter.prepare();
  for (const kind of ["pointerup", "focusin"]) player.addEventListener(kind, prepare);
  // Neither a finger that scrolls nor a resting mouse that a figure passes under is a hover.
  player.addEventListener("pointerenter", ({ pointerType }) => pointerType === "touch" || player.addEventListener("pointermove", prepare, { once: true }));
  drawing.onclick = () => isInteractive(element) || player.matches(".failed") || play.click();
  back.onclick = () => presenter.use((live) => live.perform(["backward"]));
  on.onclick = () => presenter.use((live) => live.perform(["forward"]));
  timeline.oninput = () => {
    const notch = timeline.valueAsNumber;
    presenter.use((live) => live.scrub(notch));
  };
  // This is no form, since a sandbox may forbid submitting one.
  const ask = (/** @type {string} */ kind) =>
    presenter.use((live) => live.perform(/** @type {Gesture} */ ([kind, key.value.trim(), ...(kind === "put" ? [value.value] : [])])));
  for (const button of asks) button.onclick = () => ask(button.value);
  for (const field of [key, value]) {
    field.addEventListener("keydown", (event) => event.key === "Enter" && !event.isComposing && ask("put"));
  }
  // The suggested value gives way to what is typed.
  value.onclick = () => value.value !== value.defaultValue || value.select();
}

/**
 * @param {PlayerElement} element
 * @param {Parts} parts
 * @param {Presenter} presenter
 * @param {AbortSignal} signal
 */
export function observe(element, parts, presenter, signal) {
  watchTheme(() => presenter.dress(), signal);
  let { text } = element;
  const edited = new MutationObserver(() => {
    if (text !== element.text) presenter.restart();
    text = element.text;
  });
  edited.observe(element, { childList: true, characterData: true, subtree: true });
  // An observer's callback must not change the sizes that it observes.
  const sized = new ResizeObserver(() => setTimeout(() => signal.aborted || resized(element, parts)));
  for (const part of [parts.player, parts.stage]) sized.observe(part);
  signal.addEventListener("abort", () => {
    for (const observer of [edited, sized]) observer.disconnect();
  });
}

/**
 * @param {HTMLElement} element
 * @param {Parts} parts
 */
function resized(element, parts) {
  const { player, words } = parts;
  const isFull = player.matches(".full");
  if (!isFull) fitSlide(element, player);
  words.style.removeProperty("--longest");
  fitWords(words);
  if (!isFull) tellHeight(element, parts);
}
