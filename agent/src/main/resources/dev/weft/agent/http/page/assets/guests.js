// The guests: devices with the stock WireGuard app, which reach the network through a gateway.

import { byId, el, isolated } from './dom.js';
import * as words from './words.js';

const STATES = { valid: 'Valid', expired: 'Expired', orphaned: 'Gateway is gone', stranded: 'Gateway lost its key' };

function handshake({ latestHandshake, state }) {
  if (latestHandshake === null) return state === 'valid' ? 'Known to the gateway' : '';
  return latestHandshake === 'never' ? 'Never' : words.time(new Date(latestHandshake));
}

export function showGuests(guests) {
  const body = document.querySelector('#guests tbody');
  byId('guests').hidden = guests.length === 0;
  const text = JSON.stringify(guests);
  if (body.dataset.shown === text) return;
  body.dataset.shown = text;
  body.replaceChildren(...guests.map((guest) => {
    const name = el('th', '', isolated(guest.name));
    name.scope = 'row';
    const cells = [STATES[guest.state] ?? guest.state, guest.addresses[0], isolated(guest.gateway.name), handshake(guest)];
    return el('tr', '', name, ...cells.map((cell) => el('td', '', cell)));
  }));
}
