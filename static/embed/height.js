// The height of a player: as its host gives it, or as its story needs. It is chosen once for each width.

import { boardForRoom, boardForWidth, grownHeight, layOut } from "./boards.js";
import { make } from "./markup.js";
import { GROWN, NARROW, usualPicture } from "./style.js";

/** @import { Board, Host, Moment } from "./types.js" */

/** More pixels than any picture needs, or any text beside a player has. */
const PROBE = 100_000;
/** A narrower player is hidden, or has no room for a picture. */
const LEAST_WIDTH = 100;
/** A frame that has this part of the height that it asks for shows the grown picture, scaled to fit. */
const GRANTED = 0.9;
/** The class of a player that would be taller if its host allowed that. */
const CAPPED = "capped";

export class Height {
  #element;
  #parts;
  #moment;
  #askForHeight;
  /** What the height was last chosen for. */
  #chosenFor = "";
  /** Whether the host decides the height. */
  #isGiven = true;
  /** @type {Board | undefined} */
  #board;
  /** @type {Board | undefined} The grown picture whose height a frame has asked of its parent. */
  #asked;

  /**
   * @param {Host} host
   * @param {Moment} moment
   */
  constructor({ element, parts, askForHeight }, moment) {
    this.#element = element;
    this.#parts = parts;
    this.#moment = moment;
    this.#askForHeight = askForHeight;
  }

