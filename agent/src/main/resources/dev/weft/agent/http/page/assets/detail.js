// A member's details: the cause of its status first, then its tunnel and addresses, and the entries of 'weft explain'.

import { copyable } from './copy.js';
import { button, byId, el, isolated, say } from './dom.js';
import { NO_DUTIES } from './duties.js';
import { read } from './live.js';
import { redraw } from './parts.js';
import { memberActions } from './trust.js';
import * as words from './words.js';

export const NARROW = matchMedia('(max-width: 60rem)');

export class Detail {
  #dialog = byId('detail');
  #title = el('h2');
  #cause = el('div', 'cause');
  #warnings = el('div', 'cause');
  #actions = el('div', 'actions');
  #facts = el('dl', 'both');
  #more = el('dl', 'more');
  #chain = el('div', 'why');
  #id = null;
  #told = '';
  #explained = '';
  #closed;
  #opener = null;

  /** `closed` is called when nothing is explained any more. */
  constructor(closed) {
    this.#closed = closed;
    this.#title.id = 'detail-title';
    this.#title.tabIndex = -1;
    const close = button('close', () => this.close(), 'Close');
    this.#dialog.append(el('header', '', this.#title, close), this.#warnings, this.#cause, this.#facts, this.#actions,
      el('h3', '', 'Details'), this.#more, el('details', 'signed', el('summary', '', 'History'), this.#chain));
    this.#dialog.addEventListener('close', () => this.#end());
    document.addEventListener('keydown', (event) => {
      if (event.key === 'Escape' && this.#dialog.open && !event.defaultPrevented && !byId('sheet').open) this.close();
    });
  }

  get id() {
    return this.#id;
  }

  /** Shows a member; `told` is until when entries are told, null for all. */
  open(member, told) {
    if (!this.#dialog.open) {
      this.#opener = document.activeElement;
      if (NARROW.matches) this.#dialog.showModal();
      else this.#dialog.show();
    }
    this.#id = member.id;
    this.update(member, told);
    this.#dialog.scrollTop = 0;
    this.#title.focus({ preventScroll: true });
  }

  close() {
    this.#dialog.close();
  }

  #end() {
    this.#id = null;
    this.#explained = '';
    this.#chain.replaceChildren();
    this.#cause.replaceChildren();
    this.#closed();
    if (this.#opener?.isConnected) this.#opener.focus({ preventScroll: true });
  }

  /** The same member as it is now. */
  update(member, told) {
    say(this.#title, member.name);
    redraw(this.#actions, [told, words.isGone(member), member.replacedBy, member.id, member.name, member.role, member.tags], () => (told === null ? memberActions(member) : []));
    const text = JSON.stringify([told, member.since, member.warnings, member.tunnel?.lastHandshake, facts(member, told), whereabouts(member)]);
    if (text !== this.#told) {
      this.#told = text;
      this.#warnings.replaceChildren(...member.warnings.map((warning) => el('p', 'text', isolated(words.dated(warning)))));
      this.#facts.replaceChildren(...facts(member, told).map(({ name, className, state, means, when }) => el('div', '',
        el('dt', '', name), el('dd', '', el('strong', className, state), el('p', '', means), el('p', 'soft', ...when)))));
      this.#more.replaceChildren(...whereabouts(member).flatMap(([name, values, canCopy]) =>
        [el('dt', '', name), el('dd', '', ...values.map((value) => (canCopy ? copyable(value) : isolated(value))))]));
    }
    const state = JSON.stringify([member.id, member.status, member.incarnation, member.since, member.reason, told]);
    if (state !== this.#explained) {
      this.#explained = state;
      this.#explain(member, told, state);
    }
  }

  async #explain(member, told, state) {
    let reasons;
    let entries = [];
    try {
      const explanation = await read(`/v1/members/${encodeURIComponent(member.id)}/explain`);
      reasons = cause(member, explanation, told);
      entries = chain(explanation, told);
    } catch (error) {
      this.#explained = ''; // the next news asks again
      reasons = [el('p', 'refused', `Could not load the cause: ${error.message}.`)];
    }
    if (this.#id !== member.id || (this.#explained !== state && this.#explained !== '')) return;
    this.#cause.replaceChildren(...reasons);
    this.#chain.replaceChildren(...entries);
  }
}

const time = (text) => el('time', '', words.time(text));

