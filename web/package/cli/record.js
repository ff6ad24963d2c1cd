// Records the first moment of a run as a still, which embed/still.js shows.

import { controlsOf, flag, isTuned, option } from "../embed/attributes.js";
import { viewFor } from "../embed/begin.js";
import { layOut } from "../embed/boards.js";
import { NARROW, givenPicture, usualPicture } from "../embed/style.js";

/** @import { Attributed, Board, Cluster, Size, Still } from "../embed/types.js" */

/** The least width of a player for each board, in pixels. The third is the first with the wide layout. */
const WIDTHS = [340, 400, NARROW + 32, 680];
/** The width of one more board, of the usual height, for a figure that may be too tall for a slide. */
const SLIDE = 900;

/**
 * @param {Cluster} cluster
 * @param {Attributed} player
 * @returns {Still}
 */
export function record(cluster, player) {
  const view = viewFor((name) => option(player, name));
  for (const name of ["bare", "heading"]) cluster.present(name, flag(player, name));
  const look = cluster.look();
  const boards = WIDTHS.map((width) => drawBoard(cluster, player, view, width, !option(player, "height")));
  if (boards.at(-1)?.hasGrown) boards.push(drawBoard(cluster, player, view, SLIDE, false));
  return {
    boards,
    state: cluster.state(),
    notches: [...cluster.notches()],
    link: cluster.link(),
    look,
    names: cluster.names(),
    words: cluster.words(view),
    controls: cluster.controls(),
    longestCaption: cluster.longestCaption(view),
    styled: [look.title, option(player, "caption") ?? ""].map((markdown) => [markdown, cluster.styled(markdown)]),
  };
}

/**
 * @param {Cluster} cluster
 * @param {Attributed} player
 * @param {string | undefined} view
 * @param {number} outer The player's width.
 * @param {boolean} mayGrow
 * @returns {Still["boards"][number]}
 */
function drawBoard(cluster, player, view, outer, mayGrow) {
  const [width, height, widest] = usualPicture(outer, isTuned(player), Boolean(option(player, "versus")));
  /** @type {Pick<Board, "usual" | "mayGrow">} */
  const board = { usual: [width, givenPicture(player, cluster.look().title, width) ?? height, widest], mayGrow };
  const grown = layOut(cluster, board, view);
  /** @type {Size} */
  const size = grown ? [widest, grown] : [width, board.usual[1]];
  const tuned = isTuned(player) ? cluster.tuned(...size, view) : null;
  const nodes = controlsOf(player) === "full" || tuned?.down ? cluster.nodes(...size, view) : [];
  return {
    ...board,
    hasGrown: grown !== undefined,
    size,
    // The colours that differ in the dark are CSS variables.
    picture: cluster.picture(...size, view, option(player, "palette"), false),
    buttons: controlsOf(player) === "none" ? "" : cluster.buttons(...size, view, nodes.length > 0),
    nodes,
    tuned,
  };
}
