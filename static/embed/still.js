// Shows a still: the first moment of a fence, as `ringside-player copy --stills` has recorded it.
//
// That command records what display.js asks a `Cluster`, on a few boards of different widths. This module gives the same display those
// answers. A still is named by the release and by the hash of its fence (key.js), so it is never out of date.

import { Display } from "./display.js";

/** @import { Gesture, Host, Moment, Still } from "./types.js" */

/**
 * Answers from a still what a display would ask the simulator.
 * @param {Still} still
 * @returns {Moment}
 */
function momentOf(still) {
  let [board] = still.boards;
  return {
    state: () => still.state,
    link: () => still.link,
    look: () => still.look,
    names: () => still.names,
    words: () => still.words,
    controls: () => still.controls,
    longestCaption: () => still.longestCaption,
    styled: (markdown) => still.styled.find(([text]) => text === markdown)?.[1] ?? [[markdown, []]],
    picture: () => board.picture,
    buttons: () => board.buttons,
    // Whatever lies over the picture takes no room, and comes with the simulator.
    nodes: () => board.nodes.filter(({ disc }) => !disc),
    tuned: () => board.tuned,
    // A board has been laid out already, so only its choice is left.
    giveHeight: () => {},
    chooseHeight: () => undefined,
    isSmall: () => true,
    keepSize: (width) => {
      board = still.boards.find(({ usual }) => usual[0] === width) ?? board;
    },
  };
}

/**
 * @param {Still} still
 * @param {Host} host
 * @param {(gesture: Gesture) => void} perform
 */
export function showStill(still, host, perform) {
  const display = new Display(momentOf(still), { ...host, boards: () => still.boards }, perform);
  host.place(still.state.position, still.state.events, still.state.at_ms, still.notches);
  display.link(false);
  display.show();
  return display;
}
