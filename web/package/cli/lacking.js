// The warnings of `check` about what a figure leaves out or cuts.

import { choosesMoments, isTuned } from "../embed/attributes.js";
import { viewFor } from "../embed/begin.js";
import { givenPicture, usualPicture } from "../embed/style.js";

/** The widths of a column of text on a phone and on a desktop, in pixels. */
const WIDTHS = [358, 688];

/**
 * A warning for the widest player in which the picture of this moment lacks something.
 *
 * @param {import("../embed/types.js").Cluster} cluster
 * @param {import("../embed/begin.js").Attributes} attribute
 * @returns {string[]}
 */
export function lacking(cluster, attribute) {
  // A lesson or a challenge has no one picture.
  if (choosesMoments(attribute("controls"))) return [];
  const view = viewFor(attribute);
  const isCompared = Boolean(attribute("versus"));
  const player = { getAttribute: (/** @type {string} */ name) => attribute(name) ?? null };
  const warnings = WIDTHS.flatMap((outer) => {
    const [width, usual, widest] = usualPicture(outer, isTuned(player), isCompared);
    const given = givenPicture(player, cluster.look().title, width);
    if (!given && !attribute("figure")) cluster.chooseHeight(width, usual, widest, view);
    const lacks = cluster.lacks(width, given ?? usual, view);
    return lacks.length > 0 ? [`at a width of ${outer} pixels, this figure ${lacks.join(", and ")}; ${remedy(attribute)}`] : [];
  });
  return warnings.slice(-1);
}

/** @param {import("../embed/begin.js").Attributes} attribute */
function remedy(attribute) {
  if (attribute("figure")) return "`figure` fixes its height; remove it, and draw its still with `copy --stills`";
  if (attribute("height")) return "remove `height`, so that the story decides it";
  return "it can grow only without a workload, with up to 8 nodes, 3 clients, 6 requests, 12 keys and 12 steps, and keys and values of 40 characters";
}
