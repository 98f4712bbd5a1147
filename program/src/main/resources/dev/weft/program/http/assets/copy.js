// A value with a button that copies it.

import { writeClipboard } from './clipboard.js';
import { button, el, say } from './dom.js';

const FEEDBACK_MILLIS = 2_000;

/** Copies the text, and reports the outcome on the button for a moment. */
export async function copy(text, pressed, label) {
  const isCopied = await writeClipboard(text, pressed);
  say(pressed, isCopied ? 'Copied' : 'Copy failed');
  setTimeout(() => say(pressed, label), FEEDBACK_MILLIS);
}

export function copyable(text) {
  const copier = button('copy', (event) => {
    event.stopPropagation();
    copy(text, copier, 'Copy');
  }, 'Copy');
  copier.ariaLabel = `Copy ${text}`;
  return el('span', 'copyable', el('span', 'value', text), copier);
}
