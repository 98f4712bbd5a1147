// Every change takes the same steps: the agent's preview, a confirmation, and then the members' confirmations as they come in.

import { send } from './admin.js';
import { el, isolated } from './dom.js';
import { read } from './live.js';
import { notes, redraw, table } from './parts.js';
import { openSheet, paragraph } from './sheet.js';
import * as words from './words.js';

const QUICK_POLLS = 20;
const QUICK_POLL_MILLIS = 500;
const SLOW_POLL_MILLIS = 3_000;
const MAX_WAITING = 10;
/** An expiry that is counted from now differs between two previews of the same change. */
const TIMES = /\d{4}-\d\d-\d\d[T ][\d:.]+/g;

const WAITING = {
  offline: 'offline; it keeps to the earlier decisions until it is back',
  failing: 'cannot apply it',
  unreported: 'its agent does not confirm; it may be older',
};

/** A request whose preview is the same one below /v1/previews. */
export function mirrored(method, path, body) {
  return { preview: () => send(method, path.replace('/v1/', '/v1/previews/'), body), sign: (query) => send(method, path + query, body) };
}

/** A request whose preview is a field of /v1/previews. */
export function rehearsed(change, method, path, body) {
  return { preview: () => send('POST', '/v1/previews', change), sign: (query) => send(method, path + query, body) };
}

/**
 * Shows what `change.preview()` answers, and calls `change.sign(query, preview)` once that is confirmed. `change.done(answer)` shows the result,
 * `change.render(preview)` a preview of another shape, and `change.isFinal` marks what cannot be undone.
 */
export async function review(title, label, change, preview = null) {
  const { render = differences, done = () => report(`Signed: ${title}`) } = change;
  const shown = preview ?? await change.preview();
  const again = preview && paragraph('The network has changed meanwhile, so nothing is signed yet. This is the new preview.', 'note');
  openSheet(title, again ?? '', ...render(shown)).offer(label, async (_, query) => {
    const now = await change.preview();
    const [before, after] = [shown, now].map(({ changes, keptOut, version, broken }) => JSON.stringify([changes, keptOut, version, broken]).replace(TIMES, ''));
    if (before !== after) await review(title, label, change, now);
    else await done(await change.sign(query, shown));
  }, change.isFinal ? 'primary danger' : 'primary');
}

/** The same for a button that has no form before it, in which a refusal could be shown. */
export function reviewAtOnce(title, label, change) {
  review(title, label, change).catch((error) => openSheet(title).complain(error));
}

function differences({ changes, keptOut, notes: remarks }) {
  const closed = [...keptOut.members.map(({ name }) => name), ...keptOut.invites.map((name) => `the invite ${name}`), ...keptOut.decisions];
  return [
    paragraph(changes.length === 0 ? 'Nothing in the network changes.' : 'This changes, and nothing else:'),
    changes.length === 0 ? '' : table(['What', 'Now', 'Afterwards'], changes.map(({ kind, subject, before, after, remedy }) => [
      [el('span', 'tag', kind), ' ', subject], words.dated(before), [words.dated(after), remedy && paragraph(`Remedy: ${remedy}`, 'soft')]])),
    ...notes([...(closed.length > 0 ? [`what it has closed since that time stays closed: ${closed.join(', ')}`] : []), ...remarks]),
  ];
}

/** The last step: what was signed, and where it is in force. */
export function report(title, content = [], path = '/v1/enforcement/all') {
  const box = Object.assign(el('div', 'confirmations'), { role: 'status' });
  const step = openSheet(title, ...content, box);
  dispatchEvent(new Event('signed'));
  poll(step, async () => {
    const state = await read(path);
    redraw(box, state, () => confirmations(state));
    return state.waiting.length === 0;
  });
  return step;
}

function confirmations({ machines, inForce, waiting }) {
  const more = waiting.length - MAX_WAITING;
  return [
    Object.assign(el('progress'), { max: machines, value: inForce, ariaHidden: 'true' }),
    el('p', waiting.length === 0 ? 'good' : '', `In force on ${inForce} of ${words.count(machines, 'machine')}.`),
    el('ul', 'soft', ...waiting.slice(0, MAX_WAITING).map(({ name, reason }) => el('li', '', 'Waiting for ', isolated(name), `: ${WAITING[reason] ?? 'no confirmation yet'}`)),
      more > 0 ? el('li', '', `and ${more} more`) : ''),
  ];
}

/** Calls `look` until it returns true, or the step is gone. */
export async function poll(step, look) {
  for (let round = 0; step.isShown; round++) {
    // The bar says so if the agent does not answer.
    if (await look().catch(() => false)) return;
    await new Promise((resume) => { setTimeout(resume, round < QUICK_POLLS ? QUICK_POLL_MILLIS : SLOW_POLL_MILLIS); });
  }
}
