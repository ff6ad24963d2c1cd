// The dialog of Export: a format, a size, the picture that the file will have, and what its author should know first.

import { messageOf } from "../embed/files.js";
import { make } from "../embed/markup.js";
import { optionIn } from "./fence.js";
import { button } from "./shell.js";
import { sentence, warningOf } from "./warnings.js";

/** @import { Proof } from "../export/index.js" */
/** @import { Format, Offer, Order, Page } from "./types.js" */

/** The ms after a keystroke in which a further one replaces it. Most beginnings of a size are not a size. */
const DEBOUNCE = 400;
const FORMATS = { svg: "SVG", png: "PNG", gif: "GIF", html: "HTML file", toml: "Scenario file" };
const SIZES = { "": "Document", "1920x1080": "Slide, 1920 × 1080" };

export class ExportDialog {
  #page;
  #parts = build();
  element = this.#parts.dialog;
  /** @type {Format} */
  #format = "svg";
  /** @type {Offer | undefined} */
  #offer;
  /** Aborts when the dialog closes. */
  #visit = new AbortController();
  /** Aborts when the preview that is being made is outdated. */
  #drawing = new AbortController();
  /** @type {Promise<Order | undefined>} The file on display; undefined if there can be none, or the choice has changed. */
  #order = Promise.resolve(undefined);
  /** @type {{ figure: string[], run: string[] }} */
  #warnings = { figure: [], run: [] };

