// Finds the faults of the page's layout in the current window, for windows.rs.

const PARTS = `.header, .tabs, .follow, .narration, .ring > .stage, .ring-panel, .trail, .trade-offs, .stage-bar,
  .moves, .request, .quorum, .meaning, .lesson-list, .lesson-head, .lesson-body, .requirements, .design, .challenge-ways, .transport`;
const CONTROLS = "button, input, select, summary, a[href]";
/** What a wide playground shows without any scrolling. */
const TOGETHER = ".ring > .stage, .ring-panel, .narration, .stage-bar button, .what-if > .buttons, .request button, .quorum input, .transport";

const all = (selector) => [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));
const named = (element) => element.ariaLabel ?? (element.matches(CONTROLS) ? element.textContent || element.id : element.className);
const scrolls = (element) => getComputedStyle(element).overflowX === "auto";

const shared = (one, other) => ({
  left: Math.max(one.left, other.left),
  right: Math.min(one.right, other.right),
  top: Math.max(one.top, other.top),
  bottom: Math.min(one.bottom, other.bottom),
});

/** The part of an element that its ancestors do not clip. */
function unclipped(element) {
  let box = element.getBoundingClientRect();
  for (let around = element.parentElement; around; around = around.parentElement) {
    if (getComputedStyle(around).overflowY !== "visible") box = shared(box, around.getBoundingClientRect());
  }
  return box;
}

function isInSight(element) {
  const { left, right, top, bottom } = element.getClientRects()[0];
  const inset = 3;
  const isHit = (y) => {
    const hit = document.elementFromPoint((left + right) / 2, y);
    return element.contains(hit) || [...(element.labels ?? [])].includes(hit);
  };
  return left >= 0 && right <= innerWidth + 0.5 && [top + inset, bottom - inset].every(isHit);
}

function overlaps() {
  // At the end of the document, the pinned transport has a place of its own.
  scrollTo(0, document.documentElement.scrollHeight);
  const parts = all(PARTS).map((part) => ({ part, box: unclipped(part) }));
  return parts.flatMap((one, index) =>
    parts.slice(index + 1).flatMap((other) => {
      const { left, right, top, bottom } = shared(one.box, other.box);
      const isOver = right - left > 1 && bottom - top > 1 && !one.part.contains(other.part);
      return isOver ? [`${named(one.part)} overlaps ${named(other.part)}`] : [];
    }),
  );
}

function coveredControls() {
  const isCovered = (control) => {
    control.scrollIntoView({ block: "nearest" });
    return !isInSight(control);
  };
  return all(CONTROLS).filter((it) => it.offsetWidth > 1 && isCovered(it)).map((it) => `${named(it)} is covered`);
}

globalThis.layoutFaults = () => {
  const panes = all("main *").filter(scrolls);
  const root = document.documentElement;
  const rewind = () => {
    for (const pane of [root, ...panes]) pane.scrollTop = 0;
  };
  rewind();
  const faults = [];
  const report = (elements, what) => faults.push(...elements.map((it) => `${named(it) || "the document"} ${what}`));
  report([root, ...panes].filter((it) => it.scrollWidth > it.clientWidth), "scrolls sideways");
  const whole = innerWidth < 900 ? panes : panes.filter((it) => it.matches(".trail, .narration"));
  report(whole.filter((it) => it.scrollHeight > it.clientHeight + 1), "scrolls by itself");
  report(all(".seen :is(h2, li)").filter((it) => it.closest(".ring") && unclipped(it).bottom < it.getBoundingClientRect().bottom - 1).map((it) => it.closest(".seen")), "has a cut row");
  report(all("[type=range]").filter((it) => it.offsetWidth < 16), "has no room");
  report(all(".transport").filter((it) => !isInSight(it)), "is not pinned");
  if (innerWidth >= 900 && innerHeight >= 550 && document.querySelector(".playground")) report(all(TOGETHER).filter((it) => !isInSight(it)), "is out of sight");
  faults.push(...overlaps(), ...coveredControls());
  rewind();
  return faults;
};
