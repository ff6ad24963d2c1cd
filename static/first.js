// Runs before anything is painted. The first picture in the document is for a first visit. A link opens something else,
// and so does a page that brings back what the tab has kept (web/src/hooks/use_saved_visit.rs). The picture is hidden then.
let kept = false;
try {
  kept = parent === window && "ringside-visit" in sessionStorage;
} catch {
  // A sandboxed frame has no store.
}
if (kept || location.hash.length > 1) document.documentElement.dataset.link = "";

// Remembers the last button pressed in the first picture: boot.js presses it again as soon as the page is live. Until
// then the narration says that the press has not been lost.
globalThis.ringsidePressed = undefined;
addEventListener("click", ({ target }) => {
  const button = target.closest?.("#first button");
  if (!button || document.documentElement.dataset.state) return;
  ringsidePressed = button;
  document.querySelector("#first .sentence")?.replaceChildren("One moment: the simulator is loading …");
});

// Enter in a field puts, as on the live page.
addEventListener("keydown", ({ target, key }) => {
  if (key === "Enter" && target.matches?.("#first .request input")) document.querySelector("#first .request .primary").click();
});

// boot.js tells of every failure but its own absence. It has begun before the document is loaded.
addEventListener("load", () => {
  if (globalThis.ringsideJudges) return;
  document.documentElement.dataset.state = "failed";
  const note = Object.assign(document.createElement("p"), { className: "failure" });
  note.setAttribute("role", "alert");
  const reload = Object.assign(document.createElement("button"), { textContent: "Reload", onclick: () => location.reload() });
  note.append("Ringside could not start here: a script did not load. ", reload);
  document.body.prepend(note);
});
