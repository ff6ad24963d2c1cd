// The warning of the Editor and of `ringside-player check` for an `at` that a story does not reach. A player does not load this.

/**
 * @typedef {object} FigureCode The classes of the wasm that the warning needs.
 * @property {new (bytes: Uint8Array) => { set(name: string, value: string): void, pastTheEnd(): string | undefined, free(): void }} Figure
 * @property {{ isLink(text: string): boolean }} ScenarioFile
 */

/**
 * A warning if the story of a block ends before its `at`. The author of a link or a built-in scenario cannot prolong it, and the
 * runs of `versus` and `cases` have other ends.
 *
 * @param {FigureCode} code
 * @param {string} text
 * @param {import("./begin.js").Attributes} attribute
 * @returns {string[]}
 */
export function pastTheEnd({ Figure, ScenarioFile }, text, attribute) {
  const at = attribute("at");
  if (!at || ["scenario", "versus", "cases"].some(attribute) || ScenarioFile.isLink(text)) return [];
  // The options become comments: a mistake in one that a player ignores, such as `duration`, must not fail the check.
  const story = text.replace(/^\s*#:/gm, "# ");
  // `Figure.set` takes only the options of `render`, and the seed is not among them.
  const seed = attribute("seed");
  const figure = new Figure(new TextEncoder().encode(seed ? `#:player seed=${seed}\n${story}` : story));
  figure.set("at", at);
  const warning = figure.pastTheEnd();
  figure.free();
  return warning ? [warning] : [];
}
