// Defines <ringside-player>: a scenario's figure at once, and the live run in its place at the first click. Other sites
// name this file and browsers cache it, so it is small and works with earlier and later releases. The code for live
// runs is in player.js, whose address is in `release.json`.
//
// The interface between the two: `start(host, base, release)` of player.js takes the object that `#host` makes. It
// resolves to an object with the METHODS, `toggle()`, `dress()` and `close()`.

const METHODS = [
  "play", "pause", "step", "back", "seek", "put", "get", "delete", "apply", "config", "set", "state", "ops", "claims",
  "exportTrace", "exportSvg", "link",
];
// Attributes that change the run, and those that change only its look.
const RUN = ["scenario", "src", "at", "step", "seed", "figure"];
const LOOK = ["view", "controls", "theme", "palette", "caption"];
const base = new URL("./", import.meta.url).href;

// The colours are those of the page, see style.css.
const STYLE = `
:host { display: block; }
:host([hidden]), [hidden] { display: none !important; }
.player {
  color-scheme: light;
  --ground: #faf9f6; --shade: #ecebe6; --ink: #14171c; --quiet: #555a62; --hair: #d2d1cc; --edge: #7d8188; --rim: #14171c;
  --alarm: #b3261e;
  position: relative; box-sizing: border-box; display: flex; flex-direction: column; gap: 8px; height: 100%; padding: 16px;
  overflow: hidden; background: var(--ground); color: var(--ink); font: 14.5px/20px system-ui, sans-serif; text-align: start;
  container-type: inline-size;
}
.player.dark {
  color-scheme: dark;
  --ground: #0f1214; --shade: #202428; --ink: #edf0f3; --quiet: #a5abb2; --hair: #34393f; --edge: #7d848c; --rim: #0f1214;
  --alarm: #ff7a6e;
}
.drawing { flex: 1 1 auto; width: 100%; min-height: 0; aspect-ratio: 5 / 3; overflow: hidden; cursor: pointer; }
.drawing > svg { display: block; width: 100%; height: 100%; }
.drawing .live .board { display: inline; }
.setting { position: absolute; top: 14px; left: 16px; color: var(--quiet); font-size: 12px; }
.words {
  flex: none; display: -webkit-box; height: 40px; margin: 0; overflow: hidden; -webkit-box-orient: vertical;
  -webkit-line-clamp: 2; overflow-wrap: anywhere;
}
.caption { flex: none; margin: 0; color: var(--quiet); font-size: 12px; line-height: 16px; }
.row { flex: none; display: flex; align-items: center; gap: 6px; margin: 0; }
button {
  flex: none; display: grid; place-items: center; min-width: 32px; height: 32px; margin: 0; padding: 0 7px;
  border: 1px solid var(--edge); border-radius: 6px; background: none; color: var(--ink); font: inherit; cursor: pointer;
}
button svg { width: 16px; height: 16px; fill: currentColor; }
.play { border-color: var(--ink); background: var(--ink); color: var(--ground); }
.play[aria-busy="true"] { background: var(--quiet); }
.play[aria-label="Play"] .two, .play[aria-label="Pause"] .one { display: none; }
input { flex: 1 1 0; box-sizing: border-box; min-width: 40px; height: 32px; margin: 0; font: inherit; }
.timeline { margin: 0 8px; accent-color: var(--ink); cursor: pointer; }
.open { flex: none; padding: 6px 0; color: var(--quiet); font-size: 12px; text-decoration: none; white-space: nowrap; }
.open:hover { text-decoration: underline; }
:focus-visible { outline: 2px solid var(--ink); outline-offset: 2px; }
@container (max-width: 479px) {
  .drawing { aspect-ratio: 1.15; margin-top: 12px; }
  .words { height: 60px; -webkit-line-clamp: 3; }
  button { min-width: 44px; }
  button, input { height: 44px; }
  .timeline { margin-right: 0; }
  .open { position: absolute; top: 6px; right: 16px; }
}
@media (max-height: 360px) {
  .player { gap: 4px; padding: 10px; }
  .player > .drawing { margin-top: 0; }
  .player > .words { height: 40px; -webkit-line-clamp: 2; }
  @container (max-width: 479px) {
    .setting, .open span { display: none; }
  }
}
`;

const icon = (path, name = "") => `<svg class="${name}" viewBox="0 0 16 16" aria-hidden="true"><path d="${path}"/></svg>`;
const button = (name, label, icons) =>
  `<button type="button" class="${name}" aria-label="${label}" title="${label}">${icons}</button>`;
