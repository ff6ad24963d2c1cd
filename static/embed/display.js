// Puts one moment into a player: its picture, its texts and its controls. A live run and a still share this, so nothing shifts
// when one replaces the other.

import { controlsOf, flag, isTuned, option } from "./attributes.js";
import { viewFor } from "./begin.js";
import { Height } from "./height.js";
import { PLAIN, applyLook, wordFor } from "./look.js";
import { directionOf, draw, make, styled, write } from "./markup.js";
import { keepNames, namesPattern } from "./names.js";
import { Panels } from "./panels.js";
import { TuningPanel } from "./tuning.js";

/** @import { Gesture, Hand, Host, Moment, Texts } from "./types.js" */

/** @param {Host} host */
export const viewOf = ({ element, given }) => viewFor((name) => option(element, name), given.source);

/** @param {Element} element */
const sizeOf = ({ clientWidth, clientHeight }) => `${clientWidth}x${clientHeight}`;

export class Display {
  #moment;
  #host;
  #height;
  #panels;
  #tuning;
  #open = new AbortController();
  #shown = { picture: "", buttons: "", caption: "", size: "" };
  // The buttons of datacenters are a layer of their own, since a press takes longer than a frame.
  #layers = { picture: make("div", { translate: "no" }), buttons: make("div", { class: "buttons", translate: "no" }) };
  /** @type {Texts} */
  #texts = {
    markdown: (text) => this.#keepNames(styled(this.#moment.styled(text))),
    plain: (text) => this.#keepNames(make("span", {}, text)),
  };

  /**
   * @param {Moment} moment
   * @param {Host} host
   * @param {(gesture: Gesture) => void} perform
   * @param {Hand} [hand] Without it, nothing can be dragged.
   */
  constructor(moment, host, perform, hand) {
    const { element, parts } = host;
    this.#moment = moment;
    this.#host = host;
    this.look = moment.look();
    applyLook(parts.player, this.look);
    parts.value.defaultValue = wordFor(this.look, "bread");
    parts.key.defaultValue = moment.controls().key;
    this.#panels = parts.panels && new Panels(parts.panels, this.look, perform, this.#texts);
    const hasChoices = isTuned(element) || controlsOf(element) === "lesson";
    this.#tuning = parts.tuning && hasChoices ? new TuningPanel(parts.tuning, this.look, perform, hand) : undefined;
    // The element of an earlier release lacks the styles for growing.
    this.#height = host.mayGrow && new Height(host, moment);
    this.#mount(parts.drawing, perform);

    const { signal } = this.#open;
    // A new width may change the height, which an observer's callback must not do.
    const resized = () => requestAnimationFrame(() => signal.aborted || this.#draw());
    // An observer also reports the size that it finds at first, and placing many callouts takes several frames.
    const sized = new ResizeObserver(() => this.#shown.size === sizeOf(parts.drawing) || resized());
    sized.observe(parts.drawing);
    addEventListener("resize", resized, { signal });
    signal.addEventListener("abort", () => sized.disconnect());
    host.signal.addEventListener("abort", () => this.#open.abort());
  }

  show() {
    const { element, parts } = this.#host;
    if (parts.title && flag(element, "heading") !== parts.title.hasChildNodes()) {
      parts.title.replaceChildren(...(flag(element, "heading") && this.look.title ? [this.#texts.markdown(this.look.title)] : []));
      parts.title.dir = directionOf(this.look.title);
    }
    this.#narrate();
    this.#panels?.show(this.#moment.controls());
    this.#draw();
  }

  /**
   * Shows the reader's mistake, such as an empty key, until the next caption.
   * @param {string} message
   */
  refuse(message) {
    this.#shown.caption = "";
    this.#host.say(wordFor(this.look, "That did not work:"), message);
  }

  /**
   * Points "Open in Ringside" at this moment.
   * @param {boolean} isTouched Whether the reader or a script has changed the run.
   */
  link(isTouched) {
    const { element, site, given, parts } = this.#host;
    if (!site) return;
    const view = viewOf(this.#host);
    const isBuiltIn = given.name && !isTouched && !["seed", "versus", "cases"].some((name) => option(element, name));
    const run = isBuiltIn ? `#s=${given.name}&at=${this.#moment.state().at_ms}ms` : this.#moment.link();
    Object.assign(parts.open, { href: site + run + (view && view !== "both" ? `&view=${view}` : ""), hidden: false });
  }

  /** Stops listening. What it shows stays. */
  close() {
    this.#open.abort();
    this.#tuning?.close();
  }

  /** Makes way for another display of the same moment, and keeps the player's size meanwhile. */
  handOver() {
    this.close();
    this.#panels?.close();
  }

  clear() {
    const { player, title, drawing, setting } = this.#host.parts;
    this.#panels?.close();
    this.#tuning?.clear();
    this.#height?.clear();
    applyLook(player, PLAIN);
    title?.replaceChildren();
    for (const part of [drawing, setting]) part.style.cssText = "";
  }

  #narrate() {
    const { lead, rest, spans, setting, skipping, own, request } = this.#moment.words(viewOf(this.#host));
    this.#host.parts.words.lang = own ? this.look.lang || document.documentElement.lang : "en";
    write(this.#host.parts.setting, setting);
    this.#host.parts.setting.classList.toggle("skipping", skipping);
    const words = [request, lead, rest].join(" ");
    if (words !== this.#shown.caption) {
      this.#host.say(lead, rest, spans);
      if (request) this.#host.parts.words.prepend(make("span", { class: "off-screen", lang: "en" }, `${request} `));
      this.#keepNames(this.#host.parts.words);
    }
    this.#shown.caption = words;
    // The element writes the author's caption as it is.
    const { caption } = this.#host.parts;
    if (caption.hasChildNodes() && !caption.querySelector(":scope > span")) {
      caption.replaceChildren(this.#texts.markdown(this.#host.element.getAttribute("caption") ?? ""));
    }
  }

  /** @param {HTMLElement} element */
  #keepNames(element) {
    return keepNames(element, namesPattern(this.#moment.names()));
  }

  #draw() {
    const { element, parts } = this.#host;
    const [view, controls] = [viewOf(this.#host), controlsOf(element)];
    this.#height?.choose(view, Boolean(this.#host.mayGrow?.()), this.#host.boards?.());
    const { clientWidth: width, clientHeight: height } = parts.drawing;
    this.#shown.size = sizeOf(parts.drawing);
    if (!width || !height) return;
    const tuned = this.#tuning && this.#moment.tuned(width, height, view);
    const hasNodes = Boolean(this.#panels) && (controls === "full" || controls === "lesson" || tuned?.down);
    const nodes = hasNodes ? this.#moment.nodes(width, height, view) : [];
    if (tuned) this.#tuning?.show(tuned);
    else this.#tuning?.hide();
    this.#paint("picture", this.#moment.picture(width, height, view, option(element, "palette"), parts.player.matches(".dark")));
    this.#paint("buttons", controls === "none" ? "" : this.#moment.buttons(width, height, view, nodes.length > 0));
    this.#panels?.showNodes(nodes);
    // The figure of an earlier release's element may arrive late.
    if (!this.#layers.picture.isConnected) parts.drawing.replaceChildren(...Object.values(this.#layers));
    // The Datacenters view has its clients in that corner.
    parts.setting.style.visibility = this.#layers.picture.querySelector(".sites") ? "hidden" : "";
  }

  /**
   * @param {"picture" | "buttons"} layer
   * @param {string} svg
   */
  #paint(layer, svg) {
    if (svg !== this.#shown[layer]) draw(this.#layers[layer], svg);
    this.#shown[layer] = svg;
  }

  /**
   * @param {HTMLElement} drawing
   * @param {(gesture: Gesture) => void} perform
   */
  #mount(drawing, perform) {
    const { picture, buttons } = this.#layers;
    for (const layer of [picture, buttons]) layer.style.cssText = "display: grid; grid-area: 1 / 1; min-width: 0; min-height: 0;";
    buttons.style.pointerEvents = "none";
    drawing.style.cssText = "display: grid; grid-template: 100% / 100%;";
    drawing.replaceChildren(picture, buttons);
    const pressed = (/** @type {Event} */ event) => {
      const label = event.target instanceof Element && event.target.closest("[role=button]")?.getAttribute("data-name");
      if (!label || (event instanceof KeyboardEvent && !["Enter", " "].includes(event.key))) return;
      event.preventDefault();
      event.stopPropagation();
      perform(["button", label]);
    };
    for (const kind of ["click", "keydown"]) buttons.addEventListener(kind, pressed);
  }
}
