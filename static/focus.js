// Keeps the focus near its place when the focused element is removed: a button that has done its work, a line of a
// list, the text of a step. Otherwise it would go to the page as a whole, and keyboard users would have to find their
// way back.
const TAKES_FOCUS = "button, summary, select, input, textarea, a[href], [tabindex]";
let path = [];

document.addEventListener("focusin", ({ target }) => {
  path = [];
  for (let element = target; element && element !== document.body; element = element.parentElement) path.push(element);
});

new MutationObserver(() => {
  const lost = !document.activeElement || document.activeElement === document.body;
  if (!lost || !path.length || path[0].isConnected) return;
  const left = path.findIndex((element) => element.isConnected);
  if (left < 0) return;
  // First choice is what replaced the removed element, which is of the same kind.
  const gone = path[left - 1];
  const kind = gone.classList.length ? `.${CSS.escape(gone.classList[0])}` : gone.localName;
  const places = [...path[left].querySelectorAll(kind)].slice(0, 1);
  // Next come the caption and the ring, where Space and the arrows move the run. A panel of the workbench or a lesson keeps the focus.
  const isOfStage = path[left].closest(".narration, .ring > .stage, .story .theatre, .playground");
  if (isOfStage) places.push(...document.querySelectorAll(isOfStage.matches(".narration") ? ".narration" : ".ring"));
  places.push(...path.slice(left));
  // A dialog that has opened a run leads to its ring.
  if (gone.localName === "dialog") places.unshift(...document.querySelectorAll(".ring"));
  // Where a whole screen is replaced, the new one may name the control with which it goes on.
  if (gone.localName === "main") places.unshift(...path[left].querySelectorAll("[data-leads-on]"));
  const within = (place) => [place, ...place.querySelectorAll(TAKES_FOCUS)];
  // Safari has `checkVisibility` from 17.4 on.
  const visible = (element) => element.checkVisibility?.() ?? element.getClientRects().length > 0;
  // On a slider, the next arrow key would change the run. The skip link would appear over the header.
  const takes = (element) => element.matches(TAKES_FOCUS) && !element.matches("[type=range], [role=slider], .skip") && visible(element);
  places.flatMap(within).find(takes)?.focus({ preventScroll: true });
}).observe(document.body, { childList: true, subtree: true });
