// Tries a fence out as a player would open it, without a DOM. A worker does this, so that typing goes on meanwhile.

import { mistakeIn } from "../embed/attributes.js";
import { AttributeError, applying, begin, viewFor } from "../embed/begin.js";
import { fenceOptions } from "../embed/fences.js";
import { messageOf } from "../embed/files.js";

/** @import { EditorCluster, Outcome, Page, Trial } from "./types.js" */

/** A fence that works for longer than this many ms without a pause gets a still, not a player. */
const HEAVY = 120;

/** Whether the wasm has run here. A browser compiles a function at its first call, which can take as long as a heavy fence. */
let isWarm = false;

/**
 * @param {Page["code"]} code
 * @param {Trial} trial
 */
export async function attempt(code, trial) {
  const [wasWarm, begun] = [isWarm, performance.now()];
  const outcome = await once(code, trial);
  if ("mistake" in outcome) return outcome;
  isWarm = true;
  return outcome.still && !wasWarm && performance.now() - begun < 10 * HEAVY ? once(code, trial) : outcome;
}

/**
 * @param {Page["code"]} code
 * @param {Trial} trial
 * @returns {Promise<Outcome>}
 */
async function once(code, { text, at: kept, step, room: [width, height, dark] }) {
  let [longest, since] = [0, performance.now()];
  const pause = () => {
    [longest, since] = [Math.max(longest, performance.now() - since), performance.now()];
  };
  /** @type {EditorCluster | undefined} */
  let cluster;
  /** @type {import("../embed/fences.js").Option[]} */
  let options = [];
  const named = (/** @type {string} */ wanted) => options.findLast(({ name }) => name === wanted);
  try {
    options = fenceOptions(text);
    for (const { name, value } of options) {
      const mistake = mistakeIn(name, value);
      if (mistake) throw new AttributeError(name, mistake);
    }
    const [builtIn, seed] = [named("scenario")?.value, named("seed")?.value];
    const open = () => /** @type {EditorCluster} */ (code.Cluster.open(builtIn ? `#s=${builtIn}` : text, seed));
    cluster = builtIn ? applying("scenario", open) : open();
    pause();
    // A lesson goes from stop to stop.
    const hasSteps = step !== undefined && !builtIn && named("controls")?.value !== "lesson";
    const at = (hasSteps && cluster.stepMoment(text, step)) || kept;
    since = performance.now();
    const attribute = (/** @type {string} */ name) => (name === "at" && at) || named(name)?.value;
    const view = viewFor(attribute);
    await begin(cluster, attribute, view, pause);
    pause();
    const outcome = { at, view: cluster.viewName(view) };
    if (longest <= HEAVY) return outcome;
    const { lead, rest } = cluster.words(view);
    return { ...outcome, still: { svg: cluster.picture(width, height, view, attribute("palette"), dark), lead, rest } };
  } catch (error) {
    if (error instanceof WebAssembly.RuntimeError) throw error;
    const option = error instanceof AttributeError && named(error.attribute);
    return { mistake: (option ? `${option.line}:${option.column}: ` : "") + messageOf(error) };
  } finally {
    cluster?.free();
  }
}
