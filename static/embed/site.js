// What a hosted site gives its players: stills, and the simulator of its current release.

import { fetched, isLoadFailure } from "./files.js";
import { stillKey, stillPath } from "./key.js";

/** @import { Options, Still } from "./types.js" */

/** How long a still that has arrived waits for earlier ones, in milliseconds. */
const PATIENCE = 1000;
/** The wait is counted in ticks of this length. A busy page misses ticks, and so does not take its own work for a stalled download. */
const TICK = 50;

/**
 * @param {string} site
 * @returns {Options["start"]}
 */
export function starter(site) {
  /** @type {Promise<{ player: string }> | undefined} */
  let asked;
  const forget = (/** @type {unknown} */ error) => {
    asked = undefined;
    throw error;
  };
  return async (host) => {
    // The first click may come long after the page was loaded, so the release is asked for only then.
    asked ??= fetched(new URL("release.json", site), { cache: "no-cache" }).then((answer) => answer.json()).catch(forget);
    const release = await asked;
    const { start } = await import(new URL(release.player, site).href).catch(forget);
    return start(host, site, release).catch((/** @type {unknown} */ error) => (isLoadFailure(error) ? forget(error) : Promise.reject(error)));
  };
}

/**
 * @param {string} site
 * @param {{ release: string, keys: string[] }} stills Those that the site has.
 * @returns {Options["still"]}
 */
export function stillFinder(site, { release, keys }) {
  const inTurn = queue();
  return async (element, { text = "" }) => {
    const key = keys.length > 0 ? stillKey(text, element) : "";
    if (!keys.includes(key)) return undefined;
    /** @type {Promise<Still>} */
    const file = fetched(new URL(stillPath(release, key), site)).then((answer) => answer.json());
    // All load at once, but show in their order, so that none pushes a visible one down.
    const loaded = Promise.all([file, import("./still.js")]);
    await inTurn(loaded);
    const [still, { showStill }] = await loaded;
    return { boards: still.boards, show: (host, perform) => showStill(still, host, perform) };
  };
}

/**
 * Makes a function that waits until a download has ended, and then for the earlier ones. A stalled one loses its turn.
 * @returns {(download: Promise<unknown>) => Promise<void>}
 */
function queue() {
  /** @type {{ proceed?: () => void }[]} A turn has `proceed` once its download has ended. */
  const turns = [];
  const advance = (/** @type {number} */ atLeast) => {
    for (const turn of turns.splice(0, atLeast)) turn.proceed?.();
    while (turns[0]?.proceed) turns.shift()?.proceed?.();
  };
  return async (download) => {
    /** @type {(typeof turns)[number]} */
    const turn = {};
    turns.push(turn);
    await Promise.allSettled([download]);
    if (!turns.includes(turn)) return;
    await new Promise((resolve) => {
      turn.proceed = () => resolve(undefined);
      // This turn is not awaited yet. If it proceeded now, the later ones would resume before it.
      queueMicrotask(() => advance(0));
      const wait = (/** @type {number} */ left) => {
        if (left <= 0) advance(turns.indexOf(turn) + 1);
        else if (turns.includes(turn)) setTimeout(() => wait(left - TICK), TICK);
      };
      wait(PATIENCE);
    });
  };
}
