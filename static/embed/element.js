// <ringside-player>: shows a still at once, and hands over to the live run (live.js) when that is needed.

import { ATTRIBUTES, FLAGS, RUN, choosesMoments, controlsOf, flag, isTuned, mistakes, option, tuneOf } from "./attributes.js";
import { watchFences } from "./fences.js";
import { figureUrl, loadFigure } from "./figures.js";
import { messageOf } from "./files.js";
import { fillsFrame, offerFullScreen } from "./fullscreen.js";
import { directionOf, make, styled, write } from "./markup.js";
import { build, reserveKnobs } from "./shell.js";
import { STYLE, naturalHeight } from "./style.js";
import { letSlidersScroll } from "./sliders.js";
import { aheadOfPrint, fitSlide, isDark, isOnSlide, keepColours, keepInput, prefersStill, watchTheme } from "./surroundings.js";

/** @import { Gesture, Given, Live, Method, Options, Parts, Span } from "./types.js" */

/**
 * All methods but `step`, which is an attribute too.
 * @type {Method[]}
 */
const METHODS = [
  "play", "pause", "back", "seek", "put", "get", "delete", "apply", "config", "set", "state", "ops", "claims", "exportTrace",
  "exportSvg", "link", "choose",
];

/** @type {Options & { style: CSSStyleSheet }} */
let shared;
/** Players whose still waits for the viewport. Once the simulator is loaded they all draw, so that they can be printed. */
const waiting = /** @type {Set<() => void>} */ (new Set());
let hasSimulator = false;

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
  /** @type {Live | undefined} A closed run that is on display until the next one is drawn. */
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
    const otherStill = !this.#starting && ["view", "palette", "controls", "bare", "caption", "heading"].includes(name);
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
    retry.onclick = () => this.#restart();
    play.onclick = () => this.#use((live) => live.toggle());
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
      this.#fitWords(words);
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
    this.#say("", flag(this, "bare") ? "" : "Loading …");
  }

  /**
   * Shows the still: a ready-made figure, or else one that the simulator draws.
   * @param {Parts} parts
   * @param {AbortSignal} signal
   */
  async #show(parts, signal) {
    const { name } = this.#given();
    if (!this.#outgoing) this.#blank(parts);
    this.#report("");
    this.#autoplay();
    const url = figureUrl(this, name, shared.site);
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
      await this.#untilNeeded(signal, Boolean(file));
      signal.throwIfAborted();
      await this.#wake();
    }
    this.#tell("ready", {});
  }

  /**
   * @param {Parts} parts
   * @param {Awaited<ReturnType<typeof loadFigure>>} file
   * @param {string | undefined} name
   */
  #showFigure({ drawing, setting, open }, { figure, style }, name) {
    const { lead = "", rest = figure.querySelector("title")?.textContent ?? "", position = 0, events = 1, at = 0 } = figure.dataset;
    const fragment = name ? `#s=${name}&at=${option(this, "at")?.replace(/end/i, `${at}ms`) ?? `${at}ms`}` : /#.*/.exec(option(this, "src") ?? "")?.[0];
    if (this.shadowRoot) this.shadowRoot.adoptedStyleSheets = [shared.style, style];
    if (shared.site && fragment) Object.assign(open, { href: shared.site + fragment, hidden: false });
    write(setting, figure.dataset.setting ?? "");
    // A figure of an earlier release has no notches.
    const { notch = position, notches = events } = figure.dataset;
    this.#place(Number(position), Number(events), Number(at), [Number(notch), Number(notches)]);
    this.#say(lead, rest);
    figure.setAttribute("translate", "no");
    drawing.replaceChildren(figure);
  }

  /**
   * Waits until the player nears the viewport, or may be printed.
   * @param {AbortSignal} signal
   * @param {boolean} hasFigure
   * @returns {Promise<void>}
   */
  #untilNeeded(signal, hasFigure) {
    return new Promise((resolve) => {
      // Browsers ignore the margin in a frame of another origin, and its host waits for `ready`. It has loading="lazy".
      if (hasSimulator || fillsFrame(this)) return resolve();
      const near = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && done(), { rootMargin: "600px" });
      const done = () => {
        near.disconnect();
        waiting.delete(done);
        resolve();
      };
      near.observe(this);
      waiting.add(done);
      signal.addEventListener("abort", done);
      if (!hasFigure) aheadOfPrint(done, signal);
    });
  }

  /**
   * @param {string} lead
   * @param {string} rest
   * @param {[Span[], Span[]]} spans
   */
  #say(lead, rest, [first, second] = [[[lead, []]], [[rest, []]]]) {
    if (!this.#parts) return;
    this.#parts.words.replaceChildren(make("b", {}, styled(first)), " ", styled(second));
    this.#parts.words.dir = directionOf(lead + rest);
    this.#fitWords(this.#parts.words);
  }

  /**
   * The narration keeps the room of its longest text, so that the picture does not jump back and forth.
   * @param {HTMLElement} words
   */
  #fitWords(words) {
    words.style.setProperty("--longest", `${words.clientHeight}px`);
    // Where its height is fixed, a text that is too long gets a smaller font before it has to be scrolled.
    words.classList.remove("long");
    words.classList.toggle("long", words.scrollHeight > words.clientHeight + 1);
    if (words.scrollHeight > words.clientHeight + 1) words.tabIndex = 0;
    else words.removeAttribute("tabindex");
  }

  /**
   * @param {number} position
   * @param {number} events
   * @param {number} at
   * @param {Iterable<number>} notches The timeline's value and its maximum.
   */
  #place(position, events, at, [notch = 0, last = 1]) {
    if (!this.#parts) return;
    Object.assign(this.#parts.timeline, { max: Math.max(last, 1), value: notch });
    this.#parts.timeline.setAttribute("aria-valuetext", `event ${position} of ${events}, ${at} ms`);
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

  /** Starts the live run when it is first needed; after a failure, when it is needed again. */
  #wake() {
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
    parts.play.setAttribute("aria-busy", "true");
    try {
      const live = await shared.start({
        element: this,
        parts,
        given: this.#given(),
        site: shared.site,
        signal,
        say: (...words) => this.#say(...words),
        place: (...place) => this.#place(...place),
        tell: (name, detail) => this.#tell(name, detail),
        fail: (error) => this.#fail(error),
        makeWay: () => this.#makeWay(parts),
        mayGrow: () => this.#mayGrow(parts),
      });
      if (signal.aborted) live.close();
      signal.throwIfAborted();
      this.#live = live;
      this.#report();
      hasSimulator = true;
      for (const draw of waiting) draw();
      return live;
    } catch (cause) {
      if (cause instanceof TypeError || /could not be fetched/.test(messageOf(cause))) this.#failedLoad = messageOf(cause);
      if (!(cause instanceof WebAssembly.CompileError && /security|CSP|unsafe-eval/i.test(cause.message))) throw cause;
      throw new Error("This page's Content-Security-Policy must list 'wasm-unsafe-eval' under script-src.", { cause });
    } finally {
      parts.play.removeAttribute("aria-busy");
    }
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
    this.#outgoing = this.#live ?? this.#outgoing;
    this.#live = this.#starting = undefined;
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
