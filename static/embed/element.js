// <ringside-player>: shows a still at once, and hands over to the live run (live.js) when that is needed.

import { ATTRIBUTES, FLAGS, RUN, choosesMoments, controlsOf, flag, isTuned, mistakes, option, tuneOf } from "./attributes.js";
import { watchFences } from "./fences.js";
import { figureUrl, loadFigure } from "./figures.js";
import { isLoadFailure, messageOf } from "./files.js";
import { fillsFrame, offerFullScreen } from "./fullscreen.js";
import { directionOf, make, write } from "./markup.js";
import { build, fitWords, place, reserveKnobs, say } from "./shell.js";
import { STYLE, naturalHeight } from "./style.js";
import { letSlidersScroll } from "./sliders.js";
import { fitSlide, isDark, isInvisible, isOnSlide, keepColours, keepInput, prefersStill, watchTheme } from "./surroundings.js";
import { endWaiting, untilNeeded } from "./waiting.js";

/** @import { Display } from "./display.js" */
/** @import { Board, Gesture, Given, Host, Live, Method, Options, Parts } from "./types.js" */

/**
 * All methods but `step`, which is an attribute too.
 * @type {Method[]}
 */
const METHODS = [
  "play", "pause", "back", "seek", "put", "get", "delete", "apply", "config", "set", "state", "ops", "claims", "exportTrace",
  "exportSvg", "link", "choose",
];

/** Below this width, in pixels, the text of a still would shrink too far. */
const NARROWEST_STILL = 280;

/** @type {Options & { style: CSSStyleSheet }} */
let shared;

// A server that renders pages has no HTMLElement.
class Player extends (globalThis.HTMLElement ?? Object) {
  static observedAttributes = ATTRIBUTES;

  static {
    for (const name of ATTRIBUTES.filter((key) => !(key in Player.prototype))) {
      Object.defineProperty(Player.prototype, name, {
        /** @this {Player} */
        get() {
          return FLAGS.includes(name) ? flag(this, name) : (this.getAttribute(name) ?? "");
        },
        /** @this {Player} */
        set(/** @type {unknown} */ value) {
          this.#reflect(name, value === true && FLAGS.includes(name) ? "" : value);
        },
      });
    }
  }

  /** @type {Parts | undefined} None while it is in no document. */
  #parts;
  /** @type {Promise<Live> | undefined} */
  #starting;
  /** @type {Live | undefined} */
  #live;
  /** @type {Display | undefined} The still from the site's build, until the run is live. */
  #still;
  /** @type {Board[] | undefined} Its boards, which the live run keeps. */
  #boards;
  /** @type {Live | Display | undefined} A closed run or still that is on display until the next one is drawn. */
  #outgoing;
  /** @type {string | undefined} */
  #text;
  /** What failed last. */
  #failure = "";
  /** The last failure to load the simulator or a file, which may pass. */
  #failedLoad = "";
  /** @type {string[]} The problems on display. */
  #problems = [];
  #seen = false;
  #autoplayed = false;
  /** The timer that waits for an invisible player to appear. */
  #unveiling = 0;
  /** Aborts when another run is to be shown. */
  #shown = new AbortController();
  #connected = new AbortController();

