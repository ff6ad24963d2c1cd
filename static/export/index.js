// Exports a fence as a file, or previews that file. A worker simulates and encodes; only the browser's document can turn an SVG into pixels.

import { fenceOptions } from "../embed/fences.js";
import { fetched } from "../embed/files.js";
import { html } from "./html.js";

/** @import { Calls } from "./studio.js" */
/** @typedef {{ glue: string, module: WebAssembly.Module }} Page What static/boot.js has loaded. */
/** @typedef {<Name extends keyof Calls>(name: Name, ...given: Parameters<Calls[Name]>) => Promise<Awaited<ReturnType<Calls[Name]>>>} Ask */
/**
 * @typedef {object} Options
 * @property {Page} page
 * @property {boolean} [dark] The theme where the fence names none.
 * @property {string} [size] That of `render`.
 * @property {AbortSignal} [signal]
 */
/**
 * @typedef {object} Proof What a file will show.
 * @property {HTMLImageElement} image The figure, or the last frame of a GIF.
 * @property {number} density Pixels of the file for one of the image.
 * @property {string[]} warnings Those of `render` for the figure.
 * @property {number} [duration] How long a GIF plays, in ms.
 */

/** Pixels of a PNG for one of the figure without a size, as in `ringside render`. */
const DENSITY = 2;

/**
 * The file that `render` writes for this fence, in the browser's fonts.
 *
 * @param {string} format `svg`, `png`, `gif` or `html`; or `words` for the table of its labels.
 * @param {string} fence A scenario with its `#:player` lines.
 * @param {Options & { progress?: (share: number) => void }} given `progress` gets 0 to 1.
 * @returns {Promise<Blob>} Rejects with a message for the user, or with the reason of `signal`.
 */
export function exported(format, fence, { page, dark = false, size, signal, progress = () => {} }) {
  return inStudio(page, signal, async (ask) => {
    progress(0);
    const options = themed(format, fence, dark);
    const { title, lang } = await ask("open", fence, { ...options, size });
    /** @type {Record<string, () => Promise<Blob>>} */
    const formats = {
      svg: async () => new Blob([await ask("svg")], { type: "image/svg+xml" }),
      png: async () => png(await ask("svg"), densityOf(format, size)),
      words: async () => new Blob([await ask("words")]),
      gif: () => gif(ask, progress),
      html: async () => {
        // Drawing it finds the mistakes that a reader would meet.
        await ask("svg");
        return new Blob([await html(siteOf(page, signal), { fence, title, lang, options })], { type: "text/html" });
      },
    };
    if (!Object.hasOwn(formats, format)) throw new Error(`there is no format "${format}"`);
    const file = await formats[format]();
    signal?.throwIfAborted();
    progress(1);
    return file;
  });
}

/**
 * What `exported` draws for the same arguments.
 * @param {string} format
 * @param {string} fence
 * @param {Options} given
 * @returns {Promise<Proof>} Rejects as `exported` does.
 */
export function previewed(format, fence, { page, dark = false, size, signal }) {
  return inStudio(page, signal, async (ask) => {
    await ask("open", fence, { ...themed(format, fence, dark), size });
    const { svg, duration } = format === "gif" ? await ask("ending") : { svg: await ask("svg"), duration: undefined };
    // A story can have an animation although its view is empty at the moment of the still.
    const warnings = await ask("warnings").catch((error) => (format === "gif" ? [] : Promise.reject(error)));
    const image = await imageOf(svg);
    signal?.throwIfAborted();
    return { image, density: densityOf(format, size), warnings, duration };
  });
}

/**
 * The warnings of `ringside run`. This simulates the whole run, which may take much longer than its figure.
 * @param {string} fence
 * @param {Options} given
 * @returns {Promise<string[]>}
 */
export async function runWarnings(fence, { page, signal }) {
  const named = (/** @type {string} */ wanted) => fenceOptions(fence).find(({ name }) => name === wanted)?.value;
  // A built-in scenario is not the author's to correct.
  if (named("scenario")) return [];
  return inStudio(page, signal, (ask) => ask("run", fence, named("cases")));
}

/**
 * @param {string} format
 * @param {string | undefined} size
 */
const densityOf = (format, size) => (format === "png" && !size ? DENSITY : 1);

/**
 * The option `theme`, unless the fence decides it.
 * @param {string} format
 * @param {string} fence
 * @param {boolean} dark
 */
