// Tries a fence out as a player would open it, without a DOM. A worker does this, so that typing goes on meanwhile.

import { choosesMoments, mistakeIn } from "../embed/attributes.js";
import { AttributeError, applying, begin, viewFor } from "../embed/begin.js";
import { pastTheEnd } from "../embed/ending.js";
import { fenceOptions } from "../embed/fences.js";
import { messageOf } from "../embed/files.js";
import { sentence } from "./warnings.js";

/** @import { EditorCluster, Outcome, Page, Trial } from "./types.js" */

/** A large run that works for longer than this many ms without a pause gets a still, not a player. */
const HEAVY = 120;

/** The id of a workload's request, which has no `via` to change. */
const OF_WORKLOAD = /^load\d+-/;

/**
 * Explains a failure that authors seldom intend.
 * @param {EditorCluster} cluster
 */
function advice(cluster) {
  const refused = cluster.isLarge() ? undefined : cluster.ops().find(({ id, via, error }) => !OF_WORKLOAD.test(id) && error?.endsWith(`node ${via} is down`));
  return refused && `The ${refused.kind} went to ${refused.via}, which is down. To ask another node, give it via = "NODE".`;
}

/**
 * @param {Page["code"]} code
 * @param {Trial} trial
 * @returns {Promise<Outcome>}
 */
export async function attempt(code, { text, at: kept, step, room: [width, height, dark] }) {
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
    // A player ignores `duration`, so only a figure finds a mistake in it.
    if (named("duration")) new code.Figure(new TextEncoder().encode(text)).free();
    pause();
    const hasSteps = step !== undefined && !builtIn && !choosesMoments(named("controls")?.value);
    const at = (hasSteps && cluster.stepMoment(text, step)) || kept;
    since = performance.now();
    const attribute = (/** @type {string} */ name) => (name === "at" && at) || named(name)?.value;
    const view = viewFor(attribute);
    await begin(cluster, attribute, view, pause);
    pause();
    const [late] = pastTheEnd(code, text, (name) => named(name)?.value);
    const remarks = [cluster.challengeAdvice(), advice(cluster)];
    const outcome = { at, view: cluster.viewName(view), advice: remarks.filter(Boolean).join(" "), adviceOnAt: late && sentence(late) };
    // On a busy machine, even a small run can take that long once.
    if (longest <= HEAVY || !cluster.isLarge()) return outcome;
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
