// The view of the network's domain, given names, aliases and DNS servers, and of who is behind an address.

import { server } from './access.js';
import { locked } from './admin.js';
import { el } from './dom.js';
import { choice, textField } from './fields.js';
import { read } from './live.js';
import { action, heading, notes, redraw, table } from './parts.js';
import { openSheet, paragraph } from './sheet.js';
import { decision, review, reviewAtOnce } from './signing.js';
import * as words from './words.js';

/**
 * @typedef {{id: string, name: string}} Named
 * @typedef {{name: string, addresses: string[], member: ?Named, givenBy: Named}} GivenName
 * @typedef {{domain: string, servers: {member: ?Named, address: ?string}[], accepted: boolean, obstacle: ?string}} Zone
 */

/** @type {(name: string, label: string, hint: string, value?: string) => HTMLElement} */
const required = (name, label, hint, value = '') => textField(name, label, hint, { required: true, value });

/** @type {(title: string, label: string, path: string, ...fields: HTMLElement[]) => void} */
const propose = (title, label, path, ...fields) => {
  openSheet(title, ...fields).offer('Preview', (/** @type {object} */ request) =>
    review(title, label, decision('POST', path, request)),
  );
};

/** Another value would add an entry, and leave this one in force. @type {(name: string, label: string, value: string) => HTMLElement} */
const fixed = (name, label, value) =>
  textField(name, label, 'To change it, add another entry and remove this one.', {
    required: true,
    readOnly: true,
    value,
  });

/** @type {(subject: string, path: string) => HTMLElement} */
const removeButton = (subject, path) =>
  action(
    'owner',
    'Remove',
    subject,
    () => reviewAtOnce(`Remove ${subject}`, 'Remove', decision('DELETE', path)),
    'quiet refused',
  );

/** @type {(label: string, act: () => void) => HTMLElement[]} */
const forOwners = (label, act) => [action('owner', label, '', () => act()), locked('owner', label)];

/** @param {boolean} accepted */
const acceptance = (accepted) => el('span', accepted ? 'mark alive' : 'mark', accepted ? 'Accepted' : 'Not accepted');

const nameField = () => required('name', 'Name', 'It becomes NAME.weft on every machine.');

function setDomain() {
  propose(
    'Set the domain',
    'Set the domain',
    '/v1/domain',
    required('domain', 'Domain', 'One that you use for nothing else, such as home.example.org or home.internal.'),
  );
}

function nameHost() {
  propose(
    'Name a host',
    'Give the name',
    '/v1/names',
    nameField(),
    required('addresses', 'Address', 'Such as 192.168.1.20. An IPv6 address may follow.'),
  );
}

/**
 * @param {Named[]} members
 * @param {GivenName} [alias]
 */
function setAlias(members, alias) {
  const options = members.map(({ id, name }) => [id, `${name} (${id.slice(0, 8)})`]);
  // The agent has no default for it.
  const target = choice('to', 'Stands for', options, '');
  target.control.value = members.find(({ id }) => id === alias?.member?.id)?.id ?? members[0].id;
  const name = alias ? fixed('name', 'Name', alias.name) : nameField();
  propose(alias ? 'Move an alias' : 'Add an alias', 'Give the name', '/v1/names', name, target);
}

/** @param {Zone} [zone] */
function setServers(zone) {
  // Another machine may have taken the name of a member that is gone.
  const servers = zone?.servers
    .filter(({ address }) => address !== null)
    .map(({ member, address }) => member?.name ?? address)
    .join(', ');
  propose(
    'Set DNS servers',
    'Set the servers',
    '/v1/dns',
    zone
      ? fixed('domain', 'Domain', zone.domain)
      : required('domain', 'Domain', 'Such as office.internal. A single dot stands for all names.'),
    required('servers', 'Servers', 'Members or addresses, in the order in which to try them.', servers),
  );
}

/** @param {{domain: ?string, accepted: boolean}} own */
function domainTable({ domain, accepted }) {
  if (domain === null) return el('p', 'empty', 'Names end only in .weft.');
  return table(
    ['Domain', `On ${server.name}`, ''],
    [[domain, acceptance(accepted), removeButton(`the domain ${domain}`, '/v1/domain')]],
  );
}

