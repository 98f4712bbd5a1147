// Members that are online and yet do not confirm the network's decisions. Their interface is usually broken, which nothing else shows from here.

import * as words from './words.js';

/** A healthy member confirms within about a second. */
const PATIENCE_MILLIS = 30_000;
let unconfirmedSince = new Map();

/** The ids of those that this page has seen unconfirmed for too long. Agents that announce no version confirm nothing. */
export function laggards(members, unconfirmed) {
  const now = performance.now();
  unconfirmedSince = new Map(members
    .filter((member) => member.status === 'alive' && words.version(member) !== '' && unconfirmed.includes(member.id))
    .map(({ id }) => [id, unconfirmedSince.get(id) ?? now]));
  return new Set([...unconfirmedSince].filter(([, since]) => now - since > PATIENCE_MILLIS).map(([id]) => id));
}
