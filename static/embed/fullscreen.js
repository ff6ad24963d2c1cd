// The button "Full screen". Where the Fullscreen API is missing or forbidden, as on an iPhone, the player fills its window instead.

/** @import { Parts } from "./types.js" */

/**
 * Whether a player is all that a frame shows.
 * @param {Element} element
 */
export const fillsFrame = (element) => parent !== window && element.matches("body > :only-child");

/**
 * @param {HTMLElement} element
 * @param {Parts} parts
 */
export function offerFullScreen(element, { player, enlarge, gap }) {
  // A popover is above everything in the document, whatever clips or transforms its ancestors, and Escape closes it.
  const canFillWindow = "popover" in player && !fillsFrame(element);
  enlarge.hidden = !document.fullscreenEnabled && !canFillWindow;

  /** @type {{ left: number, top: number } | undefined} A swipe on a player that fills the window scrolls the document behind it. */
  let scrolled;
  const show = (/** @type {boolean} */ isFull) => {
    if (!isFull && scrolled) scrollTo({ ...scrolled, behavior: "instant" });
    if (!isFull) scrolled = undefined;
    player.classList.toggle("full", isFull);
    enlarge.setAttribute("aria-pressed", String(isFull));
    if (!isFull) player.removeAttribute("popover");
  };
  const fillWindow = () => {
    if (!canFillWindow) return enlarge.toggleAttribute("hidden", true);
    scrolled = { left: scrollX, top: scrollY };
    player.popover = "auto";
    player.showPopover();
    show(true);
  };
  player.addEventListener("fullscreenchange", () => show(player.matches(":fullscreen")));
  player.addEventListener("toggle", () => show(player.matches(":popover-open")));
  enlarge.onclick = () => {
    if (player.hasAttribute("popover")) return show(false);
    if (player.matches(".full")) return document.exitFullscreen();
    // The document keeps its layout and its scroll position meanwhile.
    gap.style.height = `${player.offsetHeight}px`;
    return document.fullscreenEnabled ? player.requestFullscreen().catch(fillWindow) : fillWindow();
  };
}
