// <ringside-player> as scripts see it: its attributes, properties and methods. presenter.js decides what it shows.

import { ATTRIBUTES, FLAGS, flag } from "./attributes.js";
import { watchFences } from "./fences.js";
import { offerFullScreen } from "./fullscreen.js";
import { listen, observe } from "./listeners.js";
import { Presenter } from "./presenter.js";
import { build } from "./shell.js";
import { STYLE } from "./style.js";
import { keepColours } from "./surroundings.js";

/** @import { Method, Options } from "./types.js" */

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

  /** @type {Presenter | undefined} None while it is in no document. */
  #presenter;
  /** @type {string | undefined} */
  #text;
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
    this.#presenter?.restart();
  }

  connectedCallback() {
    if (this.#presenter) return;
    // Properties that were assigned before the element was defined hide the accessors.
    for (const name of [...ATTRIBUTES, "text"].filter((key) => Object.hasOwn(this, key))) {
      const value = Reflect.get(this, name);
      Reflect.deleteProperty(this, name);
      Reflect.set(this, name, value);
    }
    const root = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    const parts = build();
    root.adoptedStyleSheets = [shared.style];
    root.replaceChildren(parts.player, parts.gap);
    this.#connected = new AbortController();
    const { signal } = this.#connected;
    this.#presenter = new Presenter(this, parts, shared, signal);
    listen(this, parts, this.#presenter);
    offerFullScreen(this, parts);
    observe(this, parts, this.#presenter, signal);
    keepColours(root, signal);
    this.#presenter.restart();
  }

  // An element that is only moved is connected again at once, so this waits before it cleans up.
  disconnectedCallback() {
    queueMicrotask(() => {
      if (this.isConnected || !this.#presenter) return;
      this.#connected.abort();
      this.#presenter = undefined;
      this.shadowRoot?.replaceChildren();
    });
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} after
   */
  attributeChangedCallback(name, before, after) {
    if (before !== after) this.#presenter?.attributeChanged(name, before, after);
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
    return async (/** @type {unknown[]} */ ...given) => {
      if (!this.#presenter) throw new Error("this player is not in a document");
      return (await this.#presenter.wake())[name](...given);
    };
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
