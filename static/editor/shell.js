// The elements of the editor. static/styles/editor.css lays them out.

import { CHOICES } from "../embed/attributes.js";
import { make } from "../embed/markup.js";

/** @import { Field, FieldEvents } from "./types.js" */

/**
 * @param {string} label
 * @param {Record<string, string>} attributes
 */
export const button = (label, attributes = {}) => make("button", { type: "button", ...attributes }, label);

/**
 * A button that opens a list of buttons. It closes after a choice, on Escape, and when the focus leaves.
 * @param {string} label
 * @param {HTMLElement[]} entries
 */
function menu(label, ...entries) {
  const [opener, list] = [button(label, { "aria-expanded": "false" }), make("div", { class: "menu-panel", hidden: "" }, ...entries)];
  const whole = make("div", { class: "menu" }, opener, list);
  const show = (/** @type {boolean} */ open) => {
    if (!open && list.contains(document.activeElement)) opener.focus();
    list.hidden = !open;
    opener.ariaExpanded = String(open);
  };
  opener.onclick = () => show(Boolean(list.hidden));
  list.onclick = () => show(false);
  whole.addEventListener("keydown", ({ key }) => key === "Escape" && show(false));
  // Safari does not focus a button that is clicked, which would close the list before the click.
  whole.onmousedown = (event) => {
    event.preventDefault();
    opener.focus();
  };
  whole.addEventListener("focusout", ({ relatedTarget }) => {
    if (relatedTarget instanceof Node && whole.contains(relatedTarget)) return;
    [list.hidden, opener.ariaExpanded] = [true, "false"];
  });
  return { whole, list };
}

/**
 * Tabs, of which the arrow keys choose the neighbours.
 * @param {string} label
 * @param {[value: string, title: string][]} choices
 */
function tabs(label, choices) {
  const all = choices.map(([value, title]) => button(title, { role: "tab", value }));
  const list = make("div", { class: "tabs", role: "tablist", "aria-label": label }, ...all);
  list.addEventListener("keydown", ({ key }) => {
    const way = { ArrowLeft: -1, ArrowRight: 1 }[key];
    const next = way && all.at((all.findIndex((tab) => tab.matches(":focus")) + way) % all.length);
    if (!next) return;
    next.focus();
    next.click();
  });
  const select = (/** @type {HTMLButtonElement} */ chosen) => {
    for (const tab of all) Object.assign(tab, { ariaSelected: String(tab === chosen), tabIndex: tab === chosen ? 0 : -1 });
    list.scrollLeft = chosen.offsetLeft - list.clientWidth / 3;
  };
  select(all[0]);
  return { list, all, select };
}

/** @param {[name: string, title: string][]} views */
export function build(views) {
  const current = button("The current run");
  const examples = menu("Examples", current);
  const file = make("input", { type: "file", hidden: "" });
  const words = button("Insert words", { title: "Adds a [words] table with the labels in use, to translate or hide them" });
  const [open, copy] = [button("Open"), button("Copy fence", { class: "primary" })];
  const saving = button("Export", { "aria-haspopup": "dialog" });
  const tools = make("div", { class: "tools" }, examples.whole, open, file, make("span", { class: "space" }), copy, saving);

  const field = make("div", { class: "source" });
  const mistake = make("div", { class: "mistake", role: "alert" });
  const [status, back, cancel] = [make("span", { role: "status" }), button("Back to my text"), button("Cancel", { hidden: "" })];
  const progress = make("progress", { "aria-label": "Export", hidden: "" });
  const advice = make("div", { class: "quiet", "aria-live": "polite" });
  const notes = make("div", { class: "notes" }, mistake, advice, make("p", {}, status, progress, cancel, back));

  const view = tabs("View", [["", "Automatic"], ...views]);
  const room = make("div", { class: "room" });
  const controls = make("select", {}, ...(CHOICES.get("controls") ?? []).map((name) => make("option", {}, name)));
  const [moment, reset] = [make("span", { class: "quiet" }), button("Reset", { "aria-label": "Reset the moment" })];
  const options = make("div", { class: "options" }, make("label", {}, "Controls ", controls), words, make("span", { class: "space" }), moment, reset);
  const picture = make("section", { class: "preview", "aria-label": "Picture" }, view.list, room, options);

  const pane = tabs("Pane", [["text", "Text"], ["picture", "Picture"]]);
  pane.list.classList.add("halves");
  const all = [pane.list, tools, field, picture, notes];
  return { all, pane, current, examples, file, open, copy, words, saving, field, mistake, advice, status, progress, cancel, back, view, room, controls, moment, reset };
}

/**
 * The text in a plain text area, for as long as CodeMirror is not there.
 * @param {HTMLElement} host
 * @param {FieldEvents} events
 * @returns {Field}
 */
export function plain(host, events) {
  const area = make("textarea", { "aria-label": "Scenario", spellcheck: "false", autocomplete: "off", autocapitalize: "off" });
  area.oninput = events.typed;
  for (const kind of ["input", "keyup", "click"]) area.addEventListener(kind, () => events.moved(area.selectionStart));
  host.append(area);
  return {
    text: () => area.value,
    replace(text) {
      area.value = text;
    },
    mark: (range) => area.setAttribute("aria-invalid", String(Boolean(range))),
    select({ from, to }) {
      area.setSelectionRange(from, to);
      area.focus();
    },
    close: () => area.remove(),
  };
}
