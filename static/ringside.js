// Defines <ringside-player> for a hosted page. Other sites name this file and browsers cache it, so it asks `release.json`
// for the live run. `start(host, base, release)` of player.js is the interface between releases: see `Host` and `Live` in
// embed/types.d.ts.
import { define } from "./embed/element.js";
import { starter, stillFinder } from "./embed/site.js";

// `ringside-player copy` rewrites the next line, so that a player asks only for a still that exists.
const STILLS = {"release":"","keys":[]};

const site = new URL("./", import.meta.url).href;

define({ site, start: starter(site), still: stillFinder(site, STILLS) });