  /**
   * @param {Page} page
   * @param {(order: Order) => void} save Gets the file to make, once the dialog has closed.
   */
  constructor(page, save) {
    this.#page = page;
    const { dialog, dismiss, formats, sizes, size, confirm } = this.#parts;
    for (const one of formats) {
      one.onclick = () => {
        this.#format = /** @type {Format} */ (one.value);
        this.#refresh();
      };
    }
    for (const one of sizes) one.onclick = () => this.#setSize(one.value);
    size.oninput = () => this.#refresh(DEBOUNCE);
    size.addEventListener("keydown", ({ key }) => key === "Enter" && this.#refresh());
    confirm.onclick = async () => {
      const order = await this.#order;
      if (!order || !dialog.open) return;
      this.close();
      save(order);
    };
    dismiss.onclick = () => this.close();
    // This event comes late, when the dialog may be open again.
    dialog.onclose = () => dialog.open || this.close();
    // Keys must not reach the page behind the dialog.
    dialog.onkeydown = (event) => event.stopPropagation();
  }

  /** @param {Offer} offer */
  open(offer) {
    this.#visit.abort();
    [this.#offer, this.#visit, this.#warnings] = [offer, new AbortController(), { figure: [], run: [] }];
    for (const part of [this.#parts.proof, this.#parts.ofFigure, this.#parts.ofRun]) part.replaceChildren();
    this.#refresh();
    this.#checkRun(offer, this.#visit.signal);
    this.element.showModal();
    this.#parts.formats.find(({ value }) => value === this.#format)?.focus();
  }

  close() {
    for (const work of [this.#visit, this.#drawing]) work.abort();
    this.element.close();
  }

  /** @param {string} size */
  #setSize(size) {
    this.#parts.size.value = size;
    this.#refresh();
  }

  /** Makes the preview follow the choices, after a delay in ms. */
  #refresh(delay = 0) {
    const { formats, sizes, sizing, size: field, proof, facts, mistake, confirm, ofFigure } = this.#parts;
    const [offer, format, size] = [this.#offer, this.#format, field.value.trim().replace(/\s*[x×]\s*(?=\d+$)/i, "x")];
    if (!offer) return;
    this.#drawing.abort();
    this.#drawing = new AbortController();
    const { signal } = this.#drawing;
    for (const one of formats) one.ariaPressed = String(one.value === format);
    for (const one of sizes) one.ariaPressed = String(one.value === size);
    sizing.hidden = format === "html" || format === "toml";
    field.removeAttribute("aria-invalid");
    [proof.ariaBusy, confirm.ariaDisabled, mistake.textContent, facts.textContent] = ["true", "false", "", "Drawing …"];
    this.#order = new Promise((resolve) => setTimeout(resolve, delay))
      .then(() => this.#draw(offer, format, (!sizing.hidden && size) || undefined, signal))
      .catch((error) => {
        if (signal.aborted) return undefined;
        if (messageOf(error).startsWith("--size ")) field.ariaInvalid = "true";
        [mistake.textContent, facts.textContent, confirm.ariaDisabled] = [sentence(messageOf(error).replace(/^--/, "")), "", "true"];
        ofFigure.replaceChildren();
        return undefined;
      })
      .then((order) => {
        if (signal.aborted) return undefined;
        proof.removeAttribute("aria-busy");
        proof.classList.toggle("outdated", !order);
        return order;
      });
  }

  /**
   * @param {Offer} offer
   * @param {Format} format
   * @param {string | undefined} size
   * @param {AbortSignal} signal
   * @returns {Promise<Order>}
   */
  async #draw({ typed, fences, dark }, format, size, signal) {
    signal.throwIfAborted();
    const { proof, facts } = this.#parts;
    if (format === "toml") {
      proof.replaceChildren(make("pre", { tabindex: "0", role: "group", "aria-label": "Preview" }, typed));
      facts.textContent = "Your text, as it is.";
      this.#warnOfFigure([], format);
      return { format, fence: typed, dark };
    }
    const [{ [format]: fence }, { previewed }] = await Promise.all([fences, import("../export/index.js")]);
    const drawn = await previewed(format, fence, { page: this.#page, dark, size, signal });
    const order = { format, fence, dark, size, facts: format === "html" ? undefined : measures(drawn) };
    proof.replaceChildren(Object.assign(drawn.image, { alt: "Preview" }));
    facts.textContent = [order.facts && `${order.facts}.`, remark(order)].filter(Boolean).join(" ");
    this.#warnOfFigure(drawn.warnings, format);
    return order;
  }

  /**
   * @param {string[]} warnings
   * @param {Format} format
   */
  #warnOfFigure(warnings, format) {
    const { ofFigure, confirm } = this.#parts;
    this.#warnings.figure = warnings;
    // An animation and a player have layouts of their own.
    const relevant = warnings.map(warningOf).filter(({ isOmission }) => !isOmission || format === "svg" || format === "png");
    const lines = relevant.map(({ text, size }) => {
      if (!size) return make("p", {}, text);
      const take = button(size.includes("x") ? `Use ${size.replace("x", " × ")}` : "Let the height grow");
      take.onclick = () => {
        // This button is about to disappear.
        confirm.focus();
        this.#setSize(size);
      };
      return make("p", {}, `${text} `, take);
    });
    ofFigure.replaceChildren(...lines);
    if (this.#warnings.run.length > 0) this.#warnOfRun();
  }

  #warnOfRun() {
    const { figure, run } = this.#warnings;
    const own = [...new Set(run)].filter((warning) => !figure.includes(warning));
    this.#parts.ofRun.replaceChildren(...own.map((warning) => make("p", {}, warningOf(warning).text)));
  }

  /**
   * The run is the same for every format and size, so it is checked once. Saving does not wait for that.
   * @param {Offer} offer
   * @param {AbortSignal} signal
   */
  async #checkRun({ typed, fences }, signal) {
    // The preview reports a mistake in the text.
    if (!(await fences.catch(() => undefined)) || signal.aborted) return;
    this.#parts.ofRun.replaceChildren(make("p", { class: "quiet" }, "Checking the run …"));
    const warnings = await import("../export/index.js")
      .then(({ runWarnings }) => runWarnings(typed, { page: this.#page, signal }))
      .catch((error) => [`the run could not be checked: ${messageOf(error)}`]);
    if (signal.aborted) return;
    this.#warnings.run = warnings;
    this.#warnOfRun();
  }
}

/** @param {Proof} proof */
function measures({ image, density, duration }) {
  const size = `${image.naturalWidth * density} × ${image.naturalHeight * density} pixels`;
  return duration === undefined ? size : `${size}, plays for ${Math.round(duration / 100) / 10} s`;
}

/**
 * How a file differs from its preview.
 * @param {Order} order
 */
function remark({ format, fence, size }) {
  if (format === "html") return "A player that works offline. It opens at this moment, and fits its reader's window.";
  if (format === "gif") return `This is its last frame.${optionIn(fence, "duration") ? "" : " To set its length, write #:player duration=8s."}`;
  if (format === "svg" && optionIn(fence, "theme") === "auto") return `It follows its reader's theme${size ? "" : " and width"}.`;
  return "";
}

function build() {
  const choices = (/** @type {Record<string, string>} */ labels) => Object.entries(labels).map(([value, label]) => button(label, { value }));
  const group = (/** @type {string} */ label, /** @type {HTMLElement[]} */ members) =>
    make("div", { class: "alternatives", role: "group", "aria-label": label }, ...members);
  const [formats, sizes] = [choices(FORMATS), choices(SIZES)];
  const size = make("input", {
    type: "text",
    placeholder: "Custom size",
    title: "Width and height in pixels, such as 1200x540",
    "aria-label": "Custom size",
    "aria-describedby": "export-mistake",
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: "false",
  });
  const sizing = group("Size", [...sizes, size]);
  const proof = make("div", { class: "export-proof" });
  const [ofFigure, ofRun] = [make("div"), make("div")];
  const [facts, mistake] = [make("span", { class: "quiet", role: "status" }), make("span", { class: "alarm", role: "alert", id: "export-mistake" })];
  const [dismiss, confirm] = [button("Close"), button("Save", { class: "primary" })];
  const dialog = make(
    "dialog",
    { class: "editor export", "aria-label": "Export" },
    make("div", { class: "editor-head" }, make("h2", {}, "Export"), dismiss),
    make("div", { class: "export-choices" }, group("Format", formats), sizing),
    proof,
    make("section", { class: "export-warnings", "aria-label": "Warnings", "aria-live": "polite", tabindex: "0" }, ofFigure, ofRun),
    make("div", { class: "export-foot" }, make("p", {}, facts, mistake), confirm),
  );
  return { dialog, dismiss, formats, sizes, size, sizing, proof, ofFigure, ofRun, facts, mistake, confirm };
}
