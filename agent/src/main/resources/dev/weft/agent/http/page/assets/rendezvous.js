// The switch for the rendezvous, by which members behind NATs find each other.

import { locked } from './admin.js';
import { el } from './dom.js';
import { moreOptions, textField } from './fields.js';
import { read } from './live.js';
import { action, heading, redraw } from './parts.js';
import { openSheet, paragraph } from './sheet.js';
import { decision, review, reviewAtOnce } from './signing.js';
import * as words from './words.js';

/** @typedef {{on: boolean, anchors: {name: string}[], bootstrap: string[], suggested: boolean}} Rendezvous */

const PATH = '/v1/rendezvous';

/** @param {Rendezvous} state */
function switchOn({ on, anchors, bootstrap }) {
  const title = on ? 'Change the rendezvous' : 'Switch the rendezvous on';
  openSheet(
    title,
    paragraph("The DHT's nodes are strangers, and see the public addresses of the machines that search."),
    textField(
      'anchors',
      'Anchors',
      'Up to 3 members that are usually on. By default, the machine that serves this page.',
      {
        value: anchors.map(({ name }) => name).join(', '),
      },
    ),
    moreOptions(
      textField('bootstrap', 'Bootstrap nodes', "Up to 4 as HOST:PORT, or 'public'.", {
        value: bootstrap.join(', ') || 'public',
      }),
    ),
  ).offer('Preview', (/** @type {object} */ request) =>
    review(title, on ? 'Save' : 'Switch on', decision('POST', PATH, request)),
  );
}

const switchOff = () => reviewAtOnce('Switch the rendezvous off', 'Switch off', decision('DELETE', PATH));

/** @param {Rendezvous} state */
function section(state) {
  const names = words.some(state.anchors.map(({ name }) => name));
  const buttons = state.on
    ? [
        action('owner', 'Change', 'the rendezvous', () => switchOn(state)),
        action('owner', 'Switch off', 'the rendezvous', switchOff),
      ]
    : [action('owner', 'Switch on', 'the rendezvous', () => switchOn(state))];
  return [
    heading(
      'Rendezvous',
      "Lets members behind NATs find each other through BitTorrent's DHT.",
      locked('owner', 'Switch'),
    ),
    paragraph(state.on ? `It is on. Members look for ${names}.` : 'It is off.', state.on ? '' : 'empty'),
    el('div', 'actions', ...buttons),
    state.suggested &&
      paragraph('No member announces a public address, so members in different places may need it.', 'note minor'),
  ];
}

/** @param {HTMLElement} root */
export function mountRendezvous(root) {
  const box = Object.assign(el('section', 'part'), { id: 'rendezvous' });
  root.append(box);
  return async () => {
    const { on, anchors, bootstrap, suggested } = await read(PATH);
    const state = { on, anchors, bootstrap, suggested };
    redraw(box, state, () => section(state));
  };
}
