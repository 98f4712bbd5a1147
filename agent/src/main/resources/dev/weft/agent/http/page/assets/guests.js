// The view of guests: devices with the stock WireGuard app, which reach the network through a gateway.

import { el } from './dom.js';
import { checkbox, choice, items, moreOptions, tagsField, textField } from './fields.js';
import { configure } from './guest-configuration.js';
import { read } from './live.js';
import { action, heading, locked, notes, redraw, table } from './parts.js';
import { openSheet, paragraph } from './sheet.js';
import { mirrored, review, reviewAtOnce } from './signing.js';
import * as words from './words.js';

const STATES = { valid: 'Valid', expired: 'Expired', orphaned: 'Gateway is gone', stranded: 'Gateway lost its key' };
const EXPIRIES = [['86400', 'After a day'], ['604800', 'After 7 days'], ['2592000', 'After 30 days'], ['31536000', 'After a year']];

const pathOf = (guest) => `/v1/guests/${encodeURIComponent(guest.name)}`;

function handshake({ latestHandshake, state }) {
  if (latestHandshake === null) return state === 'valid' ? 'Known to the gateway' : '';
  return latestHandshake === 'never' ? 'Never' : words.time(latestHandshake);
}

/** The fields that go into a configuration; `guest` is null for a new one. */
function connectionFields(members, guest) {
  const gateways = members.filter((member) => !words.isGone(member) && !member.ephemeralSeconds).sort(words.byName);
  const chosen = guest?.gateway.id ?? members.find((member) => member.self)?.id;
  return [
    choice('gateway', 'Gateway', gateways.map(({ id, name }) => [id, name]), chosen,
      'The machine that the device connects to. It must be reachable from wherever the device is, and can read its traffic.'),
    choice('expiry', 'Expires', [['', guest ? 'As before' : 'Never'], ...EXPIRIES]),
    tagsField(guest?.tags),
    checkbox('dns', "Let it use names in .weft. All its DNS then goes to the gateway, and fails while that machine's agent is stopped.", true),
    moreOptions(
      textField('endpoint', 'Public address of the gateway', 'HOST or HOST:PORT, if the gateway is behind a port forward.'),
      checkbox('exit', 'Send all of its traffic through the gateway, which must be an exit', guest?.exit)),
  ];
}

function connection(values) {
  return {
    gateway: values.gateway,
    expiresSeconds: Number(values.expiry) || undefined,
    tags: items(values.tags),
    endpoint: values.endpoint.trim() || undefined,
    exit: 'exit' in values,
    dns: 'dns' in values,
  };
}

function add(members) {
  openSheet('Add a phone',
    textField('name', 'Name', 'Letters, digits and hyphens. It becomes NAME.weft.', { required: true }),
    ...connectionFields(members, null),
  ).offer('Preview', (values) => {
    const name = values.name.trim();
    return configure(`Add ${name}`, 'Add and show the code', '/v1/guests', { name, ...connection(values) });
  });
}

function renew(guest, members) {
  const title = `Renew or move ${guest.name}`;
  openSheet(title,
    paragraph('It gets a new configuration, and the present one stops working. Its name and its address stay.'),
    ...connectionFields(members, guest),
  ).offer('Preview', (values) => configure(title, 'Renew and show the code', `${pathOf(guest)}/renew`, connection(values)));
}

function edit(guest) {
  const title = `Edit ${guest.name}`;
  openSheet(title,
    paragraph('Its configuration stays valid.'),
    choice('expiry', 'Expires', [['', 'As before'], ['0', 'Never'], ...EXPIRIES]),
    tagsField(guest.tags),
  ).offer('Preview', (values) => review(title, 'Save', mirrored('POST', pathOf(guest),
    { expiresSeconds: values.expiry === '' ? undefined : Number(values.expiry), tags: items(values.tags) })));
}

const remove = (guest) => reviewAtOnce(`Remove ${guest.name}`, 'Remove', { ...mirrored('DELETE', pathOf(guest)), isFinal: true });

export function mount(root) {
  let members = [];
  const box = Object.assign(el('div'), { id: 'guests' });
  root.append(heading('Phones and other guests', 'Devices with the stock WireGuard app. Each reaches the network through one machine, its gateway.',
    action('owner', 'Add a phone', '', () => add(members), 'primary'), locked('owner', 'Add a phone')), box);
  const row = (guest) => [
    [guest.name, ' ', el('span', 'tag', words.tags(guest).join(' '))],
    el('span', guest.state === 'valid' ? '' : 'refused', STATES[guest.state] ?? guest.state),
    guest.addresses[0],
    guest.gateway.name + (guest.exit ? ' (exit)' : ''),
    handshake(guest),
    guest.expires ? words.time(guest.expires) : 'Never',
    [action('owner', 'Edit', guest.name, () => edit(guest)),
      action('owner', 'Renew or move', guest.name, () => renew(guest, members)),
      action('owner', 'Remove', guest.name, () => remove(guest), 'quiet refused')],
  ];
  return async (news) => {
    ({ members } = news);
    const answer = await read('/v1/guests');
    redraw(box, answer, () => (answer.guests.length === 0 ? [el('p', 'empty', 'There are no guests yet.')] : [
      table(['Name', 'State', 'Address', 'Gateway', 'Last handshake', 'Expires', ''], answer.guests.map(row)), ...notes(answer.notes)]));
  };
}
