// Finds the markers and violations of a run, a slice at a time, and reports each one that playback passes.

/** @import { Cluster, Host, Mark } from "./types.js" */

/** Lets the browser do something else. */
export const breath = () => new Promise((resolve) => setTimeout(resolve));

/** How many events are simulated for a still that nobody has touched. */
const UNASKED = 20_000;

/** Reports the marks of one kind. A stretch that is passed before they are known waits for them. */
class Reporter {
  #tell;
  /** @type {Mark[] | undefined} */
  #marks;
  /** @type {[from: number, to: number][]} */
  #waiting = [];

  /** @param {(mark: Mark) => void} tell */
  constructor(tell) {
    this.#tell = tell;
  }

  /**
   * @param {number} from
   * @param {number} to A later position.
   */
  pass(from, to) {
    if (!this.#marks) this.#waiting.push([from, to]);
    for (const mark of this.#marks ?? []) if (from < mark.position && mark.position <= to) this.#tell(mark);
  }

  /** @param {Mark[]} marks */
  learn(marks) {
    this.#marks = marks;
    for (const [from, to] of this.#waiting.splice(0)) this.pass(from, to);
  }

  /**
   * Drops the marks. What was passed up to `position` is part of the next run too, and is still to be reported.
   * @param {number} position
   */
  forget(position) {
    this.#marks = undefined;
    for (const stretch of this.#waiting) stretch[1] = Math.min(stretch[1], position);
  }
}

export class Marks {
  #cluster;
  #host;
  #markers = new Reporter((mark) => this.#host.tell("marker", mark));
  #violations = new Reporter((mark) => this.#host.tell("violation", mark));
  #search = new AbortController();
  /** The last position that the search covers. Nothing is searched before playback first moves forward. */
  #searched = 0;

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
    this.#begin(this.#cluster.state().position, this.#searched > 0);
  }

  stop() {
    this.#search.abort();
  }

  /**
   * @param {number} from
   * @param {number} to A later position.
   */
  pass(from, to) {
    // A script can move past the end of the story, which makes the run longer.
    if (to > this.#searched) this.#begin(Infinity, true);
    for (const reporter of [this.#markers, this.#violations]) reporter.pass(from, to);
  }

  /**
   * @param {number} kept The position up to which the run is the same as before.
   * @param {boolean} isWanted Whether to look for marks, or only to simulate ahead for the timeline.
   */
  #begin(kept, isWanted) {
    this.stop();
    this.#search = new AbortController();
    this.#searched = isWanted ? Infinity : 0;
    for (const reporter of [this.#markers, this.#violations]) reporter.forget(kept);
    this.#find(isWanted, this.#search.signal).catch((error) => this.#host.fail(error));
  }

  /**
   * @param {boolean} isWanted
   * @param {AbortSignal} signal
   */
  async #find(isWanted, signal) {
    const cluster = this.#cluster;
    const pause = () => breath().then(() => signal.throwIfAborted());
    while (!cluster.lookAhead() && (isWanted || cluster.state().events < UNASKED)) await pause();
    const { position, events, at_ms } = cluster.state();
    this.#host.place(position, events, at_ms, cluster.notches());
    if (!isWanted) return;
    this.#searched = events;
    this.#markers.learn(cluster.markers());
    do await pause();
    while (!cluster.checkAhead());
    this.#violations.learn(cluster.violations());
  }
}
