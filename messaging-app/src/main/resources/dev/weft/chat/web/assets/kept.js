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

/** Null removes the value. */
export function keep(key, value) {
  values.set(key, value);
  try {
    if (value === null) sessionStorage.removeItem(PREFIX + key);
    else sessionStorage.setItem(PREFIX + key, JSON.stringify(value));
  } catch {
    // See above.
  }
}
