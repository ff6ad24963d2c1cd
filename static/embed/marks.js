// Finds the markers and violations of a run, a slice at a time, and reports each one that playback passes.

/** @import { Cluster, Host, Mark } from "./types.js" */

/** Lets the browser do something else. */
export const breath = () => new Promise((resolve) => setTimeout(resolve));

/** How many events are simulated for a still that nobody has touched. */
const UNASKED = 20_000;

export class Marks {
  #cluster;
  #host;
  /** @type {["marker" | "violation", Mark][]} */
  #known = [];
  /** @type {[number, number][] | undefined} The stretches that playback has passed while the search is in progress. */
  #passed;
  #search = new AbortController();
  #wanted = false;

  /**
   * @param {Cluster} cluster
   * @param {Host} host
   */
  constructor(cluster, host) {
    this.#cluster = cluster;
    this.#host = host;
    this.restart();
  }

  /** Searches again, since the run has changed. */
  restart() {
    this.stop();
    this.#search = new AbortController();
    this.#known = [];
    // What was passed up to here is part of the new run too, and is still to be reported.
    const { position } = this.#cluster.state();
    this.#passed = (this.#passed ?? []).map(([from, to]) => [from, Math.min(to, position)]);
    this.#find(this.#search.signal).catch((error) => this.#host.fail(error));
  }

  stop() {
    this.#search.abort();
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  pass(from, to) {
    if (!this.#wanted) {
      this.#wanted = true;
      this.restart();
    }
    const last = this.#passed?.at(-1);
    if (last?.[1] === from && from < to) last[1] = to;
    else this.#passed?.push([from, to]);
    this.#tell(this.#known, from, to);
  }

  /** @param {AbortSignal} signal */
  async #find(signal) {
    const cluster = this.#cluster;
    const pause = () => breath().then(() => signal.throwIfAborted());
    // A stretch that was passed before this search began has had its markers.
    const earlier = Math.max(0, ...(this.#passed ?? []).map(([, to]) => to));
    while (!cluster.lookAhead() && (this.#wanted || cluster.state().events < UNASKED)) await pause();
    const { position, events, at_ms } = cluster.state();
    this.#host.place(position, events, at_ms, cluster.notches());
    if (!this.#wanted) return;
    this.#add("marker", cluster.markers(), earlier);
    do await pause();
    while (!cluster.checkAhead());
    this.#add("violation", cluster.violations(), 0);
  }

  /**
   * Adds marks, and reports those after `since` that were passed before they were known.
   * @param {"marker" | "violation"} kind
   * @param {Mark[]} marks
   * @param {number} since
   */
  #add(kind, marks, since) {
    /** @type {[typeof kind, Mark][]} */
    const found = marks.map((mark) => [kind, mark]);
    const passed = this.#passed ?? [];
    this.#known.push(...found);
    if (kind === "violation") this.#passed = undefined;
    for (const [from, to] of passed) this.#tell(found, Math.max(from, since), to);
  }

  /**
   * @param {[string, Mark][]} marks
   * @param {number} from
   * @param {number} to
   */
  #tell(marks, from, to) {
    for (const [kind, mark] of marks) if (from < mark.position && mark.position <= to) this.#host.tell(kind, mark);
  }
}
