// The worker of one export or preview. Each message is `[name, ...given]`, one of `calls`; the reply is `{ answer }` or `{ error }`.

import { messageOf } from "../embed/files.js";
import loadEncoder, { Encoder } from "./encoder.js";

/**
 * @typedef {{ take(): [svg: string, duration: number, share: number] | undefined }} Frames See web/src/package.rs.
 * @typedef {{ set(name: string, value: string): void, title(): string, lang(): string, words(): string, svg(): string,
 *   warnings(): string[], frames(): Frames }} Figure
 * @typedef {{ incomplete(): string | undefined, failedExpectation(cases?: string): string | undefined, warnings(): string[] }} ScenarioFile
 * @typedef {typeof calls} Calls
 */

/** @type {{ Figure: new (bytes: Uint8Array) => Figure, ScenarioFile: new (bytes: Uint8Array) => ScenarioFile }} */
let code;
/** @type {Figure} */
let figure;
/** @type {Frames | undefined} */
let frames;
/** @type {Encoder} */
let encoder;

const calls = {
  /** @param {{ glue: string, module: WebAssembly.Module }} page */
  async load({ glue, module }) {
    const loaded = await import(glue);
    await loaded.default({ module_or_path: module });
    code = loaded;
  },

  /**
   * Returns the scenario's title and language.
   * @param {string} fence
   * @param {Record<string, string | undefined>} options Those of `render`.
   */
  open(fence, options) {
    figure = new code.Figure(new TextEncoder().encode(fence));
    for (const [name, value] of Object.entries(options)) if (value) figure.set(name, value);
    return { title: figure.title(), lang: figure.lang() };
  },

  svg: () => figure.svg(),

  words: () => figure.words(),

  warnings: () => figure.warnings(),

  /**
   * Runs a scenario to its end, and returns what did not go as written.
   * @param {string} fence
   * @param {string | undefined} cases Its option of that name.
   */
  run(fence, cases) {
    const file = new code.ScenarioFile(new TextEncoder().encode(fence));
    const incomplete = file.incomplete();
    // An expectation may be about the part that did not run.
    if (incomplete) return [incomplete];
    const failed = file.failedExpectation(cases);
    return [...(failed ? [`an expectation does not hold: ${failed}`] : []), ...file.warnings()];
  },

  /** The last frame of the GIF, and the duration of all in milliseconds. */
  ending() {
    const [all, last] = [figure.frames(), { svg: "", duration: 0 }];
    for (let frame = all.take(); frame; frame = all.take()) [last.svg, last.duration] = [frame[0], last.duration + frame[1]];
    return last;
  },

  take() {
    frames ??= figure.frames();
    return frames.take();
  },

  /**
   * @param {ImageData} image
   * @param {number} duration In milliseconds.
   */
  async add({ data, width, height }, duration) {
    if (!encoder) {
      await loadEncoder({ module_or_path: new URL(`encoder_bg.wasm${location.search}`, import.meta.url) }).catch((cause) => {
        throw new Error("the GIF encoder could not be loaded; check the connection, or reload the page", { cause });
      });
      encoder = new Encoder(width, height);
    }
    encoder.add(new Uint8Array(data.buffer), duration);
  },

  finish: () => encoder.finish(),
};

self.onmessage = async (/** @type {MessageEvent<[keyof Calls, ...unknown[]]>} */ { data: [name, ...given] }) => {
  try {
    postMessage({ answer: await Reflect.apply(calls[name], undefined, given) });
  } catch (error) {
    postMessage({ error: error instanceof WebAssembly.RuntimeError ? "the simulator has crashed" : messageOf(error) });
  }
};
