// What a hosted site gives its players: stills, and the simulator of its current release.

import { fetched, isLoadFailure } from "./files.js";
import { stillKey, stillPath } from "./key.js";

/** @import { Options, Still } from "./types.js" */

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
  /** @type {Promise<unknown>} */
  let earlier = Promise.resolve();
  return async (element, { text = "" }) => {
    const key = keys.length > 0 ? stillKey(text, element) : "";
    if (!keys.includes(key)) return undefined;
    /** @type {Promise<Still>} */
    const file = fetched(new URL(stillPath(release, key), site)).then((answer) => answer.json());
    // All load at once, but show in their order, so that none pushes a visible one down.
    const loaded = Promise.all([file, import("./still.js"), earlier]);
    earlier = Promise.allSettled([loaded]).then(() => undefined);
    const [still, { showStill }] = await loaded;
    return { boards: still.boards, show: (host, perform) => showStill(still, host, perform) };
  };
}
