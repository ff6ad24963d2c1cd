// The live run of a <ringside-player>: connects the wasm's class `Cluster` to the element and to animation frames.

import { flag, option, tuneOf } from "./attributes.js";
import { begin } from "./begin.js";
import { Display, viewOf } from "./display.js";
import { fetched, messageOf } from "./files.js";
import { relabel } from "./look.js";
import { Marks, breath } from "./marks.js";
import { draw, make } from "./markup.js";
import { prefersStill } from "./surroundings.js";

/** @import { Changing, Cluster, Code, Gesture, Given, Hand, Host, Live, Moving, Reading } from "./types.js" */

/** @implements {Live} */
class Run {
  #cluster;
  #host;
  #display;
  #marks;
  /** @type {number | undefined} The next animation frame. */
  #frame;
  /** @type {number | undefined} The time of the last one. */
  #last;
  #seen = true;
  /** What is on display. */
  #shown = { position: 0, playing: false };
  /** Whether the reader or a script has changed the run. */
  #touched = false;
  /** Whether the clock was put at time 0. The events of that instant have happened, but playback has not passed them. */
  #isAtStart;

  /**
   * @param {Cluster} cluster
   * @param {Host} host
   */
  constructor(cluster, host) {
    const { element, parts, signal } = host;
    this.#cluster = cluster;
    this.#host = host;
    this.#shown.position = cluster.state().position;
    this.#isAtStart = cluster.state().at_ms === 0;
    // The focus on a button of the still's picture may be what has started this run.
    const focused = parts.drawing.querySelector(":focus")?.getAttribute("data-name");
    this.#display = new Display(cluster, host, (gesture) => this.perform(gesture), this.#hand());
    this.#marks = new Marks(cluster, host);
    this.#show();
    const button = focused && parts.drawing.querySelector(`[data-name="${CSS.escape(focused)}"]`);
    if (button instanceof SVGElement) button.focus({ preventScroll: true });
    // From now on, a screen reader hears the sentence that answers a choice or a step. It need not hear the first one.
    parts.words.setAttribute("aria-atomic", "true");
    parts.words.setAttribute("aria-live", this.#shown.playing ? "off" : "polite");

    const seen = new IntersectionObserver((entries) => {
      this.#seen = Boolean(entries.at(-1)?.isIntersecting);
      this.#schedule();
    });
    seen.observe(element);
    signal.addEventListener("abort", () => seen.disconnect());
    // During playback, the link is updated only when somebody is about to follow it.
    for (const kind of ["pointerenter", "focus"]) parts.open.addEventListener(kind, () => this.#display.link(this.#touched), { signal });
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
    if (this.#host.signal.aborted) return;
    const { position, at_ms } = this.#cluster.state();
    if (at_ms === 0 && position < this.#shown.position) this.#isAtStart = true;
    this.#show();
  }

  /** Whether the run is the author's: the reader has done nothing to it, or has returned to the figure's own choices. */
  isAuthored() {
    return !this.#touched || this.#cluster.hasOwnChoices();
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
      this.#show();
      this.#display.refuse(messageOf(error));
      this.#host.tell("error", { message: messageOf(error) });
    }
  }

  /** Draws again, after a change of theme, view, controls or presentation. */
  dress() {
    const { element } = this.#host;
    for (const name of ["bare", "heading"]) this.#cluster.present(name, flag(element, name));
    this.#cluster.reduceMotion(prefersStill());
    this.#cluster.setLoop(flag(element, "loop") && !prefersStill());
    this.#display.show();
  }

  close() {
    if (this.#frame) cancelAnimationFrame(this.#frame);
    this.#marks.stop();
    this.#display.close();
    this.#label(false);
    if (!this.#host.makeWay) this.clear();
    // A listener may have closed it in the middle of a call.
    setTimeout(() => this.#cluster.free());
  }

  clear() {
    this.#display.clear();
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
    const warning = this.#cluster.takeWarning();
    if (warning) console.warn(`<ringside-player>: ${warning}`);
    this.#touched = true;
    this.#marks.restart();
    this.#show("change");
  }

  /**
   * Shows the current state, and dispatches its events.
   * @param {"change"} [cause] Its event comes first, so that a listener can tell the resulting step from a move of the clock.
   */
  #show(cause) {
    const state = this.#cluster.state();
    const { position, playing } = this.#shown;
    Object.assign(this.#shown, { position: state.position, playing: state.playing });
    this.#host.place(state.position, state.events, state.at_ms, this.#cluster.notches());
    if (playing !== state.playing) this.#label(state.playing);
    this.dress();
    if (!state.playing) this.#display.link(this.#touched);
    this.#schedule();
    if (cause) this.#host.tell(cause, { ...state, choices: this.#cluster.choices() });
    if (position !== state.position) {
      this.#host.tell("step", state);
      // Playback moves backwards only by starting over, and may have gone on from there.
      const hasStartedOver = state.playing && state.position < position && !cause;
      this.#pass(hasStartedOver ? 0 : position, state.position);
    }
    if (playing !== state.playing) this.#host.tell(state.playing ? "play" : "pause", state);
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  #pass(from, to) {
    if (to <= from || this.#host.signal.aborted) return;
    this.#marks.pass(this.#isAtStart ? 0 : from, to);
    this.#isAtStart = false;
  }

  /** @param {boolean} playing */
  #label(playing) {
    const { play, words } = this.#host.parts;
    relabel(play, this.#display.look, playing ? "Pause" : "Play");
    play.classList.toggle("playing", playing);
    // A screen reader cannot keep up with playback.
    words.setAttribute("aria-live", playing ? "off" : "polite");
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
    return this.seek(this.#cluster.momentOfNotch(notch));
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
  if (isFile && !URL.canParse(source, document.baseURI)) throw new Error(`src: "${source}" is not a URL. Give the path of a scenario file.`);
  const url = isFile ? new URL(source, document.baseURI) : undefined;
  const bytes = url && new Uint8Array(await (await fetched(url)).arrayBuffer());
  let scenario = text ?? (isFile ? "" : source.slice(source.indexOf("#")));
  try {
    if (bytes) scenario = code.Cluster.fileText(bytes);
    // Many hosts answer a wrong path with their start page.
    if (url && /^\s*</.test(scenario)) throw new Error(`${url.href} is a web page, not a scenario file. Check the path.`);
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
