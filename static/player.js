// Loads the wasm of a hosted page for a <ringside-player>. `host` comes from ringside.js, which may be of an earlier release.
import { open } from "./embed/live.js";

let loaded;
// The players that wait for the wasm.
const waiting = new Set();

// Tells them how much has arrived. The answer's own length is that of the compressed file, so the release has the size.
const count = (body, bytes) => {
  let arrived = 0;
  const write = (chunk) => {
    arrived += chunk.length;
    for (const host of waiting) host.progress?.(arrived / bytes);
  };
  return body.pipeTo(new WritableStream({ write }));
};

// The wasm, once for all players of a document.
const load = async (base, { glue, wasm, bytes }) => {
  const [code, answer] = await Promise.all([import(new URL(glue, base)), fetch(new URL(wasm, base))]);
  if (!answer.ok) throw new Error(`${wasm} could not be fetched: status ${answer.status}`);
  // A browser compiles what still arrives, but only if the server knows the type of wasm.
  const known = answer.headers.get("content-type")?.startsWith("application/wasm");
  const [, module] = await Promise.all([
    bytes && count(answer.clone().body, bytes),
    known ? WebAssembly.compileStreaming(answer) : answer.arrayBuffer().then(WebAssembly.compile),
  ]);
  await code.default({ module_or_path: module });
  return code;
};

export const start = async (host, base, release) => {
  loaded ??= load(base, release).catch((error) => {
    loaded = undefined;
    throw error;
  });
  waiting.add(host);
  return open({ ...host, site: base }, await loaded.finally(() => waiting.delete(host)));
};
