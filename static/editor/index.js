// The Editor: a scenario's text, and beside it what a reader of its fence sees. The page loads it on demand.
//
// The text decides everything but the moment. The preview follows the cursor and the player. Only a moment that was chosen in the
// player enters the fence, when that is copied or exported.

import { choosesMoments } from "../embed/attributes.js";
import { fetched, messageOf } from "../embed/files.js";
import { make } from "../embed/markup.js";
import { isDark } from "../embed/surroundings.js";
import { Drafts } from "./drafts.js";
import { ExportDialog } from "./export-dialog.js";
import { atMoment, examplesIn, fenced, fileName, keepsMoment, optionIn, withOptions, withWords } from "./fence.js";
import { Preview } from "./preview.js";
import { build, button, plain } from "./shell.js";
import { suggester } from "./suggest.js";
import { Tester } from "./tester.js";
import { rangeOf, stepAt } from "./toml.js";

/** @import { Field, Order, Page, Remarks } from "./types.js" */

/** The ms after a keystroke in which a further one replaces it. */
const DEBOUNCE = 25;
/** One byte more than a scenario may have, so that a longer file is refused without being read. */
const MOST_BYTES = 1_048_577;

/** Outlives a visit to the editor, since the browser may not store it. */
const drafts = new Drafts();

class Editor {
  #host;
  #page;
  #currentRun;
  #parts;
  #preview;
  #tester;
  #dialog;
  /** @type {Field} */
  #field;
  /** @type {string | undefined} The moment to which the author has played, stepped or scrubbed. */
  #at;
  /** @type {number | undefined} The step that the cursor is in. */
  #step;
  /** Whether the preview shows this step. The fence never gets that moment. */
  #followsCursor = false;
  /** The text that the moment was chosen for. */
  #drawn = "";
  /** @type {Remarks} Those on the text that is drawn. */
  #remarks = {};
  /** Aborts when the picture that is being made is outdated. */
  #refreshing = new AbortController();
  /** @type {AbortController | undefined} */
  #exporting;
  /** @type {Promise<{ text: string, view: string } | undefined>} The fence on display; undefined if the text has a mistake. */
  #shown = Promise.resolve(undefined);

