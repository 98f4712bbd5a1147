// The page's address names the conversation and, optionally, a message in it, so that reload, Back and links work.
// It uses the query, because the part after "#" is for the token.

import { GROUP } from './conversation.js';

export function place() {
  const query = new URLSearchParams(location.search);
  return { whose: query.get('with') || GROUP, message: query.get('message') };
}

export function addressOf(whose, message = null) {
  const query = new URLSearchParams();
  if (whose !== GROUP) query.set('with', whose);
  if (message !== null) query.set('message', message);
  return `${location.origin}/${query.size > 0 ? `?${query}` : ''}`;
}

/** With `isNew`, Back returns to the present address. */
export function moveTo(whose, message, isNew) {
  const address = addressOf(whose, message);
  if (address !== location.href) history[isNew ? 'pushState' : 'replaceState'](null, '', address);
}