  /**
   * Chooses the height, unless nothing that it depends on has changed.
   * @param {string | undefined} view
   * @param {boolean} mayGrow Whether nothing but the host's style sheet could give the height.
   * @param {Board[]} [boards] Those of the player's still. One of them is scaled, in place of a layout for the room.
   */
  choose(view, mayGrow, boards) {
    const { player, stage, drawing, words } = this.#parts;
    const chosenFor = JSON.stringify([stage.clientWidth, view, mayGrow, player.dataset.controls, player.matches(".bare"), !boards]);
    if (chosenFor !== this.#chosenFor) {
      this.#chosenFor = chosenFor;
      this.#measure(view, mayGrow, boards);
      this.#asked = undefined;
      this.#askForHeight?.(() => this.#growth(view));
      // A reader's choice may have a longer sentence, which must move nothing.
      if (player.matches(".tuned:not(.bare, .full)")) words.style.height = `${words.offsetHeight}px`;
    }
    if (boards && this.#isGiven) this.#adopt(boardForRoom(boards, [drawing.clientWidth, drawing.clientHeight]), view);
    else if (this.#asked && drawing.clientHeight >= GRANTED * this.#asked.size[1]) this.#adopt(this.#asked, view);
    else if (this.#asked) this.#release();
    this.#keepInView(drawing.offsetHeight);
  }

  /** Returns to the height that the style sheet gives. */
  clear() {
    const { player, stage, words } = this.#parts;
    player.classList.remove(GROWN, CAPPED, "tall");
    stage.style.removeProperty("--more");
    words.style.removeProperty("height");
    words.style.removeProperty("min-height");
  }

  /**
   * @param {string | undefined} view
   * @param {boolean} mayGrow
   * @param {Board[]} [boards]
   */
  #measure(view, mayGrow, boards) {
    const { player, stage, gap } = this.#parts;
    // The gap tests how far the element's height follows its content. It also keeps the document from scrolling meanwhile.
    const [gapStyle, height, before] = [gap.style.cssText, player.style.height, this.#element.offsetHeight];
    gap.style.cssText = `display: block; height: ${PROBE}px`;
    const most = this.#element.offsetHeight;
    this.#isGiven = !mayGrow || !(most > before || player.matches(`.${CAPPED}`));
    this.clear();
    this.#release();
    try {
      if (this.#isGiven) return;
      // A grid or a flex row would stretch the player over the gap.
      player.style.height = "auto";
      // Under a max-height, the player would shrink to make room for the gap.
      player.style.flex = "none";
      const more = this.#grow(view, boards);
      const excess = player.offsetHeight - most;
      if (excess <= 0) return;
      stage.style.setProperty("--more", `${more - excess}px`);
      player.classList.add(CAPPED);
      this.#isGiven = true;
      this.#release();
    } finally {
      gap.style.cssText = gapStyle;
      player.style.height = height;
      player.style.removeProperty("flex");
    }
  }

  /**
   * Returns the height that it adds.
   * @param {string | undefined} view
   * @param {Board[]} [boards]
   */
  #grow(view, boards) {
    const { player, stage, drawing } = this.#parts;
    const forCaption = this.#reserveCaption(view);
    stage.style.setProperty("--more", `${forCaption}px`);
    const { clientWidth: width, clientHeight: height } = drawing;
    if (!width || !height) return forCaption;
    player.classList.add(GROWN);
    const [widest, board] = [width < NARROW ? drawing.clientWidth : width, boards && boardForWidth(boards, stage.clientWidth)];
    if (board) this.#adopt(board, view);
    const needed = board ? grownHeight(board, widest) : this.#moment.chooseHeight(width, height, widest, view);
    player.classList.toggle(GROWN, needed !== undefined);
    const more = forCaption + (needed ?? height) - height;
    stage.style.setProperty("--more", `${more}px`);
    return more;
  }

  /**
   * The height that the picture would add to its usual one if it could grow.
   * @param {string | undefined} view
   */
  #growth(view) {
    const { player } = this.#parts;
    const isCompared = player.matches(".compared");
    // Two grown rings are higher than most windows, and the controls of a frame cannot stick to the window's edge.
    if (player.offsetWidth < LEAST_WIDTH || (isCompared && this.#moment.isSmall())) return 0;
    const [width, height] = usualPicture(player.offsetWidth, player.matches(".tuned"), isCompared);
    const needed = this.#moment.chooseHeight(width, height, width, view);
    this.#release();
    if (needed === undefined) return 0;
    this.#asked = { usual: [width, height, width], mayGrow: true, hasGrown: true, size: [width, needed] };
    return needed - height;
  }

  /**
   * @param {Board} board
   * @param {string | undefined} view
   */
  #adopt(board, view) {
    if (board !== this.#board) layOut(this.#moment, board, view);
    this.#board = board;
  }

  /** From now on, the picture is laid out for the room that it has. */
  #release() {
    this.#moment.giveHeight();
    this.#board = undefined;
  }

  /**
   * Keeps room for the story's longest caption, which would otherwise shrink the picture. Returns the height that this adds.
   * @param {string | undefined} view
   */
  #reserveCaption(view) {
    const { player, words } = this.#parts;
    if (player.matches(".tuned, .bare")) return 0;
    const said = [...words.childNodes];
    words.style.removeProperty("--longest");
    words.replaceChildren();
    const usual = words.offsetHeight;
    const [lead, rest] = this.#moment.longestCaption(view);
    words.replaceChildren(make("b", {}, lead), " ", rest);
    const longest = words.offsetHeight;
    words.replaceChildren(...said);
    words.style.minHeight = `max(${Math.max(longest, words.offsetHeight)}px, var(--longest, 0px))`;
    return words.offsetHeight - usual;
  }

  /**
   * In a player that is taller than the viewport, the parts below the picture stick to the viewport's lower edge, in their order.
   * @param {number} pictureHeight
   */
  #keepInView(pictureHeight) {
    const { player, words, tuning, request, play } = this.#parts;
    const isTall = player.matches(`.${GROWN}`) && player.offsetHeight > innerHeight && player.offsetHeight - pictureHeight < innerHeight / 2;
    player.classList.toggle("tall", isTall);
    let below = 0;
    for (const part of isTall ? [play.parentElement, request, words, tuning?.knobs] : []) {
      part?.style.setProperty("--below", `${below}px`);
      if (part?.offsetHeight) below += part.offsetHeight + 8;
    }
  }
}
