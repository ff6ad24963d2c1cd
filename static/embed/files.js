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

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/**
 * Whether a file has failed to arrive, which may pass. Many hosts answer a request for a missing wasm with their start page.
 * @param {unknown} error
 */
export const isLoadFailure = (error) =>
  error instanceof TypeError || error instanceof WebAssembly.CompileError || /could not be fetched/.test(messageOf(error));
