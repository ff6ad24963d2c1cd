// Tries fences out beside the page. The first message is `{ glue, module }`, and each later one a `Trial`.

import { attempt } from "./trial.js";

/** @import { Page } from "./types.js" */

/** @type {Promise<Page["code"]> | undefined} */
let ready;

/** @param {Omit<Page, "code">} page */
async function load({ glue, module }) {
  const code = await import(glue);
  await code.default({ module_or_path: module });
  return code;
}

addEventListener("message", ({ data }) => {
  if (!ready) {
    ready = load(data);
    return;
  }
  // As an uncaught error, a failure reaches the page.
  ready.then((code) => attempt(code, data)).then((outcome) => postMessage(outcome), reportError);
});
