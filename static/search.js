// Runs the search for counterexamples in a pool of workers; web/src/search/ decides on the tasks. A task does not yield, so
// cancelling terminates the workers. This module is both sides.

/** @typedef {{ glue: string, module: WebAssembly.Module, scenario: Uint8Array, writers: number }} Question */
/** @typedef {Question & { task: number | undefined }} Job The first job has no task: its reply is the table to fill. */
/** @typedef {(reply: string) => void} Listener */
/**
 * Takes a reply or `{ error }` as JSON, and returns at most `free` tasks to start. An open page of an earlier release
 * returns none: its first job does the whole search.
 * @typedef {(reply: string, free: number) => Iterable<number> | undefined} Report
 */

/** More workers would mostly search cells that turn out not to be needed. */
const MOST_WORKERS = 8;

/**
 * @param {Question} question
 * @param {Report} report
 * @param {AbortSignal} signal
 */
export function search(question, report, signal) {
  /** @type {Worker[]} */
  const idle = [];
  let size = Math.min(navigator.hardwareConcurrency || 1, MOST_WORKERS);
  let busy = 0;
  /** @type {Listener} */
  const interim = (reply) => void (signal.aborted || report(reply, 0));

  /** @param {Job} job */
  const run = async (job) => {
    try {
      const worker = idle.pop() ?? startWorker(signal);
      const reply = await ask(worker, job, interim);
      idle.push(worker);
      return reply;
    } catch {
      // A sandboxed frame may have no workers. Then the page searches, and responds between tasks only.
      size = 1;
      await new Promise((resolve) => setTimeout(resolve, 20));
      return signal.aborted ? undefined : perform(job, interim);
    }
  };

  /** @param {number} [task] */
  const start = async (task) => {
    busy += 1;
    const reply = await run({ ...question, task });
    busy -= 1;
    if (signal.aborted || reply === undefined) return;
    for (const next of report(reply, Math.max(size - busy, 0)) ?? []) start(next);
  };

  if (!signal.aborted) start();
}

/** @param {AbortSignal} signal */
function startWorker(signal) {
  const worker = new Worker(import.meta.url, { type: "module" });
  signal.addEventListener("abort", () => worker.terminate());
  return worker;
}

/**
 * The last reply to a job. It is rejected if the worker does not start.
 * @param {Worker} worker
 * @param {Job} job
 * @param {Listener} interim
 * @returns {Promise<string | undefined>}
 */
function ask(worker, job, interim) {
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data: { reply, last } }) => (last ? resolve : interim)(reply);
    worker.onerror = (event) => {
      event.preventDefault();
      reject(event);
    };
    worker.postMessage(job);
  });
}

/**
 * Does a job on this thread, and returns its last reply.
 * @param {Job} job
 * @param {Listener} interim
 */
async function perform({ glue, module, scenario, writers, task }, interim) {
  try {
    /** @type {{ default(from: object): Promise<unknown>, search(scenario: Uint8Array, writers: number, interim: Listener, task?: number): string }} */
    const code = await import(glue);
    // Only the first call on a thread does anything.
    await code.default({ module_or_path: module });
    return code.search(scenario, writers, interim, task);
  } catch (error) {
    return JSON.stringify({ error: error instanceof Error ? error.message : String(error) });
  }
}

if (!("document" in globalThis)) {
  addEventListener("message", async ({ data }) => {
    postMessage({ reply: await perform(data, (reply) => postMessage({ reply })), last: true });
  });
}
