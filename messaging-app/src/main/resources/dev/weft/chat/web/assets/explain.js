// The details of a message or an event: who wrote it, where it has arrived, and the daemon's record of it.

import * as api from './api.js';
import { copy } from './copy.js';
import { button, el, isolated } from './dom.js';
import { summary } from './files.js';
import * as words from './words.js';

export class Details {
  #dialog;
  #id = null;
  #facts = el('div');

  /** @param {HTMLDialogElement} dialog */
  constructor(dialog) {
    this.#dialog = dialog;
    dialog.addEventListener('close', () => {
      if (dialog.open) return;
      this.#id = null;
      this.#facts.replaceChildren();
    });
  }

  /** @returns {string[]} the id of the item that is shown, if any */
  get subjects() {
    return this.#id === null ? [] : [this.#id];
  }

  /** @param {{id: string}} item that is new or has changed */
  revise(item) {
    if (item.id === this.#id) this.#facts.replaceChildren(facts(item));
  }

  /** `link` is the address of a message. */
  async show(item, link) {
    // Only messages have a record; of other items, all that is known is in the item.
    const isTalk = words.isTalk(item);
    const record = el('div', '', isTalk ? el('p', 'why', 'Loading …') : null);
    const title = el('h2', '', isTalk ? 'Message details' : item.kind === 'gap' ? 'Missing messages' : 'Event details');
    title.id = 'explain-title';
    const close = el('button', 'send', 'Close');
    const copier = isTalk ? button('choice', () => copy(link, copier, 'Copy link'), 'Copy link') : null;
    const technical = list([['Signature', item.verified === undefined ? '' : item.verified ? 'Verified' : 'Not verified'],
      ['Entry', item.entry], ['ID', item.id]]);
    const form = el('form', '', title, this.#facts, el('details', '', el('summary', '', 'Technical details'), technical, record),
      el('p', 'actions', copier, close));
    form.method = 'dialog';
    this.#id = item.id;
    this.revise(item);
    this.#dialog.replaceChildren(form);
    if (!this.#dialog.open) this.#dialog.showModal();
    close.focus();
    if (!isTalk) return;
    const drawn = this.#facts.firstChild;
    try {
      const told = await api.explain(item.id);
      // What the stream has told meanwhile may be newer than this answer.
      if (drawn.isConnected) this.revise(told.item ?? item);
      record.replaceChildren(chain(told.events ?? []));
    } catch (error) {
      record.replaceChildren(el('p', 'refused', `Could not load the record: ${api.reasonOf(error)}`));
    }
  }
}

function list(rows) {
  return el('dl', 'facts', ...rows.filter(([, value]) => value).flatMap(([name, value]) => [el('dt', '', name), el('dd', '', isolated(value))]));
}

function facts(item) {
  const isTalk = words.isTalk(item);
  const isEvent = item.kind === 'membership';
  return list([
    ['Text', isTalk && summary(item)],
    ['Missing', item.kind === 'gap' && words.gap(item)],
    ['Event', isEvent ? `${words.nameOf(item.member, '')} ${words.membership(item)}` : item.kind === 'room-change' && item.text],
    ['Reason', item.reason],
    ...(item.before ?? []).map(({ text, until }) => [`Until ${words.momentOf(until)}`, summary({ text })]),
    ['From', !isEvent && words.whereOf(item.author, '')],
    ['To', words.whereOf(item.to, '')],
    [item.room?.with ? 'With' : 'Room', item.room?.with ?? words.nameOf(item.room, '')],
    [isTalk ? 'Sent' : 'Time', (isTalk || isEvent) && words.exactTime(item.at)],
    ['Status', isTalk && words.mark(item)?.[1]],
    ['Erasure', item.takenBack && words.cannotErase(item)],
    ...((item.deletion ?? item).marks?.missing ?? []).map((one) => [words.whereOf(one), one.why]),
  ]);
}

function chain(events) {
  if (events.length === 0) return el('p', 'why', 'Nothing more is recorded.');
  return el('ol', 'chain', ...events.map((event) => {
    const peer = event.peer ? [' ', isolated(words.whereOf(event.peer), 'name')] : [];
    const more = [event.detail, event.connection && `connection ${event.connection}`, event.entry && `entry ${event.entry}`];
    return el('li', '', el('time', '', words.exactTime(event.at)), el('p', '', el('strong', '', event.what), ...peer),
      ...more.filter(Boolean).map((text) => el('p', 'why', isolated(text))));
  }));
}
