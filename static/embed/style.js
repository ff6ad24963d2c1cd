// The look of a player. It is a script so that the player takes its place in the document before anything is fetched.
// The colours are those of static/styles/colours.css.

import { controlsOf, flag, isTuned, option } from "./attributes.js";

/** The class of a player whose picture is taller than usual. */
export const GROWN = "grown";
/** The least width of the stage at which a player has its wide layout. */
export const NARROW = 480;

/**
 * The picture of a player of this width whose story needs no more height: its width, its height, and its width if it grows.
 * @param {number} outer
 * @param {boolean} isTuned
 * @param {boolean} isCompared
 * @returns {[width: number, height: number, widest: number]}
 */
export function usualPicture(outer, isTuned, isCompared) {
  const width = outer - 32;
  if (width >= NARROW) return [width, Math.round(isTuned ? Math.min(0.66 * width, 420) : Math.min(0.6 * width, 480)), width];
  return [width, Math.round(isTuned ? (isCompared ? 1.5 : 1.04) * width : (isCompared ? 1.4 : 0.94) * width + 20), outer - 4];
}

/**
 * About how high the picture is, if the player has a `height`.
 * @param {import("./types.js").Attributed} player
 * @param {string} title Of its scenario.
 * @param {number} width Of the picture.
 */
export function givenPicture(player, title, width) {
  const given = parseInt(option(player, "height") ?? "", 10);
  if (!given) return undefined;
  const controls = controlsOf(player);
  const [around, row] = width < NARROW ? [112, 52] : [80, 40];
  const rows = (controls === "full" ? 3 : controls === "none" ? 0 : 1) + (isTuned(player) ? 1.5 : 0);
  /** @type {(text: string | undefined, font: { letter: number, line: number }) => number} */
  const heightOf = (text, { letter, line }) => (text ? Math.ceil((text.length * letter) / width) * line + 8 : 0);
  const heading = flag(player, "heading") ? heightOf(title, { letter: 10, line: 26 }) : 0;
  const caption = heightOf(option(player, "caption"), { letter: 6, line: 16 });
  return Math.max(given - around - rows * row - heading - caption, 40);
}

/**
 * The height of a player where nothing limits it: see `.stage` and `.tuned .drawing` below.
 * @param {HTMLElement} player
 * @param {HTMLElement} stage
 * @param {HTMLElement} drawing
 */
export function naturalHeight(player, stage, drawing) {
  const [width, tallest] = [stage.clientWidth, parseFloat(getComputedStyle(stage).getPropertyValue("--tallest"))];
  const [isNarrow, isCompared] = [width < NARROW, player.matches(".compared")];
  if (player.matches(`.${GROWN}`)) return player.clientHeight;
  if (player.matches(".tuned")) {
    return player.clientHeight - drawing.clientHeight + (isNarrow ? (isCompared ? 1.5 : 1.04) * width : Math.min(0.66 * width, tallest));
  }
  return player.clientHeight - stage.clientHeight + (isNarrow ? (isCompared ? 1.4 : 0.94) * width + 100 : Math.min(0.6 * width, tallest) + 48);
}

