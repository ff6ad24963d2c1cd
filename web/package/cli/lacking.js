// The warnings of `check` about what a figure leaves out or cuts.

import { choosesMoments } from "../embed/attributes.js";
import { viewFor } from "../embed/begin.js";
import { usualPicture } from "../embed/style.js";

/** The widths of a column of text on a phone and on a desktop, in pixels. */
const WIDTHS = [358, 688];
/** About how much of a player's height is not its picture, in pixels. */
const AROUND_THE_PICTURE = 130;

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
  const given = parseInt(attribute("height") ?? "", 10);
  const isCompared = Boolean(attribute("versus"));
  const warnings = WIDTHS.flatMap((outer) => {
    const [width, usual, widest] = usualPicture(outer, Boolean(attribute("tune") ?? attribute("cases")), isCompared);
    if (!given && !attribute("figure")) cluster.chooseHeight(width, usual, widest, view);
    const lacks = cluster.lacks(width, given ? Math.max(given - AROUND_THE_PICTURE, 1) : usual, view);
    return lacks.length > 0 ? [`at a width of ${outer} pixels, this figure ${lacks.join(", and ")}; ${remedy(Boolean(given))}`] : [];
  });
  return warnings.slice(-1);
}

/** @param {boolean} hasHeight */
function remedy(hasHeight) {
  if (hasHeight) return "remove `height`, so that the story decides it";
  return "it can grow only with up to 8 nodes, 3 clients, 6 requests and 12 steps, and keys and values of 40 characters";
}
