// The boards of a still: the sizes at which its picture is laid out. A player scales the one that suits its room.

/** @import { Board, Size } from "./types.js" */

/** The greatest factor by which a tall picture is enlarged in a wide player. */
const MOST_SCALE = 1.2;
/** The least factor at which a picture is still easy to read. */
const LEAST_SCALE = 0.75;

/**
 * The board for a player that takes the height it needs: the widest that need not shrink.
 * @param {Board[]} boards From narrow to wide.
 * @param {number} width Of the stage.
 */
export const boardForWidth = (boards, width) => boards.findLast(({ usual, mayGrow }) => mayGrow && usual[0] <= width) ?? boards[0];

/**
 * The board for a given room: the widest that need not shrink, or else the one that shrinks least. One that could not grow may
 * leave something out, so it is the last resort.
 * @param {Board[]} boards From narrow to wide.
 * @param {Size} room
 */
export function boardForRoom(boards, [width, height]) {
  // The boards for a `height` are about as high as the room. A line more of text is no reason to take that of a phone.
  if (boards.every(({ mayGrow }) => !mayGrow)) return boards.findLast(({ size }) => size[0] <= width) ?? boards[0];
  const scale = (/** @type {Board} */ { size }) => Math.min(width / size[0], height / size[1], 1);
  const whole = boards.filter((board) => board.mayGrow && scale(board) >= LEAST_SCALE);
  return (whole.length > 0 ? whole : boards).reduce((best, board) => (scale(board) >= scale(best) ? board : best));
}

/**
 * The height of a grown board in a picture of this width. Nothing for a board that fits the usual height.
 * @param {Board} board
 * @param {number} width
 */
export const grownHeight = ({ size, hasGrown }, width) => (hasGrown ? Math.ceil(size[1] * Math.min(width / size[0], MOST_SCALE)) : undefined);

/**
 * Lays a moment out on a board, whatever its room will be. Returns the picture's height if that has grown.
 * @param {import("./types.js").Moment} moment
 * @param {Pick<Board, "usual" | "mayGrow">} board
 * @param {string | undefined} view
 */
export function layOut(moment, { usual: [width, height, widest], mayGrow }, view) {
  moment.giveHeight();
  const grown = mayGrow ? moment.chooseHeight(width, height, widest, view) : undefined;
  moment.keepSize(width, height, view);
  return grown;
}
