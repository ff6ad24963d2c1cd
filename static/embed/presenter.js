// Decides what a player in a document shows: a still at once, and the live run (live.js) when that is needed.

import { RUN, choosesMoments, controlsOf, flag, isInteractive, option, tuneOf } from "./attributes.js";
import { figureUrl, loadFigure, showFigure } from "./figures.js";
import { isLoadFailure, messageOf } from "./files.js";
import { fillsFrame } from "./fullscreen.js";
import { make, write } from "./markup.js";
import { Problems } from "./problems.js";
import { UNMEASURED, applyAttributes, place, reserveKnobs, say, showProgress, tell, tellHeight } from "./shell.js";
import { isOnSlide } from "./surroundings.js";
import { Autoplay, endWaiting, untilNeeded } from "./waiting.js";

/** @import { Given, Host, Live, Options, Parts, Phase, PlayerElement } from "./types.js" */

/** Below this width, in pixels, the text of a still would shrink too far. */
const NARROWEST_STILL = 280;
/** A change of one of these attributes gives another picture of the same run. */
const PICTURE = ["view", "palette", "controls", "bare", "caption", "heading"];

export class Presenter {
  #element;
  #parts;
  #options;
  #problems;
  #autoplay;
  /** @type {Phase} */
  #phase = { is: "plain" };
  /** Aborts when another run is to be shown. */
  #current = new AbortController();

