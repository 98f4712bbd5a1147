// Invites: issuing one, seeing its machine arrive, and withdrawing it.

import { server } from './access.js';
import { locked, role } from './admin.js';
import { byId, el, isolated } from './dom.js';
import { choice, moreOptions, tagsField, textField } from './fields.js';
import { read } from './live.js';
import { action, heading, redraw, table } from './parts.js';
import { openSheet, paragraph, pasteable } from './sheet.js';
import { decision, poll, reviewAtOnce, sign } from './signing.js';
import * as words from './words.js';

const VALIDITIES = [['3600', '1 hour'], ['86400', '1 day'], ['604800', '7 days'], ['2592000', '30 days']];
const ABSENCES = [['', 'Never'], ['600', 'After 10 minutes offline'], ['3600', 'After an hour offline'], ['86400', 'After a day offline']];
const ROLES = [
  ['member', 'Member: uses the network'],
  ['admin', 'Admin: also invites others'],
  ['owner', 'Owner: decides on everything'],
];

/** `usual` is a role, or '' for that of the machine which is replaced. */
export const roleField = (usual) => choice('role', 'Role', [...(usual === '' ? [['', 'As the machine had']] : []), ...(role() === 'owner' ? ROLES : ROLES.slice(0, -1))], usual);
export const validityField = () => choice('validitySeconds', 'The invite is valid for', VALIDITIES);

/** The request for an invite, which has a flag for each role. */
export const terms = ({ role: chosen, ...rest }) => ({ ...rest, admin: chosen === 'admin', owner: chosen === 'owner' });

function invite() {
  openSheet('Invite a machine',
    paragraph('For a Linux machine on which Weft is installed. A phone, a Mac or a Windows PC is added under Phones.', 'soft'),
    roleField('member'), validityField(),
    moreOptions(
      tagsField([], 'The rules must have them already. You can also set tags once the machine has joined.'),
      textField('uses', 'Number of machines', '', { type: 'number', min: 1, max: 10_000, value: 1, required: true }),
      choice('ephemeralSeconds', 'Remove them automatically', ABSENCES, '', 'For short-lived machines, such as CI runners.')),
  ).offer('Create the invite', async (request, query) => {
    const issued = await sign(decision('POST', '/v1/invites', terms(request)), query);
    dispatchEvent(new Event('signed'));
    showToken(issued, (content) => openSheet('Paste this on the new machine', ...content));
  });
}

/** Shows a token once, in the step that `open(content)` makes, and tells who arrives with it. */
export function showToken({ token, name, validitySeconds, uses }, open) {
  const arrival = Object.assign(el('p', 'waiting', 'Waiting for the machine to join …'), { role: 'status' });
  const step = open([
    // From standard input, so that other users of that machine do not see it among the processes.
    pasteable(`sudo weft join - <<END\n${token}\nEND`),
    paragraph(`Whoever has these lines can join, so they are shown only once. Invite ${name} is valid for ${words.span(validitySeconds)}, for ${words.count(uses, 'machine')}.`, 'soft'),
    paragraph(`The machine must be able to reach a member by UDP. If this network is behind a router, a machine outside it needs a port forward and the setting 'publicEndpoint' on ${server.name}.`, 'soft'),
    arrival,
  ]);
  poll(step, async () => {
    const { joined, state } = (await read('/v1/invites')).invites.find((one) => one.name === name);
    if (joined.length > 0) {
      arrival.className = 'good';
      arrival.replaceChildren(isolated(words.some(joined.map((one) => one.name))), joined.length === 1 ? ' has joined.' : ' have joined.');
    } else if (state !== 'open') {
      arrival.className = 'problem';
      arrival.replaceChildren(`The invite is ${state}.`);
    }
    // A machine goes by its id until it has announced its name.
    return state !== 'open' && !joined.some((one) => one.id.startsWith(one.name));
  });
}

function withdraw({ name }) {
  reviewAtOnce(`Withdraw the invite ${name}`, 'Withdraw', decision('DELETE', `/v1/invites/${name}`));
}

function row(one) {
  const given = [one.role, ...words.tags(one), one.ephemeralSeconds && 'short-lived', one.replaces && `replaces ${one.replaces.name}`];
  return [one.name, given.filter(Boolean).join(', '), `${one.used} of ${one.uses}`, words.time(one.expiresAt), words.decider(one.issuerName, one.device),
    action('admin', 'Withdraw', `the invite ${one.name}`, () => withdraw(one))];
}

export function mount(root) {
  const box = el('section', 'part');
  box.id = 'invites';
  root.append(box);
  const inviter = action('admin', 'Invite', 'a machine', invite, 'primary');
  inviter.append(el('span', 'roomy', ' a machine'));
  byId('tasks').append(inviter, locked('admin', 'Invite a machine'));
  let digest = '';
  let invites = [];
  return async ({ status }) => {
    if (digest !== status.ledger.digest) {
      digest = status.ledger.digest;
      await read('/v1/invites').then((answer) => { invites = answer.invites; }, () => { digest = ''; });
    }
    const open = invites.filter((one) => one.state === 'open' && Date.parse(one.expiresAt) > Date.now());
    redraw(box, open, () => (open.length === 0 ? []
      : [heading('Open invites'), table(['Invite', 'Joins as', 'Used', 'Valid until', 'Issued by', ''], open.map(row))]));
  };
}
