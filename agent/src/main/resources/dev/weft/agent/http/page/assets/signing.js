// Every change takes the same steps: the agent's preview, a confirmation, and then the members' confirmations as they come in.

import { send } from './admin.js';
import { button, el, isolated } from './dom.js';
import { read } from './live.js';
import { notes, redraw, table } from './parts.js';
import { openSheet, paragraph, withCommands } from './sheet.js';
import * as words from './words.js';

const QUICK_POLLS = 20;
const QUICK_POLL_MILLIS = 500;
const SLOW_POLL_MILLIS = 3_000;
const MAX_WAITING = 10;

const WAITING = {
  offline: 'offline; it keeps to the earlier decisions until it is back',
  failing: 'cannot apply it',
  unreported: 'its agent does not confirm; it may be older',
};

/** A request that decides something. Its preview is the same one below /v1/previews. */
export const decision = (method, path, body) => ({ method, path, body });

/** Signs. Only an invite skips `review`, since its difference is on the screen already. */
export function sign({ method, path, body }, query = '', digest = null) {
  const url = new URL(path, location.origin);
  for (const [name, value] of new URLSearchParams(query)) url.searchParams.set(name, value);
  if (digest) url.searchParams.set('digest', digest);
  return send(method, url.pathname + url.search, body).catch((error) => Promise.reject(error.isSilence
    ? new Error('the agent did not answer, so it is not known whether this was done', { cause: error }) : error));
}

/**
 * Shows the difference of a decision, and signs that and no other once it is confirmed. `change.done(answer)` shows the result, `change.render(preview)`
 * words the difference, `change.signer` stands in for `sign`, and `change.isFinal` marks what cannot be undone.
 */
export async function review(title, label, change, isAgain = false) {
  const { method, path, body, render = differences, signer = sign, done = () => report(`Signed: ${title}`) } = change;
  const preview = await send(method, path.replace('/v1/', '/v1/previews/'), body);
  if (!preview.changed) {
    openSheet(title, paragraph('Nothing in the network changes, so there is nothing to sign.'), ...notes(preview.notes)).returning();
    return;
  }
  const again = isAgain ? paragraph('The network has changed meanwhile, so nothing is signed yet. This is the new preview.', 'note') : '';
  openSheet(title, again, ...stops(preview), ...await render(preview), ...decided(preview)).offer(label, async (_, query) => {
    const answer = await signer(change, query, preview.digest).catch((error) => (error.field === 'digest' ? null : Promise.reject(error)));
    if (answer === null) return review(title, label, change, true);
    await done(answer);
    document.querySelector('#sheet .confirmations')?.after(...takeBacks(preview));
  }, change.isFinal ? 'primary danger' : 'primary');
}

/** The same for a button that has no form before it, in which a refusal could be shown. */
export function reviewAtOnce(title, label, change) {
  review(title, label, change).catch((error) => openSheet(title).complain(error));
}

const stops = (preview) => (preview.stops.length === 0 ? [] : [paragraph('This stops working:', 'note refused'),
  el('ul', 'effects', ...preview.stops.map(({ kind, text }) => el('li', 'loses', el('span', 'tag', kind), ' ', ...withCommands(text))))]);

const decided = (preview) => (preview.decided.length === 0 ? [] : [
  paragraph('This was decided from there in a console. What stays, unless it stays closed, can be taken back in the next step.', 'note'),
  table(['When', 'From', 'What', 'Afterwards'], preview.decided.map(({ time, device, text, fate }) => [
    words.time(time), device.name, words.plain(text), fate === 'closed' ? 'stays closed' : fate]))]);

function takeBacks(preview) {
  const staying = preview.decided.filter(({ fate }) => fate === 'stays');
  return [...new Map(staying.map(({ device }) => [device.id, device.name]))].map(([device, name]) => {
    const title = `Take back what was decided from ${name}`;
    return button('quiet', () => reviewAtOnce(title, 'Take back', decision('POST', '/v1/take-backs', { device })), title);
  });
}

function differences({ changes, keptOut, notes: remarks }) {
  const closed = [...keptOut.members.map(({ name }) => name), ...keptOut.invites.map((name) => `the invite ${name}`), ...keptOut.decisions];
  return [
    paragraph(changes.length > 0 ? 'This changes, and nothing else:' : "Nobody's access changes."),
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

function confirmations({ machines, inForce, waiting, note }) {
  const more = waiting.length - MAX_WAITING;
  return [
    Object.assign(el('progress'), { max: machines, value: inForce, ariaHidden: 'true' }),
    el('p', waiting.length === 0 && !note ? 'good' : '', `In force on ${inForce} of ${words.count(machines, 'machine')}.`),
    note && paragraph(note, 'note'),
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