const INSIDE = `<div class="player">
  <div class="figure-room drawing"></div>
  <div class="setting"></div>
  <p class="words"></p>
  <div class="row request" role="group" aria-label="Request">
    <input class="key" aria-label="Key" placeholder="key" value="cart">
    <input class="value" aria-label="Value" placeholder="value">
    <button type="button" value="put">Put</button>
    <button type="button" value="get">Get</button>
    <button type="button" value="delete">Delete</button>
  </div>
  <div class="row controls">
    ${button("play", "Play", icon("M4 2v12l10-6z", "one") + icon("M3 2h4v12H3zM9 2h4v12H9z", "two"))}
    ${button("back", "Step back", icon("M11 3v10L4 8zM12 3h2v10h-2z"))}
    ${button("on", "Step forward", icon("M5 3v10l7-5zM2 3h2v10H2z"))}
    <input type="range" class="timeline" aria-label="Timeline" min="0" max="1" value="0">
    <a class="open" target="_blank" rel="noopener" aria-label="Open in Ringside"><span>Open in Ringside </span>↗</a>
  </div>
  <p class="caption"></p>
</div>`;
// The drawing for a scenario without a figure.
const EMPTY = `<svg viewBox="-125 -125 250 250" aria-hidden="true">
  <circle r="88" fill="none" stroke="var(--hair)" stroke-width="6"/><path d="M-14 -20v40l34-20z" fill="var(--quiet)"/></svg>`;

const fetched = async (name, options) => {
  const answer = await fetch(new URL(name, base), options);
  if (!answer.ok) throw new Error(`${name} could not be fetched: status ${answer.status}`);
  return answer;
};

// A figure as an element. Everything but the drawing is removed, since anybody may have written the file.
const drawn = (file) => {
  // The document's policy may forbid the figure's own styles; the sheets of this element replace them.
  const figure = new DOMParser().parseFromString(file.replace(/<style>.*?<\/style>/s, ""), "image/svg+xml").documentElement;
  if (!figure.matches("svg.figure, svg[role=img][viewBox]")) {
    throw new Error("This file is no figure of Ringside: `ringside render` writes one.");
  }
  figure.classList.add("figure");
  for (const element of [figure, ...figure.querySelectorAll("*")]) {
    if (!/^(svg|title|g|path|circle|rect|text)$/.test(element.localName)) element.remove();
    for (const { name } of [...element.attributes]) if (/^on|href$/i.test(name)) element.removeAttribute(name);
  }
  return document.adoptNode(figure);
};

// The style sheets that all players share: their own, and the one that fits a figure to its room.
const sheets = [new CSSStyleSheet(), new CSSStyleSheet()];
sheets[0].replaceSync(STYLE);
let fitting;
const fits = async () => {
  fitting ??= fetched("figure.css").then((answer) => answer.text());
  try {
    sheets[1].replaceSync(await fitting);
  } catch (error) {
    fitting = undefined;
    throw error;
  }
};

// Whether the document around an element is dark. The first of these that says so decides: theme names that site
// generators write on its root, the property `color-scheme`, its background, the system.
const DARK = /^(dark|slate|coal|navy|ayu|night|black)$/i;
const LIGHT = /^(light|default|rust|white)$/i;
const system = matchMedia("(prefers-color-scheme: dark)");
const isDark = (element) => {
  const roots = [document.body, document.documentElement].filter(Boolean);
  const words = roots.flatMap(({ dataset, classList }) => [
    dataset.theme, dataset.mdColorScheme, dataset.bsTheme, ...classList,
  ]);
  if (words.some((word) => DARK.test(word))) return true;
  if (words.some((word) => LIGHT.test(word))) return false;
  const { colorScheme } = getComputedStyle(element);
  if (colorScheme === "dark" || colorScheme === "light") return colorScheme === "dark";
  for (const root of roots) {
    const [red, green, blue, alpha = 1] = getComputedStyle(root).backgroundColor.match(/[\d.]+/g).map(Number);
    if (alpha > 0.5) return 0.3 * red + 0.6 * green + 0.1 * blue < 128;
  }
  // A document that declares no colour scheme is white, whatever the system prefers.
  const scheme = document.querySelector("meta[name=color-scheme]")?.content ?? colorScheme;
  return /dark/.test(scheme) && system.matches;
};

class Player extends HTMLElement {
  static observedAttributes = [...RUN, ...LOOK];

  // The elements inside, by the last of their classes; none while it is in no document.
  #parts;
  // A promise of the live run.
  #live;
  // The latest text below the drawing, without its first sentence.
  #sentences = [];
  // Aborts when another run is to be shown, or when the element is removed.
  #shown = new AbortController();
  #connected = new AbortController();

