// What differs between the members at two moments, and the entries that lie in between.

import { button, el, isolated } from './dom.js';
import * as words from './words.js';

const MAX_CHANGES = 40;
const MAX_ENTRIES = 200;

/** What became of each member from one view to a later one. */
export function changes(earlier, later) {
  const before = new Map(earlier.map((member) => [member.id, member]));
  const after = new Set(later.map((member) => member.id));
  return [
    ...later.map((member) => ({ member, what: change(before.get(member.id), member) })),
    ...earlier.filter((member) => !after.has(member.id)).map((member) => ({ member, what: ['is no longer known'] })),
  ].filter(({ what }) => what.length > 0).sort((a, b) => words.byName(a.member, b.member));
}

function change(before, after) {
  const status = (member) => words.statusLabel(member.status).toLowerCase();
  if (!before) return [after.status === 'alive' ? 'joined' : `joined → ${status(after)}`];
  const services = (member) => JSON.stringify(words.offered(member));
  // The present `since` is what this machine saw, and that of the past is the ledger's, so they differ without a change.
  return [
    before.status !== after.status && `${status(before)} → ${status(after)}`,
    before.status === after.status && before.entryTime !== after.entryTime && (after.status === 'alive' ? 'announced itself again' : `${status(after)} again`),
    before.role !== after.role && !words.isGone(after) && `${before.role} → ${after.role}`,
    before.name !== after.name && `renamed from ${before.name}`,
    before.meshIp4 !== after.meshIp4 && !after.replacedBy && `address changed from ${before.meshIp4 ?? 'IPv6 only'}`,
    before.wireguardKey !== after.wireguardKey && 'new WireGuard key',
    services(before) !== services(after) && 'services changed',
  ].filter(Boolean);
}

/** `from` and `to` are times; a `to` of null is now. `entries` are those of the time in between, the oldest first. */
export function showChanges({ from, to, earlier, later, entries, open }) {
  const all = changes(earlier, later);
  const number = all.length === 0 ? 'no changes' : words.count(all.length, 'change');
  return [
    el('p', 'title', `From ${words.time(from)} to ${to === null ? 'now' : words.time(to)}: ${number}`),
    el('ul', 'changed', ...all.slice(0, MAX_CHANGES).map(({ member, what }) => el('li', '',
      button(`changed-member ${member.status}`, () => open(member.id), isolated(member.name)), ` ${what.join(', ')}`)),
    all.length > MAX_CHANGES ? el('li', '', `and ${all.length - MAX_CHANGES} more`) : null),
    entries.length === 0 ? '' : between(entries),
  ];
}

function between(entries) {
  const shown = entries.slice(-MAX_ENTRIES).reverse();
  const more = entries.length - shown.length;
  return el('details', 'between', el('summary', '', `${words.count(entries.length, 'event')} in between`),
    el('ol', '', ...shown.map((entry) => el('li', '', el('time', 'soft', words.time(entry.time)), ' ', isolated(entry.authorName), ' ',
      isolated(words.plain(entry.text))))),
    more > 0 ? el('p', 'soft', `and ${more} earlier ones; 'weft ledger' lists them`) : null);
}
