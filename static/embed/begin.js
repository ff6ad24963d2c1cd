// Takes a run to the first moment that a player shows. It needs no DOM, so `ringside-player check` meets the same errors.

import { messageOf } from "./files.js";

/** @import { Cluster } from "./types.js" */
/** @typedef {(name: string) => string | undefined} Attributes The value of an attribute, unless it is missing or wrong. */

/** An error that one attribute has caused. */
export class AttributeError extends Error {
  /**
   * @param {string} attribute
   * @param {unknown} cause
   */
  constructor(attribute, cause) {
    // A time is parsed in many places, so that message alone does not name its attribute.
    super(`${attribute === "at" ? "at: " : ""}${messageOf(cause)}`, { cause });
    this.attribute = attribute;
  }
}

/**
 * The view that the attributes or the link ask for. Guarantees is on the page only, so such a link shows its run.
 * @param {Attributes} attribute
 * @param {string} [link]
 */
export function viewFor(attribute, link = "") {
  const [, linked] = /#.*&view=(?!guarantees)(\w+)/i.exec(link) ?? [];
  const compares = attribute("versus") ?? link.includes("&versus=");
  return attribute("view") ?? (attribute("controls") === "sliders" && !compares ? "quorum" : linked);
}

/**
 * Goes to the first moment: that of `at` or `step`, else that of the link, else that of the still. Returns its picture.
 * @param {Cluster} cluster
 * @param {Attributes} attribute
 * @param {string | undefined} view
 * @param {() => unknown} pause Awaited between slices of the simulation.
 * @throws {AttributeError}
 */
export async function begin(cluster, attribute, view, pause) {
  const [at, step, controls, versus, tune, cases] = ["at", "step", "controls", "versus", "tune", "cases"].map(attribute);
  for (const name of ["from", "hide", "node"]) {
    const value = attribute(name);
    if (value) applying(name, () => cluster.present(name, value));
  }
  if (controls === "lesson") applying("controls", () => cluster.teach());
  if (controls === "challenge") applying("controls", () => cluster.beginChallenge());
  if (versus) applying("versus", () => cluster.beginComparison(versus));
  while (!applying("versus", () => cluster.compareOn())) await pause();
  if (tune) applying("tune", () => cluster.tune(tune));
  // Only the file has markers, so the clock goes there before the first case replaces its run.
  if (step && !at) {
    while (cluster.markers().length < Number(step) && !cluster.lookAhead()) await pause();
    applying("step", () => cluster.goToMarker(Number(step)));
  }
  if (cases) applying("cases", () => cluster.cases(cases));
  applying("view", () => cluster.watch(view));
  if (at) applying("at", () => cluster.beginAt(at));
  else if (!step) {
    while (!cluster.simulateForFigure()) await pause();
    cluster.goToFigure(view);
  }
  while (!cluster.headOn()) await pause();
  return applying("view", () => cluster.picture(320, 240, view, undefined, false));
}

/**
 * Blames an attribute for what `apply` throws.
 * @template T
 * @param {string} attribute
 * @param {() => T} apply
 */
export function applying(attribute, apply) {
  try {
    return apply();
  } catch (cause) {
    throw new AttributeError(attribute, cause);
  }
}