  /**
   * @param {HTMLElement} host
   * @param {Page} page
   * @param {() => Promise<string>} currentRun
   * @param {boolean} hasRun
   */
  constructor(host, page, currentRun, hasRun) {
    this.#host = host;
    this.#page = page;
    this.#currentRun = currentRun;
    this.#parts = build(JSON.parse(page.code.views()));
    host.dataset.pane = "text";
    this.#dialog = new ExportDialog(page, (order) => this.#attempt(() => this.#export(order)));
    host.replaceChildren(...this.#parts.all, this.#dialog.element);
    this.#tester = new Tester(page);
    this.#preview = new Preview(this.#parts.room, page, (at) => this.#setMoment(at));
    this.#field = plain(this.#parts.field, this.#events);
    this.#listen();
    this.#attempt(() => this.#begin(hasRun));
    this.#attempt(() => this.#enhance());
  }

  #events = {
    typed: () => {
      drafts.type(this.#field.text());
      if (!this.#exporting) this.#say("");
      this.#refresh(DEBOUNCE);
    },
    moved: (/** @type {number} */ offset) => {
      const step = stepAt(this.#field.text(), offset);
      if (step === this.#step) return;
      [this.#step, this.#followsCursor] = [step, step !== undefined];
      if (step !== undefined) this.#refresh(DEBOUNCE);
    },
  };

  /**
   * Shows the author's text from before, else the one from before a reload, else the current run, else the first example.
   * @param {boolean} hasRun
   */
  async #begin(hasRun) {
    const examples = fetched(new URL(`examples.txt${new URL(import.meta.url).search}`, import.meta.url))
      .then(async (answer) => examplesIn(await answer.text()));
    this.#attempt(async () => {
      for (const { title, text } of await examples) {
        this.#parts.examples.list.append(Object.assign(button(title), { onclick: () => this.#choose(text) }));
      }
    });
    if (drafts.typed !== undefined) {
      this.#show(drafts.typed);
      this.#say(hasRun ? "This is your text from before. Examples has the current run." : "");
    } else {
      const text = drafts.chosen ?? (hasRun ? await this.#currentRun() : (await examples)[0].text);
      if (drafts.typed === undefined) this.#replace(text);
    }
  }

  /** Puts CodeMirror in place of the text area. A page that was built without Node.js does not have it. */
  async #enhance() {
    const { enhanced } = await import("./codemirror.js");
    const [area, { field, view }] = [this.#parts.field.querySelector("textarea"), this.#parts];
    if (!enhanced || !area?.isConnected) return;
    const typing = document.activeElement === area && { from: area.selectionStart, to: area.selectionEnd };
    const suggest = suggester(JSON.parse(this.#page.code.schema()), [...view.all.slice(1).map(({ value }) => value), "both", "what-if"]);
    this.#field.close();
    this.#field = enhanced(field, area.value, this.#events, suggest);
    this.#field.mark(rangeOf(area.value, this.#parts.mistake.dataset.message ?? ""));
    if (typing) this.#field.select(typing);
  }

  close() {
    drafts.choose(undefined);
    for (const work of [this.#refreshing, this.#exporting]) work?.abort();
    this.#dialog.close();
    this.#tester.close();
    this.#field.close();
    this.#host.replaceChildren();
  }

  /** @param {() => Promise<unknown>} action One whose failure the author should hear of. */
  #attempt(action) {
    action().catch((error) => this.#say(isAborted(error) ? "Cancelled." : `That did not work: ${messageOf(error)}`));
  }

  #listen() {
    const { pane, current, file, open, copy, words, saving, cancel, back, view, controls, reset } = this.#parts;
    for (const tab of pane.all) tab.onclick = () => this.#showPane(tab);
    for (const tab of view.all) tab.onclick = () => this.#setOption("view", tab.value || undefined);
    saving.onclick = () => this.#offerExport();
    controls.onchange = () => this.#setOption("controls", controls.value === usualControls(this.#field.text()) ? undefined : controls.value);
    current.onclick = () => this.#attempt(async () => this.#choose(await this.#currentRun()));
    open.onclick = () => file.click();
    file.onchange = () => {
      const [chosen] = file.files ?? [];
      file.value = "";
      if (chosen) this.#open(chosen).catch((error) => this.#say(`${chosen.name} was not opened: ${messageOf(error)}`));
    };
    copy.onclick = () => this.#attempt(() => this.#copy());
    words.onclick = () => this.#attempt(() => this.#insertWords());
    cancel.onclick = () => this.#exporting?.abort();
    back.onclick = () => this.#show(drafts.back());
    reset.onclick = () => {
      this.#setMoment(undefined);
      this.#refresh();
    };
  }

  /** @param {HTMLButtonElement} tab */
  #showPane(tab) {
    this.#parts.pane.select(tab);
    this.#host.dataset.pane = tab.value;
  }

  /** @param {string} text An example, or the current run. */
  #choose(text) {
    drafts.choose(text);
    this.#replace(text);
  }

  /** @param {File} file It is the author's own text, and is kept as a typed one is. */
  async #open(file) {
    const text = this.#page.code.Cluster.fileText(new Uint8Array(await file.slice(0, MOST_BYTES).arrayBuffer()));
    this.#replace(text);
    drafts.type(this.#field.text());
  }

  /** @param {string} text */
  #replace(text) {
    drafts.setAside();
    this.#show(text);
  }

  /** @param {string} text */
  #show(text) {
    this.#field.replace(text);
    this.#step = undefined;
    this.#setMoment(undefined);
    this.#say("");
    this.#refresh();
  }

  /**
   * @param {string} name
   * @param {string | undefined} value
   */
  #setOption(name, value) {
    this.#field.replace(withOptions(this.#field.text(), { [name]: value }));
    this.#events.typed();
  }

  /**
   * @param {string | undefined} at
   * @param {boolean} followsCursor
   */
  #setMoment(at, followsCursor = false) {
    [this.#at, this.#followsCursor] = [at, followsCursor];
    this.#parts.moment.textContent = at ? `at=${at}` : "";
    this.#parts.reset.hidden = !at && !followsCursor;
    this.#advise();
  }

  #advise() {
    const { advice, adviceOnAt } = this.#remarks;
    // A chosen moment replaces the text's own `at`.
    this.#parts.advice.textContent = [advice, this.#at === undefined && adviceOnAt].filter(Boolean).join(" ");
  }

