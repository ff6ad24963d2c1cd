// Starts the page. The build writes the URLs of the glue and of the wasm into this script's tag; the
// policy of the page allows no inline script that would name them.
const { dataset: named } = document.querySelector("script[data-wasm]");
const state = document.documentElement.dataset;
const address = (relative) => new URL(relative, document.baseURI).href;
// All scripts with fixed names carry the version of their release in their addresses.
let version = new URL(import.meta.url).search;

/** Fills the first picture's progress bar while the wasm arrives. @param {Response} answer */
const showDownload = async (answer) => {
  const bar = document.querySelector("#first progress");
  const reader = answer.body.getReader();
  for (let bytes = 0, part = await reader.read(); !part.done; part = await reader.read()) {
    bytes += part.value.length;
    if (bar) bar.value = bytes / Number(named.bytes);
  }
};

const load = async ({ glue, wasm }) => {
  const [code, answer] = await Promise.all([import(address(glue)), fetch(address(wasm))]);
  if (!answer.ok || !code.mountPage) throw new Error(`${wasm} is not of this release`);
  // A browser compiles what still arrives, but only if the server knows the type of wasm.
  const known = answer.headers.get("content-type")?.startsWith("application/wasm");
  const compile = async () => (known ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer()));
  const [, module] = await Promise.all([showDownload(answer.clone()), compile()]);
  await code.default({ module_or_path: module });
  return { glue: address(glue), code, module };
};

// A cached document may name files that the server no longer has. Then those of the current release are loaded.
const loadPresent = async () => {
  const release = await (await fetch(address("release.json"), { cache: "no-cache" })).json();
  version = `?v=${release.version}`;
  const sheets = [...document.querySelectorAll("link[rel=stylesheet]")];
  for (const style of release.styles) {
    if (sheets.some(({ href }) => href === address(style))) continue;
    const sheet = document.createElement("link");
    sheet.rel = "stylesheet";
    sheet.href = address(style);
    document.head.append(sheet);
  }
  return load(release);
};

const loaded = load({ glue: named.js, wasm: named.wasm }).catch(loadPresent);

// The page also works without this module, unless it is translated.
const translation = import(`./translation.js${version}`).catch(() => undefined);

// The first picture has sliders too, so this does not wait for the wasm.
import(`./embed/sliders.js${version}`).then(({ letSlidersScroll }) => letSlidersScroll(document.body));

// A frame without `allow-forms` fires no `submit`. Enter in a field clicks the form's button, so this covers both ways.
addEventListener("click", (event) => {
  const form = event.target.closest?.("button[type=submit]")?.form;
  if (!form) return;
  event.preventDefault();
  if (form.reportValidity()) form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true }));
});

// `await ringsideJudges(name, ...given)` calls a function of web/src/judges/api.rs beside the page.
globalThis.ringsideJudges = async (...call) => {
  const page = await loaded;
  const { ask } = await import(`./judges.js${version}`).catch(() => {
    throw new Error("the checker could not be fetched");
  });
  return ask(page, call);
};

// Starts a search of web/src/search/, and returns the function that cancels it.
globalThis.ringsideSearch = (scenario, writers, report) => {
  const running = new AbortController();
  Promise.all([loaded, import(`./search.js${version}`)])
    .then(([{ glue, module }, { search }]) => search({ glue, module, scenario, writers }, report, running.signal))
    .catch(({ message }) => running.signal.aborted || report(JSON.stringify({ error: `the search could not start: ${message}` })));
  return () => running.abort();
};

// Shows the Editor of web/src/editor.rs in `host`, and returns the function that closes it.
globalThis.ringsideEditor = (host, currentRun, hasRun) => {
  const shown = new AbortController();
  Promise.all([loaded, import(`./editor/index.js${version}`)])
    .then(([page, { mount }]) => mount(host, { page, currentRun, hasRun, signal: shown.signal }))
    .catch(({ message }) => {
      const note = Object.assign(document.createElement("p"), { role: "alert" });
      note.append(`The editor could not be loaded: ${message}. Reloading may help.`);
      host.replaceChildren(note);
    });
  return () => shown.abort();
};

