// CodeMirror in place of the editor's text area. bundle.js turns this into the page's editor/codemirror.js.

import { acceptCompletion, autocompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, isolateHistory } from "@codemirror/commands";
import { HighlightStyle, StreamLanguage, syntaxHighlighting } from "@codemirror/language";
import { toml } from "@codemirror/legacy-modes/mode/toml";
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

/** @import { Field, FieldEvents, Suggest } from "../../static/editor/types.js" */

// The colours are those of the page's style sheet, so they follow its theme.
const THEME = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { font: "inherit" },
  ".cm-content": { padding: "8px 0", caretColor: "var(--ink)" },
  ".cm-gutters": { border: "none", background: "none", color: "var(--quiet)" },
  ".cm-lineNumbers .cm-gutterElement": { padding: "0 8px 0 12px" },
  ".mistake": { textDecoration: "underline wavy var(--alarm)", textUnderlineOffset: "3px", textDecorationSkipInk: "none" },
  ".cm-tooltip": { border: "1px solid var(--edge)", borderRadius: "6px", background: "var(--ground)", overflow: "hidden" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": { maxWidth: "min(34rem, 86vw)", font: "inherit" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": { padding: "3px 10px" },
  ".cm-tooltip-autocomplete ul li[aria-selected]": { background: "var(--shade)", color: "var(--ink)" },
  ".cm-completionLabel": { fontWeight: "600" },
  ".cm-completionDetail": { color: "var(--quiet)", font: "0.8125rem var(--plain)" },
});

const COLOURS = HighlightStyle.define([
  { tag: tags.comment, color: "var(--quiet)" },
  { tag: tags.string, color: "var(--string)" },
  { tag: tags.atom, fontWeight: "600" },
]);

/** @type {import("@codemirror/state").StateEffectType<import("@codemirror/view").DecorationSet>} */
const MARK = StateEffect.define();

/** The mark of a mistake. It moves with the text until the next check has answered. */
const MISTAKE = StateField.define({
  create: () => Decoration.none,
  update: (marks, { changes, effects }) => effects.find((effect) => effect.is(MARK))?.value ?? marks.map(changes),
  provide: (field) => [
    EditorView.decorations.from(field),
    EditorView.contentAttributes.from(field, ({ size }) => ({ "aria-invalid": String(size > 0) })),
  ],
});

/**
 * Shows the text in `host`, with highlighting, undo and completion.
 * @param {HTMLElement} host
 * @param {string} text
 * @param {FieldEvents} events
 * @param {Suggest} suggest
 * @returns {Field}
 */
export function enhanced(host, text, events, suggest) {
  const view = new EditorView({
    // Only in a shadow root does CodeMirror adopt its style sheet. A <style> would violate the page's policy.
    parent: host.attachShadow({ mode: "open" }),
    doc: text,
    extensions: [
      THEME,
      lineNumbers(),
      history(),
      EditorView.lineWrapping,
      StreamLanguage.define(toml),
      syntaxHighlighting(COLOURS),
      // Tab moves the focus on, unless there is a completion to take.
      keymap.of([{ key: "Tab", run: acceptCompletion }, ...defaultKeymap, ...historyKeymap]),
      autocompletion({ icons: false, override: [({ state, pos, explicit }) => suggest(state.doc.toString(), pos, explicit)] }),
      // The tab index makes the scrolling text reachable for checkers that do not know `contenteditable`.
      EditorView.contentAttributes.of({ "aria-label": "Scenario", tabindex: "0" }),
      MISTAKE,
      EditorView.updateListener.of(({ transactions, docChanged, state }) => {
        if (transactions.some((change) => change.isUserEvent("replace"))) return;
        if (docChanged) events.typed();
        if (docChanged || transactions.some((change) => change.isUserEvent("select"))) events.moved(state.selection.main.head);
      }),
    ],
  });
  return {
    text: () => view.state.doc.toString(),
    replace(insert) {
      const changes = { from: 0, to: view.state.doc.length, insert };
      view.dispatch({ changes, userEvent: "replace", annotations: isolateHistory.of("full") });
    },
    mark(range) {
      const marks = range && range.to > range.from ? [Decoration.mark({ class: "mistake" }).range(range.from, range.to)] : [];
      view.dispatch({ effects: MARK.of(Decoration.set(marks)) });
    },
    select({ from, to }) {
      view.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
      view.focus();
    },
    close: () => view.destroy(),
  };
}