  /** @param {string} words */
  #say(words) {
    const unkept = drafts.areKept ? "" : "This browser does not keep your text: export it as a scenario file before you reload.";
    this.#parts.status.textContent = words || unkept;
    const { length } = drafts.earlier;
    Object.assign(this.#parts.back, { hidden: length === 0, textContent: `Back to my text${length > 1 ? ` (${length} kept)` : ""}` });
  }

  /** @param {string | undefined} message */
  #complain(message) {
    const { mistake, pane, room } = this.#parts;
    const range = message === undefined ? undefined : rangeOf(this.#field.text(), message);
    this.#field.mark(range);
    // An alert that is written again is announced again.
    if (mistake.dataset.message === (message ?? "")) return;
    mistake.dataset.message = message ?? "";
    mistake.replaceChildren();
    if (message === undefined) return;
    const [, place = "", rest] = /^(\d+:\d+: )?(.*)/s.exec(message) ?? [];
    const link = button(`✕ ${place.slice(0, -2)}`.trim(), { title: "Go there" });
    link.onclick = () => {
      this.#showPane(pane.all[0]);
      this.#field.select(rangeOf(this.#field.text(), message) ?? { from: 0, to: 0 });
    };
    const last = room.firstChild ? " The picture shows the last valid text." : "";
    mistake.append(link, make("span", {}, ` ${rest.replace(/[^.?!]$/, "$&.")}${last}`));
  }

  /** Makes the picture follow the text, after a delay in ms. */
  #refresh(delay = 0) {
    this.#refreshing.abort();
    this.#refreshing = new AbortController();
    const { signal } = this.#refreshing;
    this.#parts.room.ariaBusy = "true";
    this.#shown = new Promise((resolve) => setTimeout(resolve, delay))
      .then(() => this.#draw(signal))
      .catch((error) => {
        if (!signal.aborted) this.#complain(messageOf(error));
        return undefined;
      })
      .finally(() => signal.aborted || this.#parts.room.removeAttribute("aria-busy"));
  }

  /** @param {AbortSignal} signal */
  async #draw(signal) {
    signal.throwIfAborted();
    const [text, { view, controls, room }] = [this.#field.text(), this.#parts];
    if (!keepsMoment(this.#drawn, text) || choosesMoments(optionIn(text, "controls"))) {
      this.#step = undefined;
      this.#setMoment(undefined);
    }
    this.#drawn = text;
    const asked = optionIn(text, "view")?.toLowerCase();
    view.select(view.all.find((tab) => tab.value === asked || tab.textContent?.toLowerCase() === asked) ?? view.all[0]);
    controls.value = optionIn(text, "controls") ?? usualControls(text);

    const size = /** @type {[number, number, boolean]} */ ([room.clientWidth, Math.min(room.clientWidth * 0.75, 480), isDark(room)]);
    const step = this.#followsCursor ? this.#step : undefined;
    const outcome = await this.#tester.test({ text, at: this.#at, step, room: size }, signal);
    if ("mistake" in outcome) {
      this.#remarks = {};
      this.#advise();
      // After a reload, no picture is left from before the mistake.
      if (!room.firstChild && drafts.valid !== undefined) await this.#preview.show(drafts.valid, signal);
      throw new Error(outcome.mistake);
    }
    const fence = atMoment(text, outcome.at);
    if (outcome.still) this.#preview.showStill(outcome.still, () => this.#attempt(() => this.#preview.show(fence, signal)));
    else await this.#preview.show(fence, signal);
    this.#remarks = outcome;
    this.#setMoment(this.#at, this.#followsCursor);
    if (!outcome.still) drafts.showed(fence);
    this.#complain(undefined);
    return { text: fence, view: outcome.view };
  }

  /** The fence of the picture. A player may stand between events of one time, so the picture is made again from it. */
  async #settled() {
    this.#followsCursor = false;
    this.#refresh();
    const shown = await this.#shown;
    if (!shown) throw new Error("the text has a mistake; correct it first.");
    return shown;
  }

  async #copy() {
    const fence = this.#settled().then(({ text }) => fenced(text));
    try {
      // Firefox has ClipboardItem only from version 127.
      if (typeof ClipboardItem === "undefined") await navigator.clipboard.writeText(await fence);
      // Safari allows writing only during the click, so the clipboard gets a promise of the text.
      else await navigator.clipboard.write([new ClipboardItem({ "text/plain": fence.then((text) => new Blob([text], { type: "text/plain" })) })]);
      this.#say("Copied. Paste it into a Markdown document that loads the player.");
    } catch {
      save(new Blob([await fence]), "fence.md");
      this.#say("This browser refuses the clipboard, so the fence was saved as fence.md.");
    }
  }

