// Fetches files, with errors that say which one failed and why.

/**
 * @param {URL} url
 * @param {RequestInit} [options]
 */
export async function fetched(url, options) {
  const answer = await fetch(url, options).catch((cause) => {
    options?.signal?.throwIfAborted();
    const why = url.origin === location.origin
      ? "no answer"
      : "no answer, or not allowed. A file on another origin needs CORS headers, and embed.html cannot load one";
    throw new Error(`${url.href} could not be fetched: ${why}.`, { cause });
  });
  if (!answer.ok) throw new Error(`${url.href} could not be fetched: status ${answer.status}`, { cause: answer.status });
  return answer;
}

/**
 * The text of a file, also one that was saved as UTF-16.
 * @param {Uint8Array} bytes
 */
export const textOf = (bytes) => new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);

/**
 * The text of a scenario file.
 * @param {URL} url
 */
export async function scenarioAt(url) {
  const text = textOf(new Uint8Array(await (await fetched(url)).arrayBuffer()));
  // Many hosts answer a wrong path with their start page.
  if (/^\s*</.test(text)) throw new Error(`${url.href} is a web page, not a scenario file. Check the path.`);
  return text;
}

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/**
 * Whether a file has failed to arrive, which may pass. Many hosts answer a request for a missing wasm with their start page.
 * @param {unknown} error
 */
export const isLoadFailure = (error) =>
  error instanceof TypeError || error instanceof WebAssembly.CompileError || /could not be fetched/.test(messageOf(error));
