// The controls that follow the run: sliders, nodes, the step of a lesson, and a challenge.

import { ChallengePanel } from "./challenge.js";
import { relabel, wordFor } from "./look.js";
import { make, paragraph, write } from "./markup.js";

/** @import { Controls, Gesture, Lesson, Look, NodeButton, Paragraph, Parts, Slider, Texts } from "./types.js" */

/**
 * @param {Element | undefined} element A slider with its name and value.
 * @param {Slider} slider
 */
function adjust(element, { value, max, text }) {
  // A translator may have made an element of its name.
  const [input, shown] = element?.querySelectorAll("input, .shown") ?? [];
  if (input) Object.assign(input, { max, value });
  if (shown) write(shown, text);
}

export class Panels {
  #parts;
  #look;
  #perform;
  #markdown;
  #named;
  #challenge;
  /** @type {Map<Element, string>} What each part shows. */
  #shown = new Map();
  #rule = make("span", { class: "rule" });
  #heading = make("p", { class: "heading" });
  #step = make("div", { class: "step", role: "group", "aria-label": "This step", tabindex: "0", "aria-live": "polite" });
  #next = this.#button("Next", ["next"], "primary");

  /**
   * @param {Parts["panels"]} parts
   * @param {Look} look
   * @param {(gesture: Gesture) => void} perform
   * @param {Texts} texts
   */
  constructor(parts, look, perform, texts) {
    this.#parts = parts;
    this.#look = look;
    this.#perform = perform;
    this.#markdown = texts.markdown;
    this.#named = texts.plain;
    this.#challenge = parts.challenge && new ChallengePanel(parts.challenge, look, perform, texts);
    relabel(this.#step, look, "This step");
    parts.lesson.replaceChildren(make("div", { class: "row" }, this.#heading, this.#control("Back", ["back"]), this.#next), this.#step);
    parts.nodes.onkeydown = (event) => {
      if (!event.key.startsWith("Arrow")) return;
      const all = [...parts.nodes.querySelectorAll("button")];
      const to = all.indexOf(/** @type {HTMLButtonElement} */ (event.target)) + (/Right|Down/.test(event.key) ? 1 : -1);
      all.at(to % all.length)?.focus();
      event.preventDefault();
    };
  }

  /** @param {Controls} controls */
  show({ sliders, rule, lesson, challenge }) {
    // The sliders stay in place, since replacing one would end its drag.
    const { quorum } = this.#parts;
    if (!quorum.firstChild) quorum.append(...sliders.map((one) => this.#slider(one, true)), this.#rule);
    for (const [at, slider] of sliders.entries()) adjust(quorum.querySelectorAll(".slider")[at], slider);
    write(this.#rule, rule);
    // The element of an earlier release has no part for it.
    if (challenge) this.#challenge?.show(challenge);
    if (!lesson) return;
    const { place, title, text, told, mistake, question, task, next } = lesson;
    relabel(this.#next, this.#look, next);
    this.#step.classList.toggle("told", told);
    const begins = this.#fill(this.#heading, place, () => [make("span", { class: "place" }, place), make("b", {}, this.#markdown(title))]);
    const prose = () => text.map((part) => paragraph(this.#markdown(part)));
    const changes = this.#fill(this.#step, [mistake, text, question, task], () => [...this.#note(mistake), ...prose(), ...this.#question(question), ...this.#task(task)]);
    // In a low frame, the explanation of an answer would appear out of sight.
    if (changes) this.#step.scrollTop = begins ? 0 : this.#step.scrollHeight;
  }

  /** @param {NodeButton[]} nodes */
  showNodes(nodes) {
    this.#parts.nodes.classList.toggle("listed", nodes.some(({ disc }) => !disc));
    this.#fill(this.#parts.nodes, nodes, () =>
      nodes.map(({ name, label, does, down, disc }, at) => {
        const button = this.#button(disc ? "" : name, ["node", name], disc ? "disc" : down ? "down" : "");
        button.setAttribute("aria-label", label);
        Object.assign(button, { title: does, tabIndex: at ? -1 : 0, translate: false });
        if (disc) {
          const size = `${2 * Math.max(disc[2] + 3, 12)}px`;
          Object.assign(button.style, { left: `${disc[0]}px`, top: `${disc[1]}px`, width: size, height: size });
        }
        return button;
      }),
    );
  }

  close() {
    for (const part of Object.values(this.#parts)) part.replaceChildren();
  }

  /**
   * Rebuilds a part if its data has changed, and keeps the focus in it. Returns whether it did.
   * @param {HTMLElement} part
   * @param {unknown} data
   * @param {() => Node[]} children
   */
  #fill(part, data, children) {
    const key = JSON.stringify(data);
    if (this.#shown.get(part) === key) return false;
    this.#shown.set(part, key);
    const controls = () => /** @type {HTMLElement[]} */ ([...part.querySelectorAll("button, input")]);
    const focused = controls().findIndex((control) => control.matches(":focus"));
    part.replaceChildren(...children());
    if (focused >= 0) (controls()[focused] ?? part).focus({ preventScroll: true });
    return true;
  }

  /**
   * @param {string | Node} label
   * @param {Gesture} gesture
   */
  #button(label, gesture, look = "") {
    const button = make("button", { type: "button", class: look }, label);
    button.onclick = () => this.#perform(gesture);
    return button;
  }

  /**
   * A button with a built-in label.
   * @param {string} english
   * @param {Gesture} gesture
   */
  #control(english, gesture) {
    const button = this.#button(english, gesture);
    relabel(button, this.#look, english);
    return button;
  }

  /**
   * @param {Slider} slider
   * @param {boolean} previews Whether the picture follows the drag.
   */
  #slider(slider, previews = false) {
    const { name, fixed } = slider;
    const label = wordFor(this.#look, name) || name;
    const [input, shown] = [make("input", { type: "range", "aria-label": label, min: "1" }), make("span", { class: "shown" })];
    input.disabled = Boolean(fixed);
    input.oninput = () => (previews ? this.#perform(["drag", name, input.value]) : write(shown, input.value));
    input.onchange = () => this.#perform(["slider", name, input.value]);
    const element = make("span", { class: "slider", title: fixed ?? "" }, label, input, shown);
    adjust(element, slider);
    return element;
  }

  /** @param {Paragraph} parts */
  #explained([lead, rest]) {
    return paragraph(make("b", {}, this.#markdown(lead)), " ", this.#markdown(rest));
  }

  /** @param {Lesson["question"]} question */
  #question(question) {
    if (!question) return [];
    const { ask, choices, chosen, right, because } = question;
    const buttons = choices.map((choice, at) => {
      const button = this.#button(this.#markdown(choice), ["answer", String(at + 1)], at + 1 === right ? "right" : "");
      button.setAttribute("aria-pressed", String(at + 1 === chosen));
      return button;
    });
    const row = make("div", { class: "row", role: "group", "aria-label": this.#markdown(ask).textContent }, ...buttons);
    return [this.#explained([ask, ""]), row, ...(because ? [this.#explained(because)] : [])];
  }

  /** @param {Lesson["task"]} task */
  #task(task) {
    if (!task) return [];
    const controls = [
      ...task.sliders.map((slider) => this.#slider(slider)),
      ...task.actions.map(({ index, label }) => this.#button(this.#named(label), ["action", String(index)], "primary")),
      ...(task.done ? [] : [this.#control("Do it for me", ["solve"])]),
    ];
    return [this.#explained(task.text), ...this.#note(task.note), make("div", { class: "row actions" }, ...controls)];
  }

  /** @param {string | null | undefined} response The response to an attempt at a task. */
  #note(response) {
    return response ? [paragraph(make("b", {}, this.#named(response)))] : [];
  }
}
