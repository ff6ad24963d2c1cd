// Opens a scenario as a player would, and throws the first mistake that a reader would see.

import { mistakeIn } from "../embed/attributes.js";
import { AttributeError, applying, begin, viewFor } from "../embed/begin.js";
import { fenceOptions } from "../embed/fences.js";
import { Cluster, ScenarioFile } from "../glue.js";

/**
 * Looks at the first moment of a run.
 * @template T
 * @typedef {(cluster: import("../embed/types.js").Cluster, attribute: import("../embed/begin.js").Attributes) => T} Look
 */

/** A valid scenario whose run is incomplete or misses an expectation. */
export class FailedRun extends Error {}

/**
 * @param {string} text
 * @param {string} [cases] Those of its figure.
 */
export function checkScenario(text, cases) {
  const scenario = new ScenarioFile(new TextEncoder().encode(text));
  const incomplete = scenario.incomplete();
  const failed = incomplete ? undefined : scenario.failedExpectation(cases);
  const mistake = incomplete ? undefined : scenario.challengeMistake();
  scenario.free();
  if (incomplete) throw new FailedRun(incomplete);
  if (failed) throw new FailedRun(`an expectation does not hold: ${failed}`);
  if (mistake) throw new FailedRun(`the challenge is wrong: ${mistake}`);
}

/**
 * @template T
 * @param {string} text
 * @param {Look<T>} look
 */
export async function checkBlock(text, look) {
  const options = fenceOptions(text);
  const named = (/** @type {string} */ wanted) => options.findLast(({ name }) => name === wanted);
  const builtIn = named("scenario");
  const source = builtIn ? `#s=${builtIn.value}` : text;
  // First without the seed, so that a mistake in the scenario is not taken for one in that option.
  Cluster.open(source).free();
  for (const option of options) {
    const mistake = mistakeIn(option.name, option.value);
    if (mistake) throw errorAt(option, mistake);
  }
  const seen = await play(source, (name) => named(name)?.value, look).catch((error) => {
    const option = error instanceof AttributeError && named(error.attribute);
    throw option ? errorAt(option, error.message) : error;
  });
  if (!ScenarioFile.isLink(source)) checkScenario(text, named("cases")?.value);
  return seen;
}

/**
 * Looks at the first moment of a player with these attributes. Throws if they are wrong, or do not suit its scenario.
 *
 * @template T
 * @param {string} text The inline scenario, whose `#:player` lines do not count here.
 * @param {Map<string, string>} attributes
 * @param {Look<T>} look
 */
export async function lookAt(text, attributes, look) {
  for (const [name, value] of attributes) {
    const mistake = mistakeIn(name, value);
    if (mistake) throw new Error(mistake);
  }
  const builtIn = attributes.get("scenario");
  return play(builtIn ? `#s=${builtIn}` : text, (name) => attributes.get(name) || undefined, look);
}

/** @type {(option: import("../embed/fences.js").Option, message: string) => Error} */
const errorAt = ({ line, column }, message) => new Error(`${line}:${column}: ${message}`);

/**
 * Starts a run as the player does, and simulates it to its end.
 *
 * @template T
 * @param {string} source
 * @param {import("../embed/begin.js").Attributes} attribute
 * @param {Look<T>} look
 */
async function play(source, attribute, look) {
  const cluster = applying("seed", () => Cluster.open(source, attribute("seed")));
  try {
    await begin(cluster, attribute, viewFor(attribute), () => {}).catch((error) => {
      // A run that is too long has no comparison, but that is no mistake in `versus`.
      if (error instanceof AttributeError && error.attribute === "versus") finish(cluster);
      throw error;
    });
    finish(cluster);
    return look(cluster, attribute);
  } finally {
    cluster.free();
  }
}

/**
 * Simulates a run to its end, and throws if it is incomplete.
 * @param {import("../embed/types.js").Cluster} cluster
 */
function finish(cluster) {
  while (!cluster.lookAhead());
  const incomplete = cluster.incomplete();
  if (incomplete) throw new FailedRun(incomplete);
}
