// The warnings of `render` and `run`, for an author who has the Editor's controls in place of the command's options.

/**
 * A message of the command line, with a capital and a full stop.
 * @param {string} message
 */
export const sentence = (message) => message.replace(/^[a-z]/, (letter) => letter.toUpperCase()).replace(/[^.?!]$/, "$&.");

/**
 * @param {string} warning
 * @returns {{ text: string, isOmission: boolean, size?: string }} `isOmission` says whether it is about what a still leaves out or cuts,
 *   and `size` is one at which that shows everything.
 */
export function warningOf(warning) {
  // The options are at the end. The author's own words, which come before, stay as they are.
  const [advice, size] = /; --size (\d+(?:x\d+)?) shows everything$/.exec(warning) ?? [];
  const text = advice
    ? `${warning.slice(0, -advice.length)}. Another size shows everything`
    : warning.replace(/; see --words$/, '. "Insert words" adds the missing labels').replace(/ or --rf\.$/, ".");
  return { text: sentence(text), isOmission: /^the figure (leaves out|cuts) /.test(warning), size };
}
