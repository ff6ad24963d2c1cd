// The frame: one player, set up by the fragment of its address, and called by the page around it over `postMessage`.
import { ATTRIBUTES, misspelt } from "./embed/attributes.js";

const KEYS = ATTRIBUTES.filter((name) => name !== "figure");
const EVENTS = ["ready", "play", "pause", "step", "marker", "violation", "change", "error", "resize"];
// The calls that a page may make: the methods of the element.
const CALLS = [
  "play", "pause", "step", "back", "seek", "put", "get", "delete", "apply", "config", "set", "state", "ops", "claims",
  "exportTrace", "exportSvg", "link", "choose",
];

const player = document.createElement("ringside-player");

const read = () => {
  const fragment = location.hash.slice(1);
  const given = new Map();
  // A `tune` with "=" is not the attribute: it has the values that were chosen in a challenge.
  const chosen = /&tune=[^&]*(=|%3D)[^&]*/i.exec(fragment)?.[0] ?? "";
  const details = (fragment.match(/&(phase|picked|lookup)=[^&]*/g)?.join("") ?? "") + chosen;
  for (const part of fragment.replace(chosen, "").split("&").filter(Boolean)) {
    const [, key, value] = /^([a-z]+)(?:=(.*))?$/.exec(part) ?? [];
    if (key === "s" && chosen) given.set("src", `#${part}${chosen}`);
    else if (key === "s" || key === "scenario") given.set("scenario", decoded(value));
    else if (KEYS.includes(key) || misspelt(key ?? "")) given.set(key, decoded(value));
    else if (/^v\d+\./.test(part)) given.set("src", `#${part}${details}`);
  }
  for (const name of [...player.getAttributeNames(), ...given.keys()]) {
    if (!given.has(name)) player.removeAttribute(name);
    else if (player.getAttribute(name) !== given.get(name)) player.setAttribute(name, given.get(name));
  }
};

const decoded = (value = "") => {
  try {
    return decodeURIComponent(value);
  } catch {
    return value;
  }
};

const tell = (message) => {
  if (parent !== window) parent.postMessage({ ringside: 1, ...message }, "*");
};

addEventListener("message", async ({ source, data }) => {
  if (source !== parent || data?.ringside !== 1 || !("call" in data)) return;
  const { id, call, with: given = [] } = data;
  try {
    if (!CALLS.includes(call)) throw new Error(`there is no call "${call}"; the calls are: ${CALLS.join(", ")}`);
    tell({ id, value: await player[call](...given) });
  } catch ({ message }) {
    tell({ id, error: message });
  }
});

for (const event of EVENTS) player.addEventListener(event, ({ detail }) => tell({ event, detail }));
addEventListener("hashchange", read);
read();
if (customElements.get("ringside-player")) document.body.replaceChildren(player);
