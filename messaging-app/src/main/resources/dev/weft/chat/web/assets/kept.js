// State that survives a reload, in this tab only.

const PREFIX = 'weft-chat-';
/** Storage may be full or switched off; the state then lasts as long as the page. */
const values = new Map();

export function kept(key, otherwise) {
  if (values.has(key)) return values.get(key) ?? otherwise;
  try {
    return JSON.parse(sessionStorage.getItem(PREFIX + key)) ?? otherwise;
  } catch {
    return otherwise;
  }
}

/**
 * What follows the prefix in the keys that begin with it.
 * @param {string} prefix
 * @returns {string[]}
 */
export function keptUnder(prefix) {
  const keys = new Set(values.keys());
  try {
    for (const key of Object.keys(sessionStorage)) keys.add(key.slice(PREFIX.length));
  } catch {
    // See above.
  }
  return [...keys].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length));
}

/** Null removes the value. A `quote` in it is not stored: its message may be deleted while the page is closed. */
export function keep(key, value) {
  values.set(key, value);
  try {
    if (value === null) sessionStorage.removeItem(PREFIX + key);
    else sessionStorage.setItem(PREFIX + key, JSON.stringify(value, (name, part) => (name === 'quote' ? undefined : part)));
  } catch {
    // See above.
  }
}
