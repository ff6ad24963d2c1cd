// The live run of a <ringside-player>: connects the wasm's class `Cluster` to the element and to animation frames.

import { controlsOf, flag, isTuned, option, tuneOf } from "./attributes.js";
import { begin, viewFor } from "./begin.js";
import { messageOf, scenarioAt } from "./files.js";
import { Height } from "./height.js";
import { PLAIN, applyLook, relabel, wordFor } from "./look.js";
import { Marks, breath } from "./marks.js";
import { directionOf, draw, make, styled, write } from "./markup.js";
import { keepNames, namesPattern } from "./names.js";
import { Panels } from "./panels.js";
import { prefersStill } from "./surroundings.js";
import { TuningPanel } from "./tuning.js";

/** @import { Changing, Cluster, Code, Gesture, Given, Hand, Host, Live, Moving, Reading, Texts } from "./types.js" */

/** @param {Host} host */
const viewOf = ({ element, given }) => viewFor((name) => option(element, name), given.source);

/** @implements {Live} */
class Run {
  #cluster;
  #host;
  #height;
  #look;
  #marks;
  #panels;
  #tuning;
  /** @type {number | undefined} The next animation frame. */
  #frame;
  /** @type {number | undefined} The time of the last one. */
  #last;
  #seen = true;
  /** What is on display. */
  #shown = { position: 0, playing: false, picture: "", buttons: "", caption: "" };
  // The buttons of datacenters are a layer of their own, since a press takes longer than a frame.
  #layers = { picture: make("div", { translate: "no" }), buttons: make("div", { class: "buttons", translate: "no" }) };
  /** @type {Texts} */
  #texts = {
    markdown: (text) => this.#keepNames(styled(this.#cluster.styled(text))),
    plain: (text) => this.#keepNames(make("span", {}, text)),
  };
  /** Whether the name of a built-in scenario no longer describes the run. */
  #touched;

  /**
   * @param {Cluster} cluster
   * @param {Host} host
   */
  constructor(cluster, host) {
    const { element, parts, signal } = host;
    this.#cluster = cluster;
    this.#host = host;
    this.#touched = Boolean(option(element, "seed") ?? option(element, "versus") ?? option(element, "cases")) || !host.given.name;
    this.#shown.position = cluster.state().position;
    this.#look = cluster.look();
    applyLook(parts.player, this.#look);
    parts.value.defaultValue = wordFor(this.#look, "bread");
    this.#panels = parts.panels && new Panels(parts.panels, this.#look, (gesture) => this.perform(gesture), this.#texts);
    const hasChoices = isTuned(element) || controlsOf(element) === "lesson";
    this.#tuning = parts.tuning && hasChoices ? new TuningPanel(parts.tuning, this.#look, (gesture) => this.perform(gesture), this.#hand()) : undefined;
    this.#marks = new Marks(cluster, host);
    // The element of an earlier release lacks the styles for growing.
    this.#height = host.mayGrow && new Height(element, parts, cluster);
    parts.key.defaultValue = cluster.controls().key;
    this.#mount(parts.drawing);
    this.#show();
    // From now on, a screen reader hears the sentence that answers a choice or a step. It need not hear the first one.
    parts.words.setAttribute("aria-atomic", "true");
    parts.words.setAttribute("aria-live", this.#shown.playing ? "off" : "polite");

    const seen = new IntersectionObserver((entries) => {
      this.#seen = Boolean(entries.at(-1)?.isIntersecting);
      this.#schedule();
    });
    // A new width may change the height, which an observer's callback must not do.
    const sized = new ResizeObserver(() => requestAnimationFrame(() => signal.aborted || this.#draw()));
    seen.observe(element);
    sized.observe(parts.drawing);
    signal.addEventListener("abort", () => {
      for (const observer of [seen, sized]) observer.disconnect();
    });
    // During playback, the link is updated only when somebody is about to follow it.
    for (const kind of ["pointerenter", "focus"]) parts.open.addEventListener(kind, () => this.#link(), { signal });
  }

  play = this.#moving("play");
  pause = this.#moving("pause");
  step = this.#moving("step");
  back = this.#moving("back");
  put = this.#changing("put");
  get = this.#changing("get");
  delete = this.#changing("delete");
  apply = this.#changing("apply");
  set = this.#changing("set");
  config = this.#reading("config");
  state = this.#reading("state");
  ops = this.#reading("ops");
  claims = this.#reading("claims");
  exportTrace = this.#reading("exportTrace");
  exportSvg = this.#reading("exportSvg");
  link = this.#reading("link");
  toggle = () => (this.#shown.playing ? this.pause() : this.play());

  /**
   * The destination may be far, and the page must not hang until it is reached.
   * @param {unknown} when
   */
  async seek(when) {
    this.#cluster.headFor(when);
    while (!this.#host.signal.aborted && !this.#cluster.headOn()) await breath();
    if (!this.#host.signal.aborted) this.#show();
  }

  /** @param {unknown} choices */
  choose(choices) {
    if (this.#cluster.choose(choices)) this.#changed();
  }

  /** @param {Gesture} gesture */
  perform(gesture) {
    this.#attempt(() => this.#cluster.perform(gesture, prefersStill()));
  }

  /** @returns {Hand} */
  #hand() {
    const cluster = this.#cluster;
    const picture = () => /** @type {const} */ ([this.#host.parts.drawing.clientWidth, this.#host.parts.drawing.clientHeight, viewOf(this.#host)]);
    return {
      grab: (x, y) => cluster.grab(x, y, ...picture()),
      dragTo: (x, y) => this.#attempt(() => cluster.dragTo(x, y)),
      letGo: (isReleased) => this.#attempt(() => cluster.letGo(isReleased)),
      moveTo: (index, x, y) => this.#attempt(() => cluster.moveTo(index, x, y, ...picture())),
      nudge: (index, key) => {
        /** @type {boolean | undefined} */
        let hasChanged = false;
        this.#attempt(() => {
          hasChanged = cluster.nudge(index, key, ...picture());
          return hasChanged;
        });
        return hasChanged !== undefined;
      },
    };
  }

  /** @param {() => boolean | undefined} act What the reader does. It returns whether the run has changed. */
  #attempt(act) {
    // The controls of a closed run are on display until the next run draws.
    if (this.#host.signal.aborted) return;
    try {
      if (act()) this.#changed();
      else this.#show();
      if (this.#cluster.isSearching()) this.#search().catch((error) => this.#host.fail(error));
    } catch (error) {
      // The reader's mistake, such as an empty key, stays until the next caption.
      this.#show();
      this.#shown.caption = "";
      this.#host.say(wordFor(this.#look, "That did not work:"), messageOf(error));
      this.#host.tell("error", { message: messageOf(error) });
    }
  }

  /** Draws again, after a change of theme, view, controls or presentation. */
  dress() {
    const { element, parts } = this.#host;
    for (const name of ["bare", "heading"]) this.#cluster.present(name, flag(element, name));
    if (parts.title && flag(element, "heading") !== parts.title.hasChildNodes()) {
      parts.title.replaceChildren(...(flag(element, "heading") && this.#look.title ? [this.#texts.markdown(this.#look.title)] : []));
      parts.title.dir = directionOf(this.#look.title);
    }
    this.#cluster.setLoop(flag(element, "loop") && !prefersStill());
    this.#narrate();
    this.#panels?.show(this.#cluster.controls());
    this.#draw();
  }

  close() {
    if (this.#frame) cancelAnimationFrame(this.#frame);
    this.#marks.stop();
    this.#tuning?.close();
    this.#label(false);
    if (!this.#host.makeWay) this.clear();
    // A listener may have closed it in the middle of a call.
    setTimeout(() => this.#cluster.free());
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

  /** @param {Reading} name */
  #reading(name) {
    return (/** @type {unknown[]} */ ...given) => this.#cluster[name](...given);
  }

  /** @param {Moving} name */
  #moving(name) {
    return (/** @type {unknown[]} */ ...given) => {
      this.#cluster[name](...given);
      this.#show();
    };
  }

  /** @param {Changing} name */
  #changing(name) {
    return (/** @type {unknown[]} */ ...given) => {
      const result = this.#cluster[name](...given);
      this.#changed();
      return result;
    };
  }

  /** Searches for a challenge's counterexample, with room for input, and shows the result. */
  async #search() {
    do await breath();
    while (!this.#host.signal.aborted && this.#cluster.searchOn());
    if (!this.#host.signal.aborted) this.#changed();
  }

  #changed() {
    this.#touched = true;
    this.#marks.restart();
    this.#show();
    this.#host.tell("change", { ...this.#cluster.state(), choices: this.#cluster.choices() });
  }

  /** Shows the current state, and dispatches its events. */
  #show() {
    const state = this.#cluster.state();
    const { position, playing } = this.#shown;
    Object.assign(this.#shown, { position: state.position, playing: state.playing });
    this.#host.place(state.position, state.events, state.at_ms, this.#cluster.notches());
    if (playing !== state.playing) this.#label(state.playing);
    this.dress();
    if (!state.playing) this.#link();
    this.#schedule();
    if (position !== state.position) {
      this.#host.tell("step", state);
      if (!this.#host.signal.aborted) this.#marks.pass(position, state.position);
    }
    if (playing !== state.playing) this.#host.tell(state.playing ? "play" : "pause", state);
  }

  /** @param {boolean} playing */
  #label(playing) {
    const { play, words } = this.#host.parts;
    relabel(play, this.#look, playing ? "Pause" : "Play");
    play.classList.toggle("playing", playing);
    // A screen reader cannot keep up with playback.
    words.setAttribute("aria-live", playing ? "off" : "polite");
  }

  #narrate() {
    const { lead, rest, spans, setting, skipping, own } = this.#cluster.words(viewOf(this.#host));
    this.#host.parts.words.lang = own ? this.#look.lang || document.documentElement.lang : "en";
    write(this.#host.parts.setting, setting);
    this.#host.parts.setting.classList.toggle("skipping", skipping);
    if (`${lead} ${rest}` !== this.#shown.caption) {
      this.#host.say(lead, rest, spans);
      this.#keepNames(this.#host.parts.words);
    }
    this.#shown.caption = `${lead} ${rest}`;
    // The element writes the author's caption as it is.
    const { caption } = this.#host.parts;
    if (caption.hasChildNodes() && !caption.querySelector(":scope > span")) {
      caption.replaceChildren(this.#texts.markdown(this.#host.element.getAttribute("caption") ?? ""));
    }
  }

  /** @param {HTMLElement} element */
  #keepNames(element) {
    return keepNames(element, namesPattern(this.#cluster.names()));
  }

  #draw() {
    const { element, parts } = this.#host;
    const [view, controls] = [viewOf(this.#host), controlsOf(element)];
    this.#height?.choose(view, Boolean(this.#host.mayGrow?.()));
    const { clientWidth: width, clientHeight: height } = parts.drawing;
    if (!width || !height) return;
    const tuned = this.#tuning && this.#cluster.tuned(width, height, view);
    const hasNodes = Boolean(this.#panels) && (controls === "full" || controls === "lesson" || tuned?.down);
    const nodes = hasNodes ? this.#cluster.nodes(width, height, view) : [];
    if (tuned) this.#tuning?.show(tuned);
    else this.#tuning?.hide();
    this.#paint("picture", this.#cluster.picture(width, height, view, option(element, "palette"), parts.player.matches(".dark")));
    this.#paint("buttons", controls === "none" ? "" : this.#cluster.buttons(width, height, view, nodes.length > 0));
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

  /** @param {HTMLElement} drawing */
  #mount(drawing) {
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
      this.perform(["button", label]);
    };
    for (const kind of ["click", "keydown"]) buttons.addEventListener(kind, pressed);
  }

  #link() {
    const { site, given, parts } = this.#host;
    if (!site) return;
    const view = viewOf(this.#host);
    const run = this.#touched ? this.#cluster.link() : `#s=${given.name}&at=${this.#cluster.state().at_ms}ms`;
    Object.assign(parts.open, { href: site + run + (view && view !== "both" ? `&view=${view}` : ""), hidden: false });
  }

  /** Asks for frames while it plays and somebody can see it. */
  #schedule() {
    if (this.#shown.playing && this.#seen) {
      this.#frame ??= requestAnimationFrame((now) => this.#tick(now));
    } else {
      if (this.#frame) cancelAnimationFrame(this.#frame);
      this.#frame = this.#last = undefined;
    }
  }

  /** @param {number} notch A value of the timeline. */
  scrub(notch) {
    return this.seek(this.#cluster.positionOfNotch(notch));
  }

  /** @param {number} now */
  #tick(now) {
    const speed = Number(option(this.#host.element, "speed") ?? 1);
    // The engine limits the length of a frame, so a higher speed takes several.
    const [frames, elapsed] = [Math.ceil(speed), now - (this.#last ?? now)];
    [this.#frame, this.#last] = [undefined, now];
    try {
      this.#cluster.watch(viewOf(this.#host));
      for (let frame = 0; frame < frames; frame += 1) this.#cluster.frame((elapsed * speed) / frames);
      const { position, playing } = this.#cluster.state();
      // With reduced motion nothing moves between events.
      if (playing && position === this.#shown.position && prefersStill()) this.#schedule();
      else this.#show();
    } catch (error) {
      this.#host.fail(error instanceof WebAssembly.RuntimeError ? new Error("The simulator has crashed; reload the page.") : error);
    }
  }
}

/**
 * Opens the scenario. An error names its file, and quotes its line.
 * @param {Code} code
 * @param {Given} given
 * @param {string | undefined} seed
 */
async function read(code, { name, source = `#s=${name}`, text }, seed) {
  const isFile = text === undefined && !source.includes("#");
  const scenario = text ?? (isFile ? await scenarioAt(new URL(source, document.baseURI)) : source.slice(source.indexOf("#")));
  try {
    return code.Cluster.open(scenario, seed);
  } catch (cause) {
    const number = Number(/^(\d+):\d+: /.exec(messageOf(cause))?.[1]);
    const line = scenario.split("\n")[number - 1]?.trim().slice(0, 120);
    throw new Error(`${isFile && number ? `${source}:` : ""}${messageOf(cause)}${line ? `\n${number} | ${line}` : ""}`, { cause });
  }
}

/**
 * @param {Host} host
 * @param {Code} code
 * @returns {Promise<Live>}
 */
export async function open(host, code) {
  // Several players of a document start one after the other, with room for input between them.
  await breath();
  const cluster = await read(code, host.given, option(host.element, "seed"));
  try {
    const pause = () => breath().then(() => host.signal.throwIfAborted());
    const picture = await begin(cluster, (name) => (name === "tune" ? tuneOf(host.element) : option(host.element, name)), viewOf(host), pause);
    // Whatever keeps it from drawing shows now, while the host's fallback text is still in place.
    draw(make("div"), picture);
    host.signal.throwIfAborted();
  } catch (error) {
    cluster.free();
    throw error;
  }
  host.makeWay?.();
  return new Run(cluster, host);
}
