// The sessions in which browsers act for this machine, and ending them one by one.

import { session } from './access.js';
import { button, el } from './dom.js';
import { table } from './parts.js';
import { paragraph } from './sheet.js';
import * as words from './words.js';

/** @typedef {{id: string, device: ?string, admin: boolean, opened: boolean, endsAt: string, trusted: string[]}} Item */

/**
 * The list of the other sessions and of the unused links.
 *
 * @param {string} own the id of this browser's session
 * @param {(id: string) => Promise<unknown>} end
 */
export function otherSessions(own, end) {
  const box = Object.assign(el('div'), { id: 'sessions' });
  const fail = (/** @type {Error} */ error) => box.replaceChildren(paragraph(words.sentence(error.message), 'problem'));
  const row = (/** @type {Item} */ { id, device, admin, opened, endsAt, trusted }) => {
    const ender = button('quiet refused', () => end(id).then(draw).catch(fail), 'End');
    ender.ariaLabel = `End the session of ${device ?? 'this machine'}`;
    const terms = [admin ? 'Changes' : 'Reads', !opened && 'unused link', ...trusted.map((name) => `trusts ${name}`)];
    return [device ?? 'This machine', id, terms.filter(Boolean).join(', '), words.time(endsAt), ender];
  };
  async function draw() {
    /** @type {{sessions: Item[]}} */
    const { sessions } = await (await session.request('GET', '/v1/console/sessions')).json();
    const others = sessions.filter(({ id }) => id !== own);
    box.replaceChildren(
      paragraph(others.length === 0 ? 'There is no other session.' : 'Other sessions and unused links:', 'soft'),
      others.length === 0 ? '' : table(['Device', 'Id', 'Access', 'Ends', ''], others.map(row)),
    );
  }
  draw().catch(fail);
  return box;
}
