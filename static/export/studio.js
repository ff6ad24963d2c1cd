// The worker of one export. Each message is `[name, ...given]`, one of `calls`; the reply is `{ answer }` or `{ error }`.

import { messageOf } from "../embed/files.js";
import loadEncoder, { Encoder } from "./encoder.js";

/**
 * @typedef {{ take(): [svg: string, duration: number, share: number] | undefined }} Frames See web/src/package.rs.
 * @typedef {{ set(name: string, value: string): void, title(): string, lang(): string, words(): string, svg(): string, frames(): Frames }} Figure
 * @typedef {typeof calls} Calls
 */

/** @type {Figure} */
let figure;
/** @type {Frames | undefined} */
let frames;
/** @type {Encoder} */
let encoder;

const calls = {
  /**
   * Returns the scenario's title and language.
   * @param {{ glue: string, module: WebAssembly.Module }} page
   * @param {string} fence
   * @param {Record<string, string | undefined>} options Those of `render`.
   */
  async open({ glue, module }, fence, options) {
    const code = await import(glue);
    await code.default({ module_or_path: module });
    figure = new code.Figure(new TextEncoder().encode(fence));
    for (const [name, value] of Object.entries(options)) if (value) figure.set(name, value);
    return { title: figure.title(), lang: figure.lang() };
  },

  svg: () => figure.svg(),

  words: () => figure.words(),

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