  constructor() {
    super();
    Object.assign(this, Object.fromEntries(METHODS.map((name) => [name, this.#method(name)])));
  }

  /**
   * Reading gives the method. Assigning sets the attribute, as frameworks do for `step="2"`.
   * @type {unknown}
   */
  get step() {
    return this.#method("step");
  }

  set step(value) {
    this.#reflect("step", value);
  }

  /** The inline scenario. */
  get text() {
    const inline = this.querySelector("script[type='application/toml'], .language-ringside");
    return this.#text ?? inline?.textContent?.replace(/^\n/, "");
  }

  set text(value) {
    if (this.#text === value) return;
    this.#text = value ?? undefined;
    this.#restart();
  }

  connectedCallback() {
    if (this.#parts) return;
    // Properties that were assigned before the element was defined hide the accessors.
    for (const name of [...ATTRIBUTES, "text"].filter((key) => Object.hasOwn(this, key))) {
      const value = Reflect.get(this, name);
      Reflect.deleteProperty(this, name);
      Reflect.set(this, name, value);
    }
    const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    this.#parts = build();
    root.adoptedStyleSheets = [shared.style];
    root.replaceChildren(this.#parts.player, this.#parts.gap);
    this.#connected = new AbortController();
    this.#listen(this.#parts);
    offerFullScreen(this, this.#parts);
    this.#observe(this.#parts, this.#connected.signal);
    keepColours(root, this.#connected.signal);
    this.#restart();
  }

  // An element that is only moved is connected again at once, so this waits before it cleans up.
  disconnectedCallback() {
    queueMicrotask(() => {
      if (this.isConnected || !this.#parts) return;
      this.#connected.abort();
      this.#end();
      this.#parts = this.#outgoing = undefined;
      this.shadowRoot?.replaceChildren();
    });
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} after
   */
  attributeChangedCallback(name, before, after) {
    if (!this.#parts || before === after) return;
    const otherPicture = ["view", "palette", "controls", "bare", "caption", "heading"].includes(name);
    const otherStill = otherPicture && !this.#starting;
    if (otherPicture || name === "height") this.#boards = undefined;
    const otherRun = RUN.includes(name) || (name === "controls" && [before, after].some(choosesMoments));
    if (otherRun || otherStill) return this.#restart();
    this.#report("");
    this.#dress();
    this.#autoplay();
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  #reflect(name, value) {
    if (value === undefined || value === null || value === false) this.removeAttribute(name);
    else this.setAttribute(name, String(value));
  }

  /** @param {Method} name */
  #method(name) {
    return async (/** @type {unknown[]} */ ...given) => (await this.#wake())[name](...given);
  }

  /**
   * Does something for the reader, who sees a failure in place. Scripts get a rejected promise instead.
   * @param {(live: Live) => unknown} action
   */
  #use(action) {
    this.#report("");
    this.#wake().then(action).catch((error) => this.#fail(error));
  }

  /** @param {Parts} parts */
  #listen({ player, retry, play, drawing, back, on, timeline, asks, key, value }) {
    keepInput(player);
    letSlidersScroll(player);
    retry.onclick = () => (this.#still ? this.#use((live) => live.dress()) : this.#restart());
    // A second click during the download is impatience, and no wish to pause.
    play.onclick = () => this.#use(this.#live ? (live) => live.toggle() : (live) => live.play());
    // The reader has asked for nothing yet. A click tries again, and shows any failure.
    const prepare = () => this.#still && this.#wake(false).catch((error) => isLoadFailure(error) || this.#fail(error));
    for (const kind of ["pointerup", "focusin"]) player.addEventListener(kind, prepare);
    // Neither a finger that scrolls nor a resting mouse that a figure passes under is a hover.
    player.addEventListener("pointerenter", ({ pointerType }) => pointerType === "touch" || player.addEventListener("pointermove", prepare, { once: true }));
    drawing.onclick = () => this.#isInteractive() || player.matches(".failed") || play.click();
    back.onclick = () => this.#use((live) => live.perform(["backward"]));
    on.onclick = () => this.#use((live) => live.perform(["forward"]));
    timeline.oninput = () => {
      const notch = timeline.valueAsNumber;
      this.#use((live) => live.scrub(notch));
    };
    // This is no form, since a sandbox may forbid submitting one.
    const ask = (/** @type {string} */ kind) =>
      this.#use((live) => live.perform(/** @type {Gesture} */ ([kind, key.value.trim(), ...(kind === "put" ? [value.value] : [])])));
    for (const button of asks) button.onclick = () => ask(button.value);
    for (const field of [key, value]) {
      field.addEventListener("keydown", (event) => event.key === "Enter" && !event.isComposing && ask("put"));
    }
    // The suggested value gives way to what is typed.
    value.onclick = () => value.value !== value.defaultValue || value.select();
  }

  /**
   * @param {Parts} parts
   * @param {AbortSignal} signal
   */
  #observe({ player, stage, drawing, words, panels }, signal) {
    watchTheme(() => this.#dress(), signal);
    const seen = new IntersectionObserver((entries) => {
      this.#seen = Boolean(entries.at(-1)?.isIntersecting);
      this.#autoplay();
    });
    seen.observe(this);
    let { text } = this;
    const edited = new MutationObserver(() => {
      if (text !== this.text) this.#restart();
      text = this.text;
    });
    edited.observe(this, { childList: true, characterData: true, subtree: true });
    const resized = () => {
      if (signal.aborted) return;
      const isFull = player.matches(".full");
      if (!isFull) fitSlide(this, player);
      words.style.removeProperty("--longest");
      fitWords(words);
      if (isFull) return;
      const cut = [panels.lesson.lastElementChild, panels.challenge].reduce((sum, part) => sum + (part ? part.scrollHeight - part.clientHeight : 0), 0);
      const natural = Math.round(naturalHeight(player, stage, drawing) + cut);
      this.#tell("resize", { height: parseInt(option(this, "height") ?? "", 10) || natural });
    };
    // An observer's callback must not change the sizes that it observes.
    const sized = new ResizeObserver(() => setTimeout(resized));
    for (const part of [player, stage]) sized.observe(part);
    signal.addEventListener("abort", () => {
      for (const observer of [seen, edited, sized]) observer.disconnect();
    });
  }

  #autoplay() {
    if (!this.#seen || !flag(this, "autoplay") || this.#autoplayed || prefersStill()) return;
    clearTimeout(this.#unveiling);
    // No event tells that a style sheet has made an element visible.
    if (isInvisible(this)) {
      if (this.isConnected) this.#unveiling = window.setTimeout(() => this.#autoplay(), 200);
      return;
    }
    this.#autoplayed = true;
    this.#wake().then((live) => live.play()).catch((error) => this.#fail(error));
  }

  #isInteractive() {
    return ["full", "sliders", "lesson", "challenge"].includes(controlsOf(this)) || isTuned(this);
  }

  #dress() {
    if (!this.#parts) return;
    const { player, caption } = this.#parts;
    const theme = matchMedia("print").matches ? "light" : option(this, "theme");
    player.classList.toggle("dark", theme === "dark" || (theme !== "light" && isDark(this)));
    player.dataset.controls = controlsOf(this);
    player.classList.toggle("tuned", isTuned(this));
    player.classList.toggle("looping", flag(this, "loop"));
    player.classList.toggle("compared", Boolean(option(this, "versus") ?? option(this, "src")?.includes("&versus=")));
    player.classList.toggle("bare", flag(this, "bare"));
    player.style.height = option(this, "height")?.replace(/(px)?$/, "px") ?? "";
    caption.textContent = this.getAttribute("caption");
    caption.dir = directionOf(caption.textContent ?? "");
    try {
      this.#live?.dress();
      this.#still?.show();
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @returns {Given} */
  #given() {
    const [source, name, text] = [option(this, "src"), option(this, "scenario"), this.text];
    if (source) return { source, name: /#s=([\w-]+)$/.exec(source)?.[1] };
    return text !== undefined && !name ? { text } : { name: name ?? "stale-read" };
  }

  #restart() {
    const parts = this.#parts;
    if (!parts) return;
    this.#end();
    this.#dress();
    if (!this.#outgoing) reserveKnobs(parts.tuning.knobs, tuneOf(this) ?? "", option(this, "cases") ?? "");
    const { signal } = this.#shown;
    // Attributes are often set several at a time.
    queueMicrotask(() => signal.aborted || this.#show(parts, signal).catch((error) => signal.aborted || this.#giveUp(parts, error)));
  }

  /**
   * Reports why a run cannot be shown. The picture of the last one would be mistaken for it.
   * @param {Parts} parts
   * @param {unknown} error
   */
  #giveUp(parts, error) {
    if (this.#outgoing) this.#blank(parts);
    this.#fail(error);
  }

  /** @param {Parts} parts */
  #makeWay(parts) {
    this.#still?.handOver();
    this.#setStill(undefined);
    if (!this.#outgoing) return;
    this.#outgoing.clear();
    this.#outgoing = undefined;
    reserveKnobs(parts.tuning.knobs, tuneOf(this) ?? "", option(this, "cases") ?? "");
  }

  /** @param {Parts} parts */
  #blank(parts) {
    this.#makeWay(parts);
    parts.drawing.replaceChildren(make("slot"));
    write(parts.setting, "");
    parts.open.hidden = true;
    say(parts.words, "", flag(this, "bare") ? "" : "Loading …");
  }

  /**
   * Shows the still: a ready-made figure, one from the site's build, or else one that the simulator draws.
   * @param {Parts} parts
   * @param {AbortSignal} signal
   */
  async #show(parts, signal) {
    const { name } = this.#given();
    if (!this.#outgoing) this.#blank(parts);
    this.#report("");
    this.#autoplay();
    const url = figureUrl(this, name, shared.site);
    if (!url && (await this.#showBuilt(parts, signal))) return;
    const file = url && (await loadFigure(url, signal).catch((error) => {
      // Without a hosted figure, the simulator draws one or says why it cannot.
      if (option(this, "figure")) this.#fail(error);
    }));
    signal.throwIfAborted();
    if (file && !this.#live) {
      if (this.#outgoing) this.#blank(parts);
      this.#showFigure(parts, file, name);
    }
    // Only the simulator reads Markdown, the title, and the author's words and colours.
    const isStyled = /[*_`]/.test(option(this, "caption") ?? "") || flag(this, "heading") || (file && "styled" in file.figure.dataset);
    if (!file || this.#isInteractive() || isStyled) {
      await untilNeeded(this, signal, Boolean(file));
      signal.throwIfAborted();
      await this.#wake(!file);
    }
    this.#tell("ready", {});
  }

  /**
   * Shows the still from the site's build. Returns whether there is one.
   * @param {Parts} parts
   * @param {AbortSignal} signal
   */
  async #showBuilt(parts, signal) {
    const still = await shared.still?.(this, this.#given()).catch((error) => {
      console.warn(`<ringside-player>: the simulator draws this figure, since its still did not load: ${messageOf(error)}`);
    });
    signal.throwIfAborted();
    if (!still || this.#live) return false;
    this.#makeWay(parts);
    this.#boards = still.boards;
    parts.player.classList.remove("failed");
    this.#setStill(still.show(this.#host(parts, signal), (gesture) => this.#use((live) => live.perform(gesture))));
    this.#tell("ready", {});
    if (this.#isInteractive() || flag(this, "autoplay") || this.#isTooNarrow()) {
      await untilNeeded(this, signal, true);
      signal.throwIfAborted();
      await this.#wake();
    }
    return true;
  }

  /** @param {Display | undefined} still */
  #setStill(still) {
    this.#still = still;
    if (!this.#parts) return;
    const { player, panels, tuning } = this.#parts;
    player.classList.toggle("still", Boolean(still));
    // The live run replaces these controls, which would end a drag and lose the focus.
    for (const part of [panels.quorum, panels.nodes, tuning.knobs]) part.inert = Boolean(still);
  }

  #isTooNarrow() {
    return this.offsetWidth > 0 && this.offsetWidth < NARROWEST_STILL;
  }

  /**
   * @param {Parts} parts
   * @param {Awaited<ReturnType<typeof loadFigure>>} file
   * @param {string | undefined} name
   */
  #showFigure({ drawing, setting, open, timeline, words }, { figure, style }, name) {
    const { lead = "", rest = figure.querySelector("title")?.textContent ?? "", position = 0, events = 1, at = 0 } = figure.dataset;
    const fragment = name ? `#s=${name}&at=${option(this, "at")?.replace(/end/i, `${at}ms`) ?? `${at}ms`}` : /#.*/.exec(option(this, "src") ?? "")?.[0];
    if (this.shadowRoot) this.shadowRoot.adoptedStyleSheets = [shared.style, style];
    if (shared.site && fragment) Object.assign(open, { href: shared.site + fragment, hidden: false });
    write(setting, figure.dataset.setting ?? "");
    // A figure of an earlier release has no notches.
    const { notch = position, notches = events } = figure.dataset;
    place(timeline, Number(position), Number(events), Number(at), [Number(notch), Number(notches)]);
    say(words, lead, rest);
    figure.setAttribute("translate", "no");
    drawing.replaceChildren(figure);
  }

  /**
   * @param {string} name
   * @param {object} detail
   */
  #tell(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  /** @param {unknown} error */
  #fail(error) {
    if (!(error instanceof DOMException && error.name === "AbortError")) this.#report(messageOf(error));
  }

  /** Shows this failure and the mistakes in the attributes. New ones also go to the console and to listeners. */
  #report(failure = this.#failure) {
    if (!this.#parts) return;
    const { player, problem, retry, play, drawing } = this.#parts;
    const known = this.#problems;
    this.#failure = failure;
    // A mistake in the scenario would only fail again, and a player with a Play button has that.
    retry.hidden = !(failure && failure === this.#failedLoad) || Boolean(play.offsetHeight);
    this.#problems = [failure, ...mistakes(this)].filter(Boolean);
    problem.textContent = this.#problems.map((message) => `Ringside: ${message}`).join("\n");
    player.classList.toggle("failed", Boolean(failure && drawing.querySelector("slot")));
    for (const message of this.#problems.filter((one) => !known.includes(one))) {
      console.error(`<ringside-player>: ${message}`);
      this.#tell("error", { message });
    }
  }

  /**
   * Starts the live run when it is first needed; after a failure, when it is needed again.
   * @param {boolean} isAwaited Whether to show the progress.
   */
  #wake(isAwaited = true) {
    if (isAwaited && !this.#live) this.#showProgress(true);
    this.#starting ??= this.#start();
    const starting = this.#starting;
    starting.catch(() => {
      if (this.#starting === starting) this.#starting = undefined;
    });
    return starting;
  }

  async #start() {
    const [parts, { signal }] = [this.#parts, this.#shown];
    if (!parts) throw new Error("this player is not in a document");
    try {
      const live = await shared.start(this.#host(parts, signal));
      if (signal.aborted) live.close();
      signal.throwIfAborted();
      this.#live = live;
      this.#report();
      endWaiting();
      return live;
    } catch (cause) {
      if (isLoadFailure(cause)) this.#failedLoad = messageOf(cause);
      if (!(cause instanceof WebAssembly.CompileError && /security|CSP|unsafe-eval/i.test(cause.message))) throw cause;
      throw new Error("This page's Content-Security-Policy must list 'wasm-unsafe-eval' under script-src.", { cause });
    } finally {
      if (!signal.aborted) this.#showProgress(false);
    }
  }

  /** @param {boolean} isLoading */
  #showProgress(isLoading) {
    if (!this.#parts) return;
    const { play, progress } = this.#parts;
    progress.hidden = !isLoading;
    if (isLoading) return play.setAttribute("aria-busy", "true");
    play.removeAttribute("aria-busy");
    progress.removeAttribute("value");
  }

  /**
   * @param {Parts} parts
   * @param {AbortSignal} signal
   * @returns {Host}
   */
  #host(parts, signal) {
    return {
      element: this,
      parts,
      given: this.#given(),
      site: shared.site,
      signal,
      say: (...words) => say(parts.words, ...words),
      place: (...moment) => place(parts.timeline, ...moment),
      tell: (name, detail) => this.#tell(name, detail),
      fail: (error) => this.#fail(error),
      makeWay: () => this.#makeWay(parts),
      mayGrow: () => this.#mayGrow(parts),
      boards: () => (parts.player.matches(".full") || this.#isTooNarrow() ? undefined : this.#boards),
      progress: (share) => parts.progress.setAttribute("value", String(share)),
    };
  }

  /**
   * Whether nothing but a style sheet could give the player's height.
   * @param {Parts} parts
   */
  #mayGrow({ player }) {
    const isPlaced = player.matches(".full") || fillsFrame(this) || isOnSlide(this) || Boolean(option(this, "height"));
    // A ready-made still has its size before the story is known.
    return !isPlaced && !choosesMoments(controlsOf(this)) && !figureUrl(this, this.#given().name, shared.site);
  }

  #end() {
    this.#shown.abort();
    this.#shown = new AbortController();
    this.#live?.close();
    this.#outgoing = this.#live ?? this.#still ?? this.#outgoing;
    this.#live = this.#starting = this.#boards = undefined;
    this.#setStill(undefined);
    this.#showProgress(false);
    this.#autoplayed = false;
  }
}

/**
 * Defines the element, and turns `ringside` code blocks into players. Does nothing a second time, or without a document.
 * @param {Options} options
 */
export function define(options) {
  if (!globalThis.customElements || customElements.get("ringside-player")) return;
  shared = { ...options, style: new CSSStyleSheet() };
  shared.style.replaceSync(STYLE);
  customElements.define("ringside-player", Player);
  if (options.fences !== false) watchFences();
}