function themed(format, fence, dark) {
  const named = fenceOptions(fence).findLast(({ name }) => name === "theme")?.value;
  // Only an SVG and a player can follow their reader's theme.
  const isThemed = named === "auto" ? format === "svg" || format === "html" : Boolean(named);
  return isThemed ? {} : { theme: dark ? "dark" : "light" };
}

/**
 * Does some work with a worker of its own, which ends with it.
 * @template T
 * @param {Page} page
 * @param {AbortSignal | undefined} signal
 * @param {(ask: Ask) => Promise<T>} work
 */
async function inStudio({ glue, module }, signal, work) {
  signal?.throwIfAborted();
  const worker = new Worker(new URL("./studio.js", import.meta.url), { type: "module" });
  try {
    const ask = asking(worker, signal);
    await ask("load", { glue, module });
    return await work(ask);
  } finally {
    worker.terminate();
  }
}

/**
 * Calls the functions of studio.js, one at a time.
 * @param {Worker} worker
 * @param {AbortSignal} [signal]
 * @returns {Ask}
 */
function asking(worker, signal) {
  return (name, ...given) =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const abort = () => reject(signal?.reason);
      signal?.addEventListener("abort", abort, { once: true });
      worker.onmessage = ({ data: { answer, error } }) => {
        signal?.removeEventListener("abort", abort);
        if (error === undefined) resolve(answer);
        else reject(new Error(error));
      };
      worker.onerror = (event) => {
        event.preventDefault();
        reject(new Error("the exporter could not be loaded; check the connection, or reload the page"));
      };
      worker.postMessage([name, ...given]);
    });
}

/**
 * @param {Page} page
 * @param {AbortSignal} [signal]
 * @returns {import("./html.js").Site}
 */
function siteOf({ glue }, signal) {
  // With the release's version, a cache does not mix the modules of two.
  const { search } = new URL(import.meta.url);
  const read = async (/** @type {string} */ name) => {
    const url = new URL(name.startsWith("embed/") ? name + search : name, glue);
    try {
      return new Uint8Array(await (await fetched(url, { signal })).arrayBuffer());
    } catch (error) {
      if (error instanceof Error && error.cause === 404) return undefined;
      throw error;
    }
  };
  return { glue: glue.slice(glue.lastIndexOf("/") + 1), read };
}

/**
 * An SVG file as a loaded image, in which no script runs.
 * @param {string} svg
 * @returns {Promise<HTMLImageElement>}
 */
function imageOf(svg) {
  const image = new Image();
  // `decode` would wait while the tab is hidden. The page's policy allows no `blob:` image.
  return new Promise((resolve, reject) => {
    image.onload = () => resolve(image);
    image.onerror = () => reject(new Error("this browser cannot draw the picture"));
    image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  });
}

/**
 * Draws an SVG file on a canvas, which takes its size.
 * @param {HTMLCanvasElement} canvas
 * @param {string} svg
 * @param {number} density
 */
async function paint(canvas, svg, density) {
  const image = await imageOf(svg);
  Object.assign(canvas, { width: image.width * density, height: image.height * density });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error("this browser has no canvas to draw the picture on");
  if (!isReadable(context)) throw new Error("this browser does not let the page read its canvas; allow that for this site, or save an SVG");
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return context;
}

/**
 * Whether a blank canvas reads as blank. A browser that resists fingerprinting returns noise or white, and reports no error.
 * Others change only the lowest bits, which nobody sees.
 * @param {CanvasRenderingContext2D} context
 */
const isReadable = (context) => context.getImageData(0, 0, 4, 1).data.every((byte) => byte < 8);

/**
 * @param {string} svg
 * @param {number} density
 */
async function png(svg, density) {
  const { canvas } = await paint(document.createElement("canvas"), svg, density);
  /** @type {Blob | null} */
  const file = await new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
  if (!file) throw new Error("this browser cannot write the PNG");
  return file;
}

/**
 * @param {Ask} ask
 * @param {(share: number) => void} progress
 */
async function gif(ask, progress) {
  const canvas = document.createElement("canvas");
  for (let frame = await ask("take"); frame; frame = await ask("take")) {
    const [svg, duration, share] = frame;
    const context = await paint(canvas, svg, 1);
    await ask("add", context.getImageData(0, 0, canvas.width, canvas.height), duration);
    progress(share);
  }
  return new Blob([await ask("finish")], { type: "image/gif" });
}