  async #insertWords() {
    const [{ text, view }, { exported }] = await Promise.all([this.#settled(), import("../export/index.js")]);
    const fence = withOptions(text, { view, controls: optionIn(text, "controls") ?? usualControls(text) });
    const table = await (await exported("words", fence, { page: this.#page })).text();
    const [before, after] = [this.#field.text(), withWords(this.#field.text(), table)];
    if (after === undefined) throw new Error("write your words as a table under [words] first.");
    this.#field.replace(after);
    this.#events.typed();
    this.#showPane(this.#parts.pane.all[0]);
    const at = after.search(/\[\s*words/);
    this.#field.select({ from: at, to: at });
    this.#say(after.trim() === before.trim() ? "[words] has all labels in use." : 'Change the texts on the right of [words]; "" hides a label.');
  }

  #offerExport() {
    const typed = this.#field.text();
    const fences = this.#settled().then(({ text, view }) => {
      // At a given moment, a player follows the narration and a still would show the ring.
      const still = withOptions(text, { view });
      // A GIF ends at its moment, and a look at one step should not cut the story short.
      return { svg: still, png: still, html: text, gif: typed };
    });
    this.#dialog.open({ typed, fences, dark: isDark(this.#parts.room) });
  }

  /** @param {Order} order */
  async #export({ format, fence, dark, size, facts }) {
    const name = `${fileName(fence)}.${format}`;
    const saved = `Saved ${name}${facts ? `: ${facts}` : ""}.`;
    if (format === "toml") {
      save(new Blob([fence], { type: "application/toml" }), name);
      return this.#say(saved);
    }
    const { progress, cancel } = this.#parts;
    this.#exporting?.abort();
    const exporting = new AbortController();
    this.#exporting = exporting;
    progress.removeAttribute("value");
    progress.hidden = cancel.hidden = false;
    this.#say(`Exporting ${name} …`);
    try {
      const { exported } = await import("../export/index.js");
      const advance = (/** @type {number} */ share) => progress.setAttribute("value", String(share));
      save(await exported(format, fence, { page: this.#page, dark, size, signal: exporting.signal, progress: advance }), name);
      this.#say(saved);
    } finally {
      if (this.#exporting === exporting) [this.#exporting, progress.hidden, cancel.hidden] = [undefined, true, true];
    }
  }
}

/** @param {string} text */
const usualControls = (text) => (optionIn(text, "tune") || optionIn(text, "cases") ? "none" : "transport");

/** @param {unknown} error */
const isAborted = (error) => error instanceof DOMException && error.name === "AbortError";

/**
 * @param {Blob} content
 * @param {string} name
 */
function save(content, name) {
  const href = URL.createObjectURL(content);
  make("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/**
 * Shows the editor in `host`, until `signal` aborts.
 * @param {HTMLElement} host
 * @param {{ page: Page, currentRun: () => Promise<string>, hasRun: boolean, signal: AbortSignal }} given `hasRun` says whether
 *   to open with the current run.
 */
export function mount(host, { page, currentRun, hasRun, signal }) {
  if (signal.aborted) return;
  const editor = new Editor(host, page, currentRun, hasRun);
  signal.addEventListener("abort", () => editor.close());
}