export const STYLE = `
/* In a block, the player would overflow a max-height, and without a doctype its 100% would be the viewport's height. */
:host { display: flex; flex-direction: column; break-inside: avoid; }
/* A container that shrinks to fit, such as a table cell, asks for this width, and may give less. */
:host::before { content: ""; display: grid; grid-template-columns: minmax(0, 640px); }
:host([hidden]), [hidden], .problem:empty, .title:empty, .caption:empty, .nodes:empty, .knobs:empty, .unwanted { display: none !important; }
* { box-sizing: border-box; }
p { margin: 0; }
.whole { white-space: nowrap; }
code { font: 0.93em/1 ui-monospace, monospace; font-weight: inherit; }
.player {
  color-scheme: light;
  --ground: #faf9f6; --shade: #ecebe6; --ink: #14171c; --quiet: #555a62; --hair: #d2d1cc; --edge: #7d8188; --rim: #14171c;
  --alarm: #b3261e; --control: 32px;
  position: relative; display: flex; flex-direction: column; gap: 8px; width: 100%; height: 100%; max-height: 100%; padding: 16px; overflow: hidden;
  background: var(--ground); color: var(--ink); font: 14.5px/20px system-ui, sans-serif; text-align: start; direction: ltr;
  letter-spacing: normal; text-transform: none; text-shadow: none; white-space: normal; container-type: inline-size;
}
@media screen {
  .player.dark {
    color-scheme: dark;
    --ground: #0f1214; --shade: #202428; --ink: #edf0f3; --quiet: #a5abb2; --hair: #34393f; --edge: #7d848c; --rim: #0f1214;
    --alarm: #ff7a6e;
  }
}
.player.transparent { background: none; }
:focus-visible { outline: 2px solid var(--ink); outline-offset: 2px; }

.stage {
  position: relative; flex: 1 1 auto; display: flex; flex-direction: column; gap: 8px; min-height: 0;
  --tallest: 480px; --more: 0px; height: calc(min(60cqw, var(--tallest)) + 48px + var(--more));
}
.drawing { flex: 1 1 0; min-height: 0; overflow: hidden; cursor: pointer; }
.drawing > svg { display: block; width: 100%; height: 100%; }
.drawing .live .board { display: inline; }
.setting { position: absolute; top: -2px; color: var(--quiet); font-size: 12px; pointer-events: none; }
.words { flex: none; min-height: max(40px, var(--longest, 0px)); max-height: 40%; overflow: auto; overflow-wrap: anywhere; }
.caption, .hint, .open, .place { color: var(--quiet); font-size: 12px; line-height: 16px; }
.title { flex: none; font-size: 19px; font-weight: 600; line-height: 26px; text-align: center; overflow-wrap: anywhere; }
.problem {
  flex: none; padding: 8px 12px; border-left: 3px solid var(--alarm); background: var(--shade);
  font: 13px/19px ui-monospace, monospace; white-space: pre-wrap; overflow-wrap: anywhere;
}

.row { flex: none; display: flex; align-items: center; gap: 6px; min-height: var(--control); }
button {
  flex: none; display: grid; place-items: center; min-width: var(--control); min-height: var(--control); margin: 0;
  padding: 0 10px; border: 1px solid var(--edge); border-radius: 6px; background: none; color: var(--ink); font: inherit;
  cursor: pointer;
}
.controls button { padding: 0; }
button svg { width: 16px; height: 16px; fill: currentColor; }
.play, .primary, [value="put"] { border-color: var(--ink); background: var(--ink); color: var(--ground); }
.play[aria-busy="true"] { background: var(--quiet); }
.play:not(.playing) .two, .playing .one, .player:not(.full) .enlarge .two, .full .enlarge .one { display: none; }
input { flex: 1 1 0; width: 0; height: var(--control); margin: 0; }
[type="text"] {
  max-width: 120px; padding: 0 8px; border: 1px solid var(--edge); border-radius: 6px; background: none; color: inherit;
  font: 13.5px ui-monospace, monospace;
}
[type="range"] { accent-color: var(--ink); cursor: pointer; }
.timeline { margin: 0 8px; }
.enlarge { min-width: 32px; border-color: transparent; color: var(--quiet); }
.enlarge:hover { color: var(--ink); }
.hint { margin-left: auto; }
.open { flex: none; padding: 8px 0; text-decoration: none; white-space: nowrap; }
.open:hover { text-decoration: underline; }
.row.quorum { column-gap: 24px; font-weight: 600; white-space: nowrap; }
.slider { flex: 1 1 auto; display: flex; align-items: center; gap: 8px; font-variant-numeric: tabular-nums; }
.rule:empty { display: none; }

.nodes { position: absolute; top: 0; left: 0; }
.nodes .disc { position: absolute; min-width: 0; min-height: 0; padding: 0; border: 0; border-radius: 50%; translate: -50% -50%; }
.nodes .disc:hover { box-shadow: 0 0 0 2px var(--ink); }
.nodes.listed { position: static; flex: none; display: flex; gap: 6px; padding: 4px; overflow-x: auto; }
.listed .down { border-style: dashed; color: var(--quiet); text-decoration: line-through; }

.lesson {
  flex: 0 1 auto; display: flex; flex-direction: column; gap: 6px; min-height: 150px; padding: 10px 12px; border-radius: 8px;
  background: var(--shade);
}
.heading { flex: 1; display: grid; }
.step { display: grid; gap: 8px; margin: -4px; padding: 4px; overflow: auto; overflow-wrap: anywhere; }
.step .row { flex-wrap: wrap; min-height: auto; }
.step button { flex: 0 1 auto; padding-block: 4px; text-align: start; }
.step .slider { min-width: 200px; max-width: 320px; }
.lesson button:not(.primary) { background: var(--ground); }
.step [aria-pressed="true"] { border-color: var(--ink); box-shadow: 0 0 0 1px var(--ink); }
.step .right { display: block; font-weight: 600; }
.step .right::before { content: "✓ "; content: "✓ " / ""; }

.challenge {
  position: relative; flex: 1 1 auto; display: grid; grid-auto-rows: max-content; gap: 6px; min-height: 120px; padding: 10px 12px; border-radius: 8px;
  background: var(--shade); overflow: auto; overflow-wrap: anywhere;
}
.challenge .row { flex: 0 1 auto; flex-wrap: wrap; }
.challenge > .design { gap: 4px 20px; }
.design .slider { flex: 1 1 25%; }
.design [type="checkbox"] { flex: none; width: 16px; accent-color: var(--ink); }
.challenge button:not(.link) { background: var(--ground); }
.challenge .design [aria-pressed="true"] { border-color: var(--ink); background: var(--ink); color: var(--ground); }
.requirements { margin: 0; padding: 0; list-style: none; }
.requirements li { display: grid; grid-template-columns: 18px 1fr; padding-block: 4px; border-top: 1px solid var(--hair); }
.met::before { content: "✓"; content: "✓" / ""; }
.unmet::before { content: "✕"; content: "✕" / ""; }
.unmet::before, .unmet > b { color: var(--alarm); }
.why { grid-column: 2; color: var(--quiet); font-size: 13px; }
.link { display: inline; min-height: 24px; padding: 0 4px; border: 0; text-decoration: underline; }
.off-screen { position: absolute; clip-path: inset(50%); width: 1px; height: 1px; overflow: hidden; white-space: nowrap; }

/* Neither the picture nor the controls below it move, whatever the sentence about a choice says. */
.player.tuned .stage { --tallest: 420px; height: auto; }
.player.tuned .drawing { flex: 1 1 auto; height: calc(min(66cqw, var(--tallest)) + var(--more)); cursor: auto; }
.tuned :is(.words, .caption) { text-align: center; text-wrap: balance; }
.player.tuned:not(.bare) .words { min-height: max(60px, var(--longest, 0px)); max-height: none; }
.tuned .words.long { font-size: 12.5px; line-height: 15px; }
.knobs { flex: none; display: flex; flex-wrap: wrap; justify-content: center; gap: 4px 24px; }
.knob { flex: 1 1 140px; display: flex; justify-content: center; max-width: 320px; min-height: var(--control); }
.knob.named { flex-basis: 220px; }
.knob:is([data-knob="versions"], [data-knob="read_repair"], [data-knob="case"], .levels) { flex-basis: 100%; max-width: none; }
.knob[data-knob$="nodes"] { flex-basis: 260px; }
.knob .row { flex: 0 1 auto; flex-wrap: wrap; justify-content: center; }
.knob :is(b, .of, label) { font-weight: 600; white-space: nowrap; }
.knob [type="range"] { border-radius: 6px; outline-offset: 0; }
.knob .shown { min-width: 1ch; font-weight: 600; }
.knob:not([data-knob]) .shown, [data-knob$="nodes"] .shown { min-width: 3ch; }
.knob [type="checkbox"] { flex: none; width: 18px; accent-color: var(--ink); cursor: pointer; }
.knob .pending { visibility: hidden; }
[data-knob="case"] button { flex: 0 1 auto; padding-block: 4px; font-weight: 600; overflow-wrap: anywhere; }
.knob :is([aria-pressed="true"], [aria-checked="true"]) { border-color: var(--ink); background: var(--ink); color: var(--ground); }
.reset { position: absolute; top: -14px; right: -8px; min-height: 28px; padding: 0 8px; font-size: 13px; }
.grips { position: absolute; top: 0; left: 0; width: 100%; }
.grip {
  position: absolute; display: grid; place-content: center; width: max(44px, 2 * var(--radius) + 12px); aspect-ratio: 1; border-radius: 50%;
  translate: -50% -50%; cursor: grab; touch-action: pinch-zoom; user-select: none; -webkit-user-select: none; -webkit-tap-highlight-color: transparent;
}
.grip::before { content: ""; width: max(24px, 2 * var(--radius) + 8px); aspect-ratio: 1; border-radius: 50%; box-sizing: border-box; }
.grip::before, .tuned .nodes .disc { border: 2px solid var(--quiet); box-shadow: 0 1px 6px color-mix(in srgb, var(--ink) 35%, transparent); }
/* The rings of what can be touched lie under the picture, so that they cross no label. */
.tuned .stage { isolation: isolate; }
.tuned .stage:has(.grip, .nodes .disc) .drawing { position: relative; z-index: 1; pointer-events: none; }
/* The box of a datacenter would hide them there. */
.tuned .stage:has(.sites) .nodes { z-index: 2; }
.tuned .nodes .disc:hover { border-color: var(--ink); }
.grip:is(:hover, .held)::before { border: 2.5px solid var(--ink); }
.grip.selected::before { border: 3px solid var(--ink); box-shadow: 0 0 0 5px color-mix(in srgb, var(--ink) 18%, transparent); }
.stage:has(.grip.selected) { cursor: crosshair; }
.grip .word { position: absolute; }
.grip.held { cursor: grabbing; }
/* A loop without a transport keeps its one button, in the corner. */
.player.looping:is([data-controls="none"], [data-controls="sliders"]) .controls { display: flex; position: absolute; top: 2px; left: 2px; }
.looping:is([data-controls="none"], [data-controls="sliders"]) .controls > :not(.play) { display: none; }
.looping:is([data-controls="none"], [data-controls="sliders"]) .play { --control: 32px; border-color: transparent; background: none; color: var(--quiet); }

:is(.controls, .request):not(:has(> :not(.unwanted, [hidden], .bare .hint))),
.player:not([data-controls="challenge"]) .challenge, .name:has(:empty), .title:not(:empty) ~ .challenge .name,
.player:not([data-controls="full"], [data-controls="sliders"]) .row.quorum,
.player:not([data-controls="full"]) .request,
.player:not([data-controls="lesson"]) .lesson,
:is([data-controls="none"], [data-controls="sliders"]) :is(.controls, .setting),
.failed :is(.knobs, .row.quorum, .request, .lesson, .challenge, .words, .setting, .back, .on, .timeline, .enlarge, .open) { display: none; }
:is([data-controls="full"], [data-controls="sliders"], [data-controls="lesson"], [data-controls="challenge"]) .drawing { cursor: auto; }
/* The stage keeps its height, so that a longer reason moves no slider away from the pointer. */
[data-controls="challenge"] .stage { --tallest: 300px; flex: none; max-height: 46%; }
[data-controls="lesson"] .stage { --tallest: 340px; flex-shrink: 99; min-height: 150px; }
/* At a stop, the lesson's text replaces the narration. */
.player:has(.told) .words { visibility: hidden; }
@media screen {
  [data-controls="full"] .setting:not(.skipping) { display: none; }
}
.player:not(.failed, .still) .retry { display: none; }
.retry { align-self: start; }
/* A message about the simulator lies over a still, which keeps its place. */
.still :is(.problem, .retry) { position: absolute; z-index: 4; }
.still .problem { inset: 0 0 auto; }
.still .problem:has(+ .retry:not([hidden])) { min-height: 52px; padding-right: 100px; }
.still .retry { top: 4px; right: 4px; background: var(--ground); }
/* The live picture may arrive in the middle of a click. */
.still .drawing > :first-child { pointer-events: none; }
@media screen {
  .still [inert] { opacity: 0.45; }
}
/* A simulator that is already there starts before the bar appears. */
.progress { position: absolute; inset: auto 16px 2px; z-index: 4; width: calc(100% - 32px); height: 12px; accent-color: var(--ink); animation: appear 0.3s step-end; }
@keyframes appear { from { opacity: 0; } }
.bare :is(.setting, .hint, .rule, .open span) { display: none; }
.bare .open { min-width: 24px; font-size: 16px; text-align: center; }
.player.bare .words { min-height: var(--longest, 0px); }
.bare :is(.words, .caption) { text-align: center; text-wrap: balance; }
.player.failed .stage { height: auto; min-height: 0; }
.player.failed .drawing { flex: auto; height: auto; container-type: normal; cursor: auto; }

.player.tall { overflow: clip; }
.tall :is(.knobs, .words, .request, .controls) {
  position: sticky; bottom: var(--below, 0px); z-index: 3; background: var(--ground);
  box-shadow: 0 0 0 8px var(--ground), -16px 0 0 8px var(--ground), 16px 0 0 8px var(--ground);
}
/* Without an edge, a chart that is partly covered would seem to end there, and could hide its failures. */
.tall .knobs, .tall:not(.tuned) .words {
  box-shadow: -16px 0 0 8px var(--ground), 16px 0 0 8px var(--ground), -16px -1px 0 8px var(--edge), 16px -1px 0 8px var(--edge),
    0 -6px 12px 8px color-mix(in srgb, var(--ink) 28%, transparent);
}

.player.full {
  position: fixed; inset: 0; height: 100% !important; max-height: none !important; margin: 0; border: 0;
  background: var(--ground); overflow: auto; overscroll-behavior: contain;
}
.player:not(.full) + .gap { display: none; }
.full[data-controls="challenge"] .stage { height: 46%; }
@media (min-aspect-ratio: 3 / 2) {
  .player.full[data-controls="challenge"] { padding-right: calc(45% + 16px); }
  .full[data-controls="challenge"] .stage { flex: 1 1 0; max-height: none; }
  .full .challenge { position: absolute; inset: 16px 16px 16px 55%; }
}
@media (min-width: 1000px) and (min-height: 640px) {
  .full :is(.words, .step) { font-size: 18px; line-height: 25px; }
  .full .words { min-height: max(50px, var(--longest, 0px)); }
}

@container (max-width: 559px) {
  .request { flex-wrap: wrap; }
  [type="text"] { max-width: none; }
  .hint { order: -1; width: 100%; }
}
@container (max-width: 479px) {
  .player > * { --control: 44px; }
  .stage { height: calc(94cqw + 100px + var(--more)); padding-top: 12px; }
  .compared .stage { height: calc(140cqw + 100px + var(--more)); }
  .nodes, .grips { top: 12px; }
  .player.tuned .drawing { height: calc(104cqw + var(--more)); }
  /* A picture that has had to grow needs the padding too. */
  .player.grown .drawing, .player.grown :is(.nodes:not(.listed), .grips) { margin-inline: -14px; }
  .player.grown .grips { width: calc(100% + 28px); }
  .player.grown.looping.bare[data-controls="none"] :is(.drawing, .nodes, .grips) { margin-inline: 0; }
  .player.tuned.compared .drawing { height: calc(150cqw + var(--more)); }
  .player.tuned:not(.bare) .words { min-height: max(80px, var(--longest, 0px)); }
  /* A loop beside a text is narrow, and needs the padding for its labels. */
  .looping.bare[data-controls="none"] .stage { margin: -16px -16px -8px; }
  .knobs { column-gap: 14px; }
  .knob { flex-basis: 90px; }
  .knob[data-knob="quorum"] { flex-basis: 140px; }
  .knob:is([data-knob="versions"], [data-knob="read_repair"]) { min-height: 70px; }
  .knob .of { width: 100%; text-align: center; }
  .knob button { padding: 0 6px; font-size: 13px; }
  .words { min-height: max(60px, var(--longest, 0px)); }
  .row.quorum { flex-wrap: wrap; gap: 0 14px; }
  .controls { gap: 4px; }
  .timeline { margin: 0 0 0 4px; }
  .slider { gap: 5px; }
  .slider input { min-width: 44px; }
  .rule, .open span { display: none; }
  .open { min-width: 24px; font-size: 16px; text-align: center; }
}
/* At 400 % zoom, the picture needs the padding too. */
@container (max-width: 319px) {
  .tuned .drawing, .tuned :is(.nodes:not(.listed), .grips) { margin-inline: -14px; }
  .tuned .grips { width: calc(100% + 28px); }
}
@media screen and (max-height: 440px) {
  .player:is([data-controls="full"], [data-controls="lesson"]) { gap: 4px; padding: 10px; }
  .player:is([data-controls="full"], [data-controls="lesson"]) > * { --control: 28px; }
  .lesson { min-height: 90px; }
  .player:has(.told) .words { display: none; }
}
@media screen and (max-height: 360px) {
  .player { gap: 4px; padding: 10px; }
  .stage { gap: 4px; padding-top: 0; }
  .nodes, .grips { top: 0; }
  .words { min-height: 40px; max-height: 40px; }
  @container (max-width: 479px) {
    .setting, .hint { display: none; }
  }
}
@media (forced-colors: active) {
  /* A picture keeps its colours, so it needs its own ground. */
  .drawing { forced-color-adjust: none; background: var(--ground); color: var(--ink); }
  .tuned .stage :is(.grips, .nodes) { z-index: 2; }
  :is(.knob, .design, .step) :is([aria-pressed="true"], [aria-checked="true"]) {
    forced-color-adjust: none; border-color: Highlight !important; background: Highlight !important; color: HighlightText !important;
  }
}
@media print {
  .player.tall :is(.knobs, .words) { position: static; box-shadow: none; }
  /* Backgrounds are not printed by default, so a thick outline marks the reader's choice. */
  :is(.knob, .challenge .design) button { border-color: var(--hair); color: var(--quiet); font-weight: 400; }
  :is(.knob, .challenge .design) button:is([aria-pressed="true"], [aria-checked="true"]) {
    border: 2.5px solid var(--ink); background: none; color: var(--ink); font-weight: 700;
  }
  .drawing:has(slot) ~ .words:not(.failed *) { display: none; }
  .player:not(.failed) .drawing:has(slot)::after { content: "This figure was still loading. Print again to include it."; display: block; }
  .player { --ground: #fff; break-inside: avoid; }
  .row.quorum, .request, .controls, .nodes, .grips, .reset, .progress, .still .problem, .retry, .buttons, .lesson > .row button, .actions { display: none !important; }
}
`;
