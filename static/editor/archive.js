// Copies of the author's texts in local storage, which outlast their tab. Each text has a key of its own, so that tabs never
// overwrite each other. Every function throws if the browser refuses the storage.

const PREFIX = "ringside-draft-";
/** The most texts that are kept. The oldest go first. */
const MOST = 30;

/** The keys, the oldest first. Each begins with its time. */
const keys = () => Object.keys(localStorage).filter((key) => key.startsWith(PREFIX)).sort();

/** The distinct texts, the latest last. */
export const archived = () => [...new Set(keys().flatMap((key) => localStorage.getItem(key) ?? []).reverse())].reverse();

/**
 * Stores a text in place of its previous state, and returns its new key.
 * @param {string} text
 * @param {string | undefined} previous The key of that state.
 */
export function archive(text, previous) {
  const key = `${PREFIX}${Date.now()}-${Math.random().toString(36).slice(2)}`;
  if (text.trim()) localStorage.setItem(key, text);
  for (const old of [previous ?? [], keys().filter((other) => other !== previous).slice(0, -MOST)].flat()) localStorage.removeItem(old);
  return key;
}
