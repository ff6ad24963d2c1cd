// How a player gets along with the document around it: its theme, its keyboard shortcuts, its slides.

const DARK = /^(dark|slate|coal|navy|ayu|night|black)$/i;
const LIGHT = /^(light|default|rust|white)$/i;
const PREFERS_DARK = "(prefers-color-scheme: dark)";

/** How long a document has the network to itself after it has loaded, in milliseconds. */
const HEAD_START = 1500;

/** Whether the reader wants nothing to move. */
export const prefersStill = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

/**
 * How light a computed colour is, from 0 to 1; nothing if it is mostly transparent. A canvas could convert any colour, but a browser
 * that resists fingerprinting returns noise from it.
 * @param {string} colour Such as `rgba(0, 0, 0, 0.5)`, `oklch(0.2 0 none)` or `color(display-p3 1 1 1 / 0.5)`.
 */
function lightness(colour) {
  const [space = "", ...values] = colour.replace(/^color\(/, "").split(/[\s(),/]+/).filter(Boolean);
  const [first = 0, second = 0, third = 0, alpha = 1] = values.map((value) => Number.parseFloat(value) || 0);
  if (values.length < 3 || alpha < 0.5) return undefined;
  if (space.startsWith("ok")) return first;
  if (space === "lab" || space === "lch") return first / 100;
  return (0.3 * first + 0.6 * second + 0.1 * third) / (space.startsWith("rgb") ? 255 : 1);
}

/**
 * Whether the document is dark. The first of these that says so decides: the theme names that site generators write on
 * its root, the property `color-scheme`, its background, the system.
 * @param {Element} element
 */
export function isDark(element) {
  const roots = [document.body, document.documentElement].filter(Boolean);
  const words = roots.flatMap(({ dataset, classList }) => [dataset.theme, dataset.mdColorScheme, dataset.bsTheme, ...classList]);
  if (words.some((word = "") => DARK.test(word))) return true;
  if (words.some((word = "") => LIGHT.test(word))) return false;
  const { colorScheme } = getComputedStyle(element);
  const only = /^(?:only )?(dark|light)(?: only)?$/.exec(colorScheme)?.[1];
  if (only) return only === "dark";
  for (const root of roots) {
    const background = lightness(getComputedStyle(root).backgroundColor);
    if (background !== undefined) return background < 0.5;
  }
  // A document that declares no colour scheme is white, whatever the system prefers.
  const scheme = document.querySelector("meta[name=color-scheme]")?.getAttribute("content") ?? colorScheme;
  return scheme.includes("dark") && (!scheme.includes("light") || matchMedia(PREFERS_DARK).matches);
}

/**
 * @param {() => void} changed Called whenever the theme may have changed.
 * @param {AbortSignal} signal
 */
export function watchTheme(changed, signal) {
  for (const query of [PREFERS_DARK, "print"]) matchMedia(query).addEventListener("change", changed, { signal });
  // A background may change gradually.
  const observer = new MutationObserver(() => {
    for (const wait of [0, 500]) setTimeout(changed, wait);
  });
  for (const root of [document.documentElement, document.body]) observer.observe(root, { attributes: true });
  // A theme may also be a style sheet that is added, removed, switched on or loaded.
  observer.observe(document.head, { subtree: true, childList: true, attributeFilter: ["media", "disabled", "href", "rel"] });
  document.head.addEventListener("load", changed, { capture: true, signal });
  signal.addEventListener("abort", () => observer.disconnect());
}

/**
 * Turns off the style sheets that Dark Reader adds to a player. It recolours each shape by itself, so that a label gets the colour of
 * its ground. The player follows the darkened document with its own dark theme instead.
 * @param {ShadowRoot} root
 * @param {AbortSignal} signal
 */
export function keepColours(root, signal) {
  const turnOff = () => {
    for (const style of root.querySelectorAll("style.darkreader:not([media='not all'])")) style.setAttribute("media", "not all");
    for (const sheet of root.adoptedStyleSheets) if (sheet.cssRules[0]?.cssText.includes("darkreader")) sheet.disabled = true;
  };
  // An adopted sheet comes without an event, soon after one of these changes.
  const changed = () => {
    if (!root.querySelector("style.darkreader")) return;
    for (const wait of [0, 500]) setTimeout(turnOff, wait);
  };
  const observer = new MutationObserver(changed);
  observer.observe(root, { childList: true });
  observer.observe(document.documentElement, { attributes: true });
  for (const drawing of root.querySelectorAll(".drawing")) observer.observe(drawing, { childList: true });
  signal.addEventListener("abort", () => observer.disconnect());
}

/**
 * Printing waits for nothing, so a figure must be drawn before the reader asks. This calls `draw` soon after the document has
 * loaded, unless the reader saves data. It also does so when printing begins, for the next attempt.
 * @param {() => void} draw
 * @param {AbortSignal} signal
 */
export function aheadOfPrint(draw, signal) {
  addEventListener("beforeprint", draw, { signal });
  if (Reflect.get(navigator, "connection")?.saveData) return;
  const soon = () => setTimeout(draw, HEAD_START);
  if (document.readyState === "complete") soon();
  else addEventListener("load", soon, { signal });
}

/**
 * Keeps the keys and drags that a control uses from the host. The host cannot see an input inside a shadow root, so it
 * would take typing for shortcuts, and a slider for a swipe.
 * @param {HTMLElement} player
 */
export function keepInput(player) {
  const isUsed = (/** @type {KeyboardEvent} */ { key, target, defaultPrevented }) => {
    // A book would turn its page in the middle of a choice.
    if (key.startsWith("Arrow") && target instanceof Element && target.closest(".tuned, .challenge, .lesson")) return true;
    if (!(target instanceof HTMLInputElement)) return defaultPrevented || key === " " || key === "Enter";
    return target.type === "range" ? /^(Arrow|Home|End)/.test(key) : !/^(Escape|Tab|Page)/.test(key);
  };
  for (const kind of /** @type {const} */ (["keydown", "keypress", "keyup"])) {
    player.addEventListener(kind, (event) => isUsed(event) && event.stopPropagation());
  }
  for (const kind of ["pointerdown", "pointermove", "touchstart", "touchmove"]) {
    player.addEventListener(kind, (event) => event.target instanceof Element && event.target.closest("input, .grip") && event.stopPropagation(), { passive: true });
  }
}

/**
 * Whether an element has its place but cannot be seen, as a fragment of a slide before its turn.
 * @param {Element} element
 */
export const isInvisible = (element) => getComputedStyle(element).visibility !== "visible" || element.checkVisibility?.({ checkOpacity: true }) === false;

const SLIDE = ".reveal .slides section";
/** The share of a sheet that lies inside the default margins of reveal.js. */
const PRINTABLE = 0.96;

/** @param {Element} element */
export const isOnSlide = (element) => Boolean(element.closest(SLIDE));

/**
 * On a reveal.js slide, which cannot scroll, limits a player to the height that the rest of the slide leaves.
 * @param {HTMLElement} element
 * @param {HTMLElement} player Its content.
 */
export function fitSlide(element, player) {
  const slide = element.closest(SLIDE);
  const deck = slide?.closest(".slides");
  if (!(slide instanceof HTMLElement) || !slide.clientHeight || !deck) return;
  // In the export to PDF, the deck is as high as all its sheets, and the body as high as one.
  const sheet = slide.closest(".pdf-page") && document.body.offsetHeight;
  const room = sheet ? sheet * PRINTABLE : deck.clientHeight;
  const height = `${Math.round(Math.max(300, room - (slide.scrollHeight - element.offsetHeight)))}px`;
  const hasChanged = player.style.maxHeight !== height;
  player.style.maxHeight = height;
  // The deck centres its slides when the window is resized, but a sheet only once.
  if (sheet) slide.style.top = `${Math.max(0, Math.min(slide.offsetTop, (sheet - slide.scrollHeight) / 2))}px`;
  else if (hasChanged) dispatchEvent(new Event("resize"));
}