  /**
   * @param {PlayerElement} element
   * @param {Parts} parts
   * @param {Options & { style: CSSStyleSheet }} options
   * @param {AbortSignal} connected Aborts when the element has left its document.
   */
  constructor(element, parts, options, connected) {
    this.#element = element;
    this.#parts = parts;
    this.#options = options;
    this.#problems = new Problems(element, parts);
    this.#autoplay = new Autoplay(element, () => this.#attempt((live) => live.play()), connected);
    connected.addEventListener("abort", () => this.#end());
  }

  /** Shows the scenario that the element has now. */
  restart() {
    this.#end();
    this.dress();
    if (this.#phase.is !== "outgoing") this.#reserveKnobs();
    const { signal } = this.#current;
    // Attributes are often set several at a time.
    queueMicrotask(() => signal.aborted || this.#show(signal).catch((error) => signal.aborted || this.#giveUp(error)));
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} after
   */
  attributeChanged(name, before, after) {
    if (PICTURE.includes(name) || name === "height") this.#enter({ ...this.#phase, boards: undefined });
    const otherStill = PICTURE.includes(name) && !this.#phase.run;
    const otherRun = RUN.includes(name) || (name === "controls" && [before, after].some(choosesMoments));
    if (otherRun || otherStill) return this.restart();
    this.#problems.reset();
    this.dress();
    this.#autoplay.check();
  }

  /** Draws again, after a change of the theme or of an attribute. */
  dress() {
    applyAttributes(this.#element, this.#parts);
    try {
      if (this.#phase.is === "live") this.#phase.shown.dress();
      if (this.#phase.is === "still") this.#phase.shown.show();
    } catch (error) {
      this.#problems.fail(error);
    }
  }

  /** The live run. Shows the progress while it starts. */
  wake() {
    if (this.#phase.is !== "live") showProgress(this.#parts, true);
    return this.#run();
  }

  /** Starts the run behind a still, although the reader has asked for nothing yet. A click tries again, and shows any failure to load. */
  prepare() {
    if (this.#phase.is === "still") this.#run().catch((error) => isLoadFailure(error) || this.#problems.fail(error));
  }

  /**
   * Does something for the reader, who sees a failure in place. Scripts get a rejected promise instead.
   * @param {(live: Live) => unknown} action
   */
  use(action) {
    this.#problems.reset();
    this.#attempt(action);
  }

  toggle() {
    // A second click during the download is impatience, and no wish to pause.
    this.use(this.#phase.is === "live" ? (live) => live.toggle() : (live) => live.play());
  }

  retry() {
    if (this.#phase.is === "still") this.use((live) => live.dress());
    else this.restart();
  }

  /** @param {(live: Live) => unknown} action */
  #attempt(action) {
    this.wake().then(action).catch((error) => this.#problems.fail(error));
  }

  /** @param {Phase} phase */
  #enter(phase) {
    const { player, panels, tuning } = this.#parts;
    this.#phase = phase;
    player.classList.toggle("still", phase.is === "still");
    // The live run replaces these controls, which would end a drag and lose the focus.
    for (const part of [panels.quorum, panels.nodes, tuning.knobs]) part.inert = phase.is === "still";
  }

  /** Closes the run. Its picture stays until the next one is drawn. */
  #end() {
    const phase = this.#phase;
    this.#current.abort();
    this.#current = new AbortController();
    if (phase.is === "live") phase.shown.close();
    this.#enter(phase.is === "plain" ? { is: "plain" } : { is: "outgoing", shown: phase.shown });
    showProgress(this.#parts, false);
    this.#autoplay.reset();
  }

  /** Lets go of a still or an outgoing run, just before the next picture is drawn. */
  #makeWay() {
    const phase = this.#phase;
    if (phase.is === "live") return;
    if (phase.is === "still") phase.shown.handOver();
    if (phase.is === "outgoing") {
      phase.shown.clear();
      this.#reserveKnobs();
    }
    this.#enter({ is: "plain", run: phase.run, boards: phase.boards });
  }

  #reserveKnobs() {
    reserveKnobs(this.#parts.tuning.knobs, tuneOf(this.#element) ?? "", option(this.#element, "cases") ?? "");
  }

  #blank() {
    const { drawing, setting, open, words } = this.#parts;
    this.#makeWay();
    drawing.replaceChildren(make("slot"));
    write(setting, "");
    open.hidden = true;
    say(words, "", flag(this.#element, "bare") ? "" : "Loading …");
  }

  /**
   * Reports why a run cannot be shown. The picture of the last one would be mistaken for it.
   * @param {unknown} error
   */
  #giveUp(error) {
    if (this.#phase.is === "outgoing") this.#blank();
    this.#problems.fail(error);
  }

  /**
   * Shows the still: a ready-made figure, one from the site's build, or else one that the simulator draws.
   * @param {AbortSignal} signal
   */
  async #show(signal) {
    const element = this.#element;
    if (this.#phase.is !== "outgoing") this.#blank();
    this.#problems.reset();
    this.#autoplay.check();
    this.#parts.stage.dataset.more = this.#asksForHeight() ? UNMEASURED : "0";
    const url = this.#figureUrl();
    if (!url && (await this.#showBuilt(signal))) return;
    const figure = url && (await this.#showReadyMade(url, signal));
    signal.throwIfAborted();
    // Only the simulator reads Markdown, the title, and the author's words and colours.
    const isStyled = /[*_`]/.test(option(element, "caption") ?? "") || flag(element, "heading") || (figure && "styled" in figure.dataset);
    if (!figure || isInteractive(element) || isStyled) {
      await untilNeeded(element, signal, Boolean(figure));
      signal.throwIfAborted();
      await (figure ? this.#run() : this.wake());
    }
    tell(element, "ready", {});
  }

  /**
   * Shows a ready-made figure, and returns it if it has loaded.
   * @param {URL} url
   * @param {AbortSignal} signal
   */
  async #showReadyMade(url, signal) {
    const file = await loadFigure(url, signal).catch((error) => {
      // Without a hosted figure, the simulator draws one or says why it cannot.
      if (option(this.#element, "figure")) this.#problems.fail(error);
    });
    signal.throwIfAborted();
    if (!file) return undefined;
    if (this.#phase.is === "live") return file.figure;
    if (this.#phase.is === "outgoing") this.#blank();
    if (this.#element.shadowRoot) this.#element.shadowRoot.adoptedStyleSheets = [this.#options.style, file.style];
    showFigure(file.figure, this.#host(signal));
    return file.figure;
  }

  /**
   * Shows the still from the site's build. Returns whether there is one.
   * @param {AbortSignal} signal
   */
  async #showBuilt(signal) {
    const element = this.#element;
    const still = await this.#options.still?.(element, this.#given()).catch((error) => {
      console.warn(`<ringside-player>: the simulator draws this figure, since its still did not load: ${messageOf(error)}`);
    });
    signal.throwIfAborted();
    if (!still || this.#phase.is === "live") return false;
    this.#makeWay();
    this.#parts.player.classList.remove("failed");
    const shown = still.show(this.#host(signal), (gesture) => this.use((live) => live.perform(gesture)));
    this.#enter({ is: "still", run: this.#phase.run, boards: still.boards, shown });
    tell(element, "ready", {});
    if (isInteractive(element) || flag(element, "autoplay") || this.#isTooNarrow()) {
      await untilNeeded(element, signal, true);
      signal.throwIfAborted();
      await this.wake();
    }
    return true;
  }

  /** Starts the live run when it is first needed; after a failure, when it is needed again. */
  #run() {
    if (this.#phase.run) return this.#phase.run;
    const run = this.#start(this.#current.signal);
    this.#enter({ ...this.#phase, run });
    run.catch(() => this.#phase.run === run && this.#enter({ ...this.#phase, run: undefined }));
    return run;
  }

  /** @param {AbortSignal} signal */
  async #start(signal) {
    if (!globalThis.WebAssembly) throw new Error("The simulator could not start here. It needs a current browser with WebAssembly.");
    try {
      const live = await this.#options.start(this.#host(signal));
      if (signal.aborted) live.close();
      signal.throwIfAborted();
      this.#enter({ ...this.#phase, is: "live", shown: live });
      this.#problems.show();
      endWaiting();
      return live;
    } catch (cause) {
      throw this.#problems.ofStart(cause);
    } finally {
      if (!signal.aborted) showProgress(this.#parts, false);
    }
  }

  /**
   * @param {AbortSignal} signal
   * @returns {Host}
   */
  #host(signal) {
    const parts = this.#parts;
    return {
      element: this.#element,
      parts,
      given: this.#given(),
      site: this.#options.site,
      signal,
      say: (...words) => say(parts.words, ...words),
      place: (...moment) => place(parts.timeline, ...moment),
      tell: (name, detail) => tell(this.#element, name, detail),
      fail: (error) => this.#problems.fail(error),
      makeWay: () => this.#makeWay(),
      mayGrow: () => this.#storyDecidesHeight() && !fillsFrame(this.#element),
      askForHeight: (more) => {
        if (!this.#asksForHeight()) return;
        parts.stage.dataset.more = String(more());
        tellHeight(this.#element, parts);
      },
      boards: () => (parts.player.matches(".full") || this.#isTooNarrow() ? undefined : this.#phase.boards),
      progress: (share) => parts.progress.setAttribute("value", String(share)),
    };
  }

  /** @returns {Given} */
  #given() {
    const source = option(this.#element, "src");
    if (source) return { source, name: /#s=([\w-]+)$/.exec(source)?.[1] };
    const name = option(this.#element, "scenario");
    const { text } = this.#element;
    return text !== undefined && !name ? { text } : { name: name ?? "stale-read" };
  }

  #figureUrl() {
    return figureUrl(this.#element, this.#given().name, this.#options.site);
  }

  #isTooNarrow() {
    return this.#element.offsetWidth > 0 && this.#element.offsetWidth < NARROWEST_STILL;
  }

  /** Whether nothing but a style sheet or a frame could give the player's height. */
  #storyDecidesHeight() {
    const element = this.#element;
    const isPlaced = this.#parts.player.matches(".full") || isOnSlide(element) || Boolean(option(element, "height"));
    // A ready-made still has its size before the story is known.
    return !isPlaced && !choosesMoments(controlsOf(element)) && !this.#figureUrl();
  }

  /** A frame cannot grow by itself, so it tells its parent the height that an element would take. */
  #asksForHeight() {
    return fillsFrame(this.#element) && this.#storyDecidesHeight();
  }
}
