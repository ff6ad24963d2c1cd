// A player with its scenario and the simulator as one HTML file, which needs no network. This runs in browsers and in Node.js.

import { mistakeIn } from "../embed/attributes.js";
import { fenceOptions } from "../embed/fences.js";

/**
 * @typedef {object} Site The built page.
 * @property {string} glue The name of the wasm's glue code.
 * @property {(name: string) => Promise<Uint8Array<ArrayBuffer> | undefined>} read Gives nothing if there is no such file.
 */

const POLICY = "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval' data:; style-src 'unsafe-inline'; img-src data:";
/** An import of one module of the embed by another. */
const IMPORT = /^(import [^"]*")\.\/([\w-]+\.js)[^"]*/gm;
/** The file's own script. Its imports are the keys of the import map. */
const START = `
import { define } from "ringside/element.js";
import { open } from "ringside/live.js";
import * as code from "ringside/glue";
let loaded;
const load = async () => {
  const bytes = Uint8Array.from(atob(document.getElementById("wasm").textContent), (letter) => letter.charCodeAt(0));
  const wasm = new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
  await code.default({ module_or_path: await wasm.arrayBuffer() });
};
define({ start: (host) => (loaded ??= load()).then(() => open(host, code)) });
`;

/** @param {string} text */
const escaped = (text) => text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** @param {Uint8Array} bytes */
function base64(bytes) {
  let letters = "";
  // A call takes only so many arguments.
  for (let at = 0; at < bytes.length; at += 8192) letters += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return btoa(letters);
}

/**
 * @param {Site} site
 * @param {string} name
 */
async function required(site, name) {
  const bytes = await site.read(name);
  if (!bytes) throw new Error(`the player's file ${name} is missing`);
  return bytes;
}

/**
 * The glue and the modules of the embed as `data:` URLs. Those have no base for a relative import, so each gets a name.
 * @param {Site} site
 */
async function importMap(site) {
  const url = (/** @type {Uint8Array} */ bytes) => `data:text/javascript;base64,${base64(bytes)}`;
  /** @type {Record<string, string>} */
  const imports = { "ringside/glue": url(await required(site, site.glue)) };
  const names = new Set(["element.js", "live.js"]);
  for (const name of names) {
    const source = new TextDecoder().decode(await required(site, `embed/${name}`));
    for (const [, , imported] of source.matchAll(IMPORT)) names.add(imported);
    imports[`ringside/${name}`] = url(new TextEncoder().encode(source.replace(IMPORT, "$1ringside/$2")));
  }
  return JSON.stringify({ imports });
}

/**
 * @param {Site} site
 * @param {{ fence: string, title: string, lang?: string, options: Partial<Record<string, string>> }} figure `options` are those of
 *   `render`. They win over the `#:player` lines of the fence.
 */
export async function html(site, { fence, title, lang, options: { size, ...options } }) {
  const [width = "960", height] = size?.split(/[x×]/).map(Number) ?? [];
  const lines = Object.fromEntries(fenceOptions(fence).map(({ name, value }) => [name, value]));
  if (options.case !== undefined) throw new Error("--case picks the case of a still; an HTML file has all of them");
  // As in a still, `--versus` takes the place of the reader's cases.
  if (options.versus !== undefined) delete lines.cases;
  const given = { ...lines, ...options, ...(height && { height: `${height}` }) };
  // A ready-made figure is another file.
  const attributes = Object.entries(given).filter(([name]) => name !== "figure");
  const mistake = attributes.map(([name, value = ""]) => mistakeIn(name, value)).find(Boolean);
  if (mistake) throw new Error(mistake);

  const wasm = new Blob([await required(site, site.glue.replace(/\.js$/, "_bg.wasm"))]);
  const packed = await new Response(wasm.stream().pipeThrough(new CompressionStream("gzip"))).arrayBuffer();
  // Only a development build has none.
  const licences = new TextDecoder().decode(await site.read("licences.txt"));
  const theme = Object.fromEntries(attributes).theme;
  return `<!doctype html>
<html lang="${escaped(lang || "en")}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="${theme === "light" || theme === "dark" ? theme : "light dark"}">
<title>${escaped(title || "Ringside")}</title>
<link rel="icon" href="data:,">
<style>body { max-width: ${width}px; margin: 0 auto; padding: 16px; }</style>
<ringside-player${attributes.map(([name, value = ""]) => ` ${name}="${escaped(value)}"`).join("")}><pre><code class="language-ringside">
${escaped(fence)}</code></pre></ringside-player>
<script type="importmap">${await importMap(site)}</script>
<script type="application/gzip" id="wasm">${base64(new Uint8Array(packed))}</script>
<script type="module">${START}</script>
<template id="licences">${escaped(licences)}</template>
</html>
`;
}