// Tells above the page what has failed, and how to go on.
const tell = (what, run) => {
  state.state = "failed";
  if (document.querySelector(".failure")) return;
  const note = document.createElement("p");
  note.className = "failure";
  note.setAttribute("role", "alert");
  const reload = document.createElement("button");
  reload.type = "button";
  reload.textContent = "Reload";
  reload.onclick = () => location.reload();
  note.append(what, " ", reload);
  if (run) {
    const link = document.createElement("a");
    link.href = run;
    link.target = "_blank";
    link.textContent = "Open this run in a new tab";
    note.append(" ", link);
  }
  // An open modal dialog would cover the note.
  document.querySelectorAll("dialog[open]").forEach((dialog) => dialog.close());
  document.body.prepend(note);
};

// A hidden page gets no animation frames, so a timer stands in.
const frame = () => new Promise((resolve) => (document.hidden ? setTimeout : requestAnimationFrame)(resolve));

const task = () => new Promise((resolve) => setTimeout(resolve));

// The step of the opening that the live page has been taken to.
let step = 0;

// Repeats on the live page what was stepped, typed, dragged and pressed in the first picture since the last call.
const carryOver = async (page) => {
  for (; step < globalThis.ringsideStep; step += 1) page.querySelector(".next-step")?.click();
  for (; step > globalThis.ringsideStep; step -= 1) page.querySelector("[aria-label='Step back']")?.click();
  const fields = [...document.querySelectorAll("#first input[data-live]")];
  const changed = () => fields.find(({ value, defaultValue }) => value !== defaultValue);
  for (let early = changed(); early; early = changed()) {
    early.defaultValue = early.value;
    const live = page.querySelector(early.dataset.live);
    if (!live) continue;
    live.value = early.value;
    for (const kind of ["input", "change"]) live.dispatchEvent(new Event(kind, { bubbles: true }));
    await task();
  }
  const pressed = globalThis.ringsidePressed;
  globalThis.ringsidePressed = undefined;
  // An icon has no text, and two buttons may have the same one.
  const name = (button) => button.ariaLabel ?? button.textContent.trim();
  if (pressed) [...page.querySelectorAll("button")].find((button) => name(button) === name(pressed))?.click();
};

try {
  const { code } = await loaded;
  // After a panic the wasm does no more work, but it may still give the link to the run.
  const stopped = (error) => {
    if (!(error instanceof WebAssembly.RuntimeError)) return;
    let run;
    try {
      run = code.linkOfRun();
    } catch {
      // Then the note has no link.
    }
    tell("Ringside has crashed. The browser's console has the details.", run);
  };
  addEventListener("error", ({ error }) => stopped(error));
  addEventListener("unhandledrejection", ({ reason }) => stopped(reason));
  const page = document.getElementById("app");
  (await translation)?.surviveTranslation(page, code.namesOfRun);
  code.mountPage(page);
  // The elements of the page exist after this task, before they are laid out.
  await task();
  await carryOver(page);
  // The page paints in its second frame, and what is painted in one frame is visible in the next. By then the live page
  // looks like the first picture, which can go.
  for (let frames = 0; frames < 3; frames += 1) await frame();
  // The visitor may have gone on meanwhile, and may be in the middle of a word.
  await carryOver(page);
  const early = document.activeElement;
  const twin = early?.matches(".next-step") ? ".next-step" : early?.dataset.live;
  const live = twin && page.querySelector(twin);
  live?.focus({ preventScroll: true });
  if (live?.type === "text") live.setSelectionRange(early.selectionStart, early.selectionEnd);
  document.getElementById("first").remove();
  state.state = "running";
  await import(`./focus.js${version}`);
} catch (error) {
  tell("Ringside could not start here. It needs a current browser with WebAssembly; reloading may help.");
  throw error;
}