  constructor() {
    super();
    for (const name of METHODS) this[name] = async (...given) => (await this.#wake())[name](...given);
  }

  connectedCallback() {
    if (this.#parts) return;
    const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = sheets;
    root.innerHTML = INSIDE;
    const inside = [...root.querySelectorAll("[class]:not(svg)")];
    this.#parts = Object.fromEntries(inside.map((element) => [element.classList.item(element.classList.length - 1), element]));
    this.#connected = new AbortController();
    this.#listen(this.#connected.signal);
    this.#dress();
    this.#show();
  }

  // An element that is only moved is connected again at once, so this waits before it cleans up.
  disconnectedCallback() {
    queueMicrotask(() => {
      if (this.isConnected || !this.#parts) return;
      this.#connected.abort();
      this.#end();
      this.#parts = undefined;
      this.shadowRoot.replaceChildren();
    });
  }

  attributeChangedCallback(name, before, after) {
    if (!this.#parts || before === after) return;
    if (LOOK.includes(name)) return this.#dress();
    const wasLive = this.#live;
    this.#end();
    this.#show();
    if (wasLive) this.#wake().catch((error) => this.#fail(error));
  }

  #listen(signal) {
    const { play, drawing, back, on, timeline, request, key, value } = this.#parts;
    const fail = (error) => this.#fail(error);
    const does = (element, kind, act) => element.addEventListener(kind, (event) => act(event).catch(fail), { signal });
    const toggle = async () => (await this.#wake()).toggle();
    does(play, "click", toggle);
    does(drawing, "click", toggle);
    does(back, "click", () => this.back());
    does(on, "click", () => this.step());
    does(timeline, "input", () => this.seek(timeline.valueAsNumber));
    // This is no form, since a sandbox may forbid submitting one.
    const ask = async (kind) => {
      await (kind === "put" ? this.put(key.value, value.value) : this[kind](key.value));
      await this.play();
    };
    for (const button of request.querySelectorAll("button")) does(button, "click", () => ask(button.value));
    does(request, "keydown", async ({ key, target }) => key === "Enter" && target.localName === "input" && ask("put"));

    const dress = () => this.#dress();
    system.addEventListener("change", dress, { signal });
    // A background may change gradually.
    const themes = new MutationObserver(() => [0, 500].forEach((wait) => setTimeout(dress, wait)));
    for (const root of [document.documentElement, document.body]) themes.observe(root, { attributes: true });
    const seen = new IntersectionObserver((entries) => {
      const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
      if (entries.at(-1).isIntersecting && this.hasAttribute("autoplay") && !still) {
        seen.disconnect();
        this.play().catch(fail);
      }
    });
    seen.observe(this);
    const sized = new ResizeObserver(() => this.#resized());
    sized.observe(this.#parts.player);
    signal.addEventListener("abort", () => [themes, seen, sized].forEach((observer) => observer.disconnect()));
  }

  // Tells the height at which the drawing has the shape that suits this width.
  #resized() {
    if (!this.#parts) return;
    const { player, drawing } = this.#parts;
    this.#fit();
    const shape = player.clientWidth < 480 ? 1.15 : 5 / 3;
    this.#tell("resize", { height: Math.round(player.clientHeight - drawing.clientHeight + drawing.clientWidth / shape) });
  }

  #dress() {
    if (!this.#parts) return;
    const { player, caption, controls, request, setting } = this.#parts;
    const [theme, row] = [this.getAttribute("theme"), this.getAttribute("controls")];
    player.classList.toggle("dark", theme === "dark" || (theme !== "light" && isDark(this)));
    caption.textContent = this.getAttribute("caption");
    caption.hidden = !caption.textContent;
    request.hidden = row !== "full";
    controls.hidden = setting.hidden = row === "none";
    this.#live?.then((live) => live.dress()).catch((error) => this.#fail(error));
  }

  // The scenario: the name of a built-in one, the address of a link or a file, or a text.
  #given() {
    const source = this.getAttribute("src");
    if (source) return { source, name: /#(?:.*&)?s=([\w-]+)$/.exec(source)?.[1] };
    const name = this.getAttribute("scenario");
    const text = this.querySelector("script[type='application/toml'], .language-ringside")?.textContent;
    return text && !name ? { text } : { name: name || "stale-read" };
  }

  // Shows the figure or, where there is none, an empty ring.
  async #show() {
    this.#shown = new AbortController();
    const { signal } = this.#shown;
    const { name, source = "", text = "" } = this.#given();
    const { drawing, setting, open } = this.#parts;
    const fragment = name ? `#s=${name}` : /#.*/.exec(source)?.[0];
    open.href = base + (fragment ?? "");
    open.hidden = !fragment;
    try {
      const own = this.getAttribute("figure");
      if (own || name) {
        const hosted = () =>
          fetched(`figures/${name}.svg`, { signal }).catch((error) => {
            throw /404$/.test(error.message) ? new Error(`There is no built-in scenario "${name}".`) : error;
          });
        const file = own ? fetched(new URL(own, document.baseURI), { signal }).catch((error) => (name ? hosted() : Promise.reject(error))) : hosted();
        const [answer] = await Promise.all([file, fits()]);
        const figure = drawn(await answer.text());
        signal.throwIfAborted();
        // The picture of a view other than ring and cluster has only a title.
        const { lead = "", rest = figure.querySelector("title")?.textContent ?? "" } = figure.dataset;
        const { position = 0, events = 1, at = 0 } = figure.dataset;
        setting.textContent = figure.dataset.setting ?? "";
        if (name) open.href += `&at=${this.getAttribute("at") ?? `${at}ms`}`;
        this.#place(position, events, at);
        this.#say(lead, rest);
        drawing.replaceChildren(figure);
      } else {
        const title = /^title\s*=\s*["'](.+)["']\s*$/m.exec(text)?.[1] ?? "A scenario";
        setting.textContent = "";
        this.#place(0, 1, 0);
        this.#say(`${title}.`, "Press Play to run it here.");
        drawing.innerHTML = EMPTY;
      }
      this.#tell("ready", {});
    } catch (error) {
      if (signal.aborted) return;
      // Shows what the document has put into the element instead.
      drawing.replaceChildren(document.createElement("slot"));
      this.#fail(error);
    }
  }

  #say(lead, rest) {
    const bold = document.createElement("b");
    bold.textContent = lead;
    this.#parts.words.replaceChildren(bold, "");
    this.#sentences = rest.replace(/([.!?]”?) (?=[A-Z“])/g, "$1\n").split("\n");
    this.#fit();
  }

  // Shows as many whole sentences as there is room for.
  #fit() {
    const { words } = this.#parts;
    const sentences = [...this.#sentences];
    do {
      if (words.lastChild) words.lastChild.data = ` ${sentences.join(" ")}`;
    } while (words.scrollHeight > words.clientHeight && sentences.length > 1 && sentences.pop());
    words.title = words.scrollHeight > words.clientHeight ? words.textContent : "";
  }

  #place(position, events, at) {
    const { timeline } = this.#parts;
    timeline.max = Math.max(events, 1);
    timeline.value = position;
    timeline.setAttribute("aria-valuetext", `event ${position} of ${events}, ${at} ms`);
  }

  #tell(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  // Tells visitors that something failed. Scripts get a rejected promise.
  #fail({ name, message }) {
    if (name === "AbortError") return;
    // A request that gets no answer at all fails with a TypeError.
    if (this.#parts) this.#say("That did not work.", name === "TypeError" ? `Play tries again. ${message}` : message);
    this.#tell("error", { message });
  }

  // Fetches the live run when it is first needed; after a failure, when it is needed again.
  #wake() {
    const live = (this.#live ??= this.#start());
    live.catch(() => {
      if (this.#live === live) this.#live = undefined;
    });
    return live;
  }

  async #start() {
    const { signal } = this.#shown;
    if (!this.#parts) throw new Error("this player is not in a document");
    const { play } = this.#parts;
    play.setAttribute("aria-busy", "true");
    try {
      // A click may come long after the page was loaded, so this asks for the current release.
      const release = await (await fetched("release.json", { cache: "no-cache" })).json();
      const { start } = await import(new URL(release.player, base));
      return await start(this.#host(signal), base, release);
    } finally {
      play.removeAttribute("aria-busy");
    }
  }

  #host(signal) {
    return {
      element: this,
      parts: this.#parts,
      given: this.#given(),
      // Aborts when the run is to end.
      signal,
      say: (lead, rest) => this.#say(lead, rest),
      place: (position, events, at) => this.#place(position, events, at),
      tell: (name, detail) => this.#tell(name, detail),
      fail: (error) => this.#fail(error),
    };
  }

  #end() {
    this.#shown.abort();
    // A run that never started needs no closing.
    this.#live?.then((live) => live.close(), () => {});
    this.#live = undefined;
  }
}

// A document may include this script twice.
if (!customElements.get("ringside-player")) {
  customElements.define("ringside-player", Player);

  // Markdown has code blocks but often no elements, so a block that holds a scenario becomes a player. Documents with
  // instant navigation add their blocks later.
  const blocks = document.getElementsByClassName("language-ringside");
  const upgrade = () => {
    for (const code of [...blocks]) {
      const block = code.closest("pre");
      if (!block || block.closest("ringside-player") || !/^\s*ringside\s*=/m.test(code.textContent)) continue;
      const player = document.createElement("ringside-player");
      const { parentNode, nextSibling } = block;
      player.append(block);
      parentNode.insertBefore(player, nextSibling);
    }
  };
  upgrade();
  new MutationObserver(upgrade).observe(document, { childList: true, subtree: true });
}