/** What is known of the member, and of the tunnel to it. */
function facts(member, told) {
  const { tunnel } = member;
  const own = {
    name: 'Status',
    className: `mark ${words.mark(member)}`,
    state: words.status(member),
    // What this machine itself found then is not recorded.
    means: told === null ? words.statusMeans(member) : '',
    when: told === null || member.status !== 'alive' ? ['since ', time(member.since)] : [],
  };
  return !tunnel ? [own] : [own, {
    name: 'Tunnel from this machine',
    className: `link ${tunnel.state}`,
    state: words.tunnel(member),
    means: words.tunnelMeans(member),
    when: tunnel.lastHandshake ? ['last handshake ', time(tunnel.lastHandshake)] : [],
  }];
}

/** Rows of a name, its values, and whether they have a copy button. */
function whereabouts(member) {
  const { networks, exit, guests } = member.duties ?? NO_DUTIES;
  return [
    ['Router for', networks],
    ['Exit to', exit],
    ['Gateway of', guests],
    ['Host name', [member.hostName], true],
    ['Addresses', member.replacedBy ? [] : [member.meshIp4, member.meshIp6], true],
    ['Endpoints', member.endpoints, true],
    ['Services', words.offered(member).map((service) => `${service.name} (port ${service.port})`)],
    ['Role', [!words.isGone(member) && { owner: 'Owner', admin: 'Admin', member: 'Member' }[member.role]]],
    ['Tags', member.tags ?? []],
    ['Version', [member.version]],
    ['Access rules', [member.access]],
    ['ID', [member.id], true],
  ].map(([name, values, canCopy]) => [name, values.filter(Boolean), canCopy]).filter(([, values]) => values.length > 0);
}

/** The entry that gave the member its status, after the suspicion that led to it. */
function cause(member, { entries, ledgerStatus }, told) {
  // A coordinator's report, a notice and an accusation that this machine does not share rest on no such entry.
  if (told === null && (ledgerStatus !== member.status || words.isPlanned(member))) return [];
  const began = member.status === 'alive' ? member.since : member.entryTime;
  const place = entries.findLastIndex((entry) => entry.time === began && entry.kind !== 'missed-probe');
  const entry = entries[place];
  const suspicion = entry?.kind !== 'dead' ? null
    : entries.slice(0, place).findLast((one) => one.kind === 'suspected' && one.author === entry.author);
  const sentence = (text) => `${words.plain(text).replace(/^it /, 'It ')}.`;
  const { dispute } = member;
  return [
    ...[suspicion, entry].filter(Boolean).map((one) => el('p', 'text', isolated(sentence(one.text)), ' ', el('span', 'soft', time(one.time)))),
    entry || told === null ? '' : el('p', 'soft', 'The entries from that time are not listed here; Activity has them.'),
    !dispute ? '' : el('p', 'text', isolated(`${dispute.by} saw it as ${words.statusLabel(dispute.status).toLowerCase()} at that time.`)),
  ];
}

function chain(explanation, told) {
  const until = (lines) => lines.filter((line) => told === null || Date.parse(line.time) <= Date.parse(told));
  const entries = until(explanation.entries);
  const later = explanation.entries.length - entries.length;
  const seen = until(explanation.journal).map((line) => ({
    time: line.time, cause: line.entry && words.shortEntry(line.entry), text: `${line.id === explanation.id ? 'it' : line.name} ${words.seen(line)}`,
  }));
  const list = (title, rows) => (rows.length === 0 ? [] : [el('p', 'soft', el('strong', '', title)), el('ol', 'chain', ...rows)]);
  return [
    ...list('Seen by this machine', seen.map(peerLine)),
    ...list('Signed', entries.map(entryLine)),
    ...list('Done to its peer', until(explanation.peerChanges).map(peerLine)),
    ...(later > 0
      ? [el('p', 'remark', `(${words.count(later, 'later entry', 'later entries')} not shown)`)]
      : [...explanation.remarks, ...explanation.conclusion].map((text) => el('p', 'remark', isolated(words.dated(text))))),
  ];
}

function entryLine(entry) {
  const line = el('p', 'soft', time(entry.time), ' · ', isolated(entry.authorName), ' · ',
    el('code', '', words.shortEntry(entry.entry)));
  line.title = entry.entry;
  return el('li', entry.kind, el('p', 'text', isolated(words.dated(entry.text))), line);
}

/** What this machine saw of the member, or did to its WireGuard peer. */
function peerLine(change) {
  return el('li', 'peer', el('p', 'text', isolated(change.text)),
    el('p', 'soft', time(change.time), ...(change.cause ? [' · ', el('code', '', change.cause)] : [])));
}
