// Runs before anything is painted. The first picture in the document is for a first visit. A link opens something else,
// and so does a page that brings back what the tab has kept (web/src/hooks/use_saved_visit.rs). The picture is hidden then.
let kept = false;
try {
  kept = parent === window && "ringside-visit" in sessionStorage;
} catch {
  // A sandboxed frame has no store.
}
if (kept || location.hash.length > 1) document.documentElement.dataset.link = "";

/** The step of the opening that the first picture shows, from 0. boot.js takes the live page there. */
globalThis.ringsideStep = 0;
/** The caption, the figure, the panel and the path of each step that has been shown. @type {Node[][][]} */
const shownSteps = [];

/** Shows another step of the opening, from the stills that the build has drawn. @param {number} step */
const showStep = (step) => {
  const parts = [...document.querySelectorAll("#first :is(.sentence, .stage, .ring-panel, .trail)")];
  const still = document.querySelectorAll("#first template.step")[step - 1];
  still?.content.children[1].append(document.querySelectorAll("#first template.wide-step")[step - 1].content);
  shownSteps[ringsideStep] = parts.map((part) => [...part.childNodes]);
  const content = shownSteps[step] ?? (still && [...still.content.children].map((part) => [...part.childNodes]));
  if (!content) return;
  for (const [index, part] of parts.entries()) part.replaceChildren(...content[index]);
  globalThis.ringsideStep = step;
  const back = document.querySelector('#first [data-step="-1"]');
  if (step === 0) back?.setAttribute("aria-disabled", "true");
  else back?.removeAttribute("aria-disabled");
  // The last caption asks the visitor to move a slider.
  const invites = step === document.querySelectorAll("#first template.step").length;
  document.querySelector("#first .narration")?.classList.toggle("invites", invites);
  if (invites && scrollY === 0) document.querySelector("#first .quorum")?.scrollIntoView({ block: "nearest" });
};

/** The stills are at the end of the document. @param {() => void} act */
const whenParsed = (act) => (document.readyState === "loading" ? document.addEventListener("readystatechange", act, { once: true }) : act());

const showProgress = () => document.querySelector("#first progress")?.removeAttribute("hidden");

// The steps of the opening need no wasm. Of the other buttons, the last one pressed is remembered: boot.js presses it again as soon as
// the page is live.
globalThis.ringsidePressed = undefined;
addEventListener("click", ({ target }) => {
  const button = target.closest?.("#first button");
  if (!button || document.documentElement.dataset.state) return;
  if (button.dataset.step) return whenParsed(() => showStep(ringsideStep + Number(button.dataset.step)));
  ringsidePressed = button;
  showProgress();
});
for (const kind of ["input", "hashchange"]) addEventListener(kind, showProgress);

addEventListener("click", (event) => {
  if (!event.target.matches?.("#first .skip")) return;
  event.preventDefault();
  // Only the Put of this window's width is displayed, and takes the focus.
  for (const put of document.querySelectorAll("#first :is(.moves, .request .buttons) > :first-child")) put.focus();
});

// Enter in a field puts, as on the live page.
addEventListener("keydown", ({ target, key }) => {
  if (key === "Enter" && target.matches?.("#first .request input")) document.querySelector("#first .request button").click();
});

// boot.js tells of every failure but its own absence. It has begun before the document is loaded.
addEventListener("load", () => {
  if (globalThis.ringsideJudges) return;
  document.documentElement.dataset.state = "failed";
  const note = Object.assign(document.createElement("p"), { className: "failure" });
  note.setAttribute("role", "alert");
  const reload = Object.assign(document.createElement("button"), { textContent: "Reload", onclick: () => location.reload() });
  const unserved = "Ringside needs a web server. In the folder of this file, run “python3 -m http.server”, then open http://localhost:8000.";
  note.append(...(location.protocol === "file:" ? [unserved] : ["Ringside could not start here: a script did not load. ", reload]));
  document.body.prepend(note);
});