/**
 * @param {GivenName[]} names
 * @param {(alias: GivenName) => void} move
 */
function namesTable(names, move) {
  if (names.length === 0) return el('p', 'empty', 'No name or alias has been given.');
  const rows = names.map((given) => [
    `${given.name}.weft`,
    given.member ? memberText(given.member, given.addresses.length > 0) : given.addresses.join(', '),
    given.givenBy.name,
    [
      given.member && action('owner', 'Move', `the alias ${given.name}`, () => move(given)),
      removeButton(`the name ${given.name}`, `/v1/names/${encodeURIComponent(given.name)}`),
    ],
  ]);
  return table(['Name', 'Stands for', 'Given by', ''], rows);
}

/** @type {(member: Named, isCurrent: boolean) => string} */
const memberText = ({ name }, isCurrent) => (isCurrent ? name : `${name} (no longer a member)`);

/** @param {Zone[]} zones */
function serversTable(zones) {
  if (zones.length === 0) return el('p', 'empty', 'Each machine uses its own DNS servers.');
  const rows = zones.map((zone) => {
    const name = zone.domain === '.' ? 'all names' : zone.domain;
    const subject = `the servers for ${name}`;
    return [
      name,
      zone.servers.map(({ member, address }) => (member ? memberText(member, address !== null) : address)).join(', '),
      zone.accepted && zone.obstacle ? el('span', 'mark', `Not used: ${zone.obstacle}`) : acceptance(zone.accepted),
      [
        action('owner', 'Edit', subject, () => setServers(zone)),
        removeButton(subject, `/v1/dns?domain=${encodeURIComponent(zone.domain)}`),
      ],
    ];
  });
  return table(['For', 'Servers', `On ${server.name}`, ''], rows);
}

/** @param {Named & {tags: string[], gateway: ?Named}} caller */
function callerTable({ id, name, tags, gateway }) {
  const kind = gateway ? `Guest of ${gateway.name}` : 'Member';
  return table(['Name', 'Kind', 'Tags', 'Id'], [[name, kind, tags.join(', ') || 'None', id]]);
}

function lookupForm() {
  const result = Object.assign(el('div'), { id: 'caller', role: 'status' });
  const form = el('form', 'question', required('address', 'Address', ''), el('button', 'quiet', 'Look up'));
  form.addEventListener('submit', async (/** @type {Event} */ event) => {
    event.preventDefault();
    const answer = read(`/v1/whois?address=${encodeURIComponent(form.elements.address.value)}`);
    result.replaceChildren(await answer.then(callerTable, (error) => paragraph(`${error.message}.`, 'problem')));
  });
  return [form, result];
}

/** @param {HTMLElement} root */
export function mount(root) {
  /** @type {Named[]} */
  let current = [];
  const [domainBox, namesBox, dnsBox] = ['domain', 'names', 'dns'].map((id) => Object.assign(el('div'), { id }));
  const nameButtons = [
    action('owner', 'Add an alias', '', () => setAlias(current)),
    ...forOwners('Name a host', nameHost),
  ];
  const parts = [
    [heading('Domain', 'Every name also works under it.', ...forOwners('Set the domain', setDomain)), domainBox],
    [heading('Names', 'Aliases for members, and names for hosts that run no agent.', ...nameButtons), namesBox],
    [heading('DNS servers', 'For one domain, or for all names.', ...forOwners('Add servers', setServers)), dnsBox],
    [heading('Who is calling?', `What a service on ${server.name} is told about an address.`), ...lookupForm()],
  ];
  root.append(...parts.map((part) => el('section', 'part', ...part)));
  return async (/** @type {{members: (Named & {status: string})[]}} */ { members }) => {
    current = members.filter(({ status }) => !['left', 'revoked'].includes(status)).sort(words.byName);
    const [domain, given, dns] = await Promise.all([read('/v1/domain'), read('/v1/names'), read('/v1/dns')]);
    redraw(domainBox, domain, () => [domainTable(domain), ...notes(domain.notes, domain.remarks)]);
    redraw(namesBox, given, () => [namesTable(given.names, (alias) => setAlias(current, alias))]);
    redraw(dnsBox, dns, () => [serversTable(dns.domains), ...notes(dns.notes, dns.remarks)]);
  };
}
