// The session that 'weft page' opens, an admin's with --admin. The agent decides what it may do; the page only hides what would be refused.

import { isOnMesh, server, session, SILENCE } from './access.js';
import { button, byId, el, say } from './dom.js';
import { Refused } from './session.js';
import { otherSessions } from './sessions.js';
import { openSheet, paragraph, pasteable } from './sheet.js';
import * as words from './words.js';

const ANSWER_WITHIN_MILLIS = 45_000;
/** Longer than all of the agent's own limits together, so that the agent says what has become of a decision. */
const DECIDED_WITHIN_MILLIS = 180_000;
let resuming = Promise.resolve();
/** The step that says how to get a session. */
let explanation = null;
/** The `id` and the `device` of the last session. */
let own = {};

const linkCommand = (option = ' --admin') => `sudo weft page${option}${isOnMesh ? ` --for ${own.device ?? 'DEVICE'}` : ''}`;

/** `admin` or `owner` in a session, and else `none`. */
export const role = () => byId('app').dataset.role;

/** Asks the agent to change something, and returns its answer. */
export async function send(method, path, body) {
  try {
    const answer = await session.request(method, path, { body, signal: AbortSignal.timeout(DECIDED_WITHIN_MILLIS) });
    return await answer.json();
  } catch (error) {
    if (!(error instanceof Refused)) throw Object.assign(new Error(SILENCE, { cause: error }), { isSilence: true });
    if (error.status === 401 || session.token === null) {
      showEnded('The admin session has ended.');
      throw new Error(`the admin session has ended; '${linkCommand()}' prints a new link`, { cause: error });
    }
    throw error;
  }
}

/** Opens the session of a link in the address, or finds out whether the present one still holds. */
export function resume() {
  // One at a time: a link that is sent twice has been used.
  resuming = resuming.then(async () => {
    const before = session.token;
    const isLink = session.takeToken();
    if (session.token === null || await holds()) return;
    session.keep(isLink ? before : null);
    if (session.token === null || !await holds()) showEnded(isLink ? 'That link was used before, has expired, or is for another machine.' : `The ${role() === 'none' ? '' : 'admin '}session has ended.`);
  });
  return resuming;
}

/** False if the agent refuses the token. An agent that does not answer may still know it. */
async function holds() {
  try {
    const answer = await session.request('POST', '/v1/console/session', { signal: AbortSignal.timeout(ANSWER_WITHIN_MILLIS) });
    const { token, secondsLeft, role: granted, id, device } = await answer.json();
    const given = granted === 'reader' ? 'none' : granted;
    const isNew = given !== role() || id !== own.id;
    own = { id, device };
    session.keep(token);
    if (explanation?.isShown && given !== 'none') explanation.close();
    byId('app').dataset.role = given;
    if (isNew) dispatchEvent(new Event('session'));
    say(byId('session'), given === 'none' ? 'Read-only' : `${given === 'owner' ? 'Owner' : 'Admin'} for ${words.span(secondsLeft)}`);
    byId('ended').hidden = true;
    return true;
  } catch (error) {
    return error.status !== 401;
  }
}

function showEnded(why) {
  session.keep(null);
  byId('app').dataset.role = 'none';
  showClosed();
  byId('ended').hidden = why === '';
  byId('ended').replaceChildren(why, ' ', button('plain', explainSession, 'Get a new link'));
}

/** Without a session the agent tells the page nothing. */
export function showClosed() {
  say(byId('session'), 'No session');
  say(byId('freshness'), `'${linkCommand('')}' prints a link`);
  byId('app').classList.add('stale');
  byId('verdict').className = 'verdict doubt';
  say(byId('headline'), 'This page needs a link');
  say(byId('facts'), `Run '${linkCommand('')}' on ${server.name}, and open the link that it prints.`);
}

const end = (id) => send('DELETE', `/v1/console/sessions/${id}`);

/** Says how to get a session, or offers to end this one. */
export function explainSession() {
  if (server.role === 'member') {
    openSheet('Make changes from this page', paragraph(`${server.name} is neither an owner nor an admin, so use the page of one. `
      + 'If the only owner is lost, its finding under Machines says how to get one back.'));
    return;
  }
  if (role() === 'none') {
    explanation = openSheet('Make changes from this page',
      paragraph(`To invite machines, add phones, approve routes and sign rules, run this on ${server.name}, which must be an owner${isOnMesh ? '' : ' or an admin'}:`),
      pasteable(linkCommand()),
      paragraph('Then open the link that it prints. The link works once, and the session ends by itself.'));
    return;
  }
  const sheet = openSheet('Admin session',
    paragraph(role() === 'owner' ? `This browser acts for ${server.name}, which is an owner of the network.`
      : `This browser acts for ${server.name}, which is an admin: it can invite machines, and revoke those that it invited. Phones, routes, names, tags and roles need an owner.`),
    paragraph(`This session has the id ${own.id}.`, 'soft'), otherSessions(own.id, end));
  sheet.offer('End this session', async () => {
    await end(own.id);
    showEnded('');
    sheet.close();
  });
}

/** Stands in for the buttons that a reader, or a mere admin, does not get. */
export function locked(needs, label) {
  return button(`quiet unless-${needs}`, explainSession, label, ' ', el('span', 'soft', `(needs an ${needs}'s session)`));
}

byId('session').addEventListener('click', explainSession);
addEventListener('hashchange', resume);
