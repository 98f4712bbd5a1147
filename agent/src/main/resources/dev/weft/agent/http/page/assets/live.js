// Asks the agent, and is told by it, as long as somebody looks. A page in the background costs the agent nothing.

import { headersToRead, isOnMesh, session, SILENCE } from './access.js';

const PAUSE_MILLIS = 5_000;
const PAUSE_AFTER_FAILURE_MILLIS = 2_000;
/** Changes seldom come alone. */
const PAUSE_AFTER_EVENT_MILLIS = 150;
const ANSWER_WITHIN_MILLIS = 10_000;
const EVENTS = ['reset', 'member-joined', 'member-left', 'member-suspected', 'member-dead', 'member-recovered',
  'member-updated', 'member-revoked'];

/** Reads JSON; an error says why there is none. */
export async function read(path, signal = AbortSignal.timeout(ANSWER_WITHIN_MILLIS)) {
  let answer;
  try {
    answer = await fetch(path, { signal, headers: headersToRead(), cache: 'no-store', credentials: 'omit' });
  } catch (error) {
    if (error.name === 'AbortError') throw error;
    throw new Error(SILENCE, { cause: error });
  }
  if (answer.ok) return answer.json();
  const problem = await answer.json().catch(() => ({}));
  throw Object.assign(new Error(problem.detail ?? `the agent answered with status ${answer.status}`), { status: answer.status });
}

/** Calls `fresh(members, status, rules, guests, routes)` whenever there is news, after the page has signed something, and every few seconds, or `stale(error)`. */
export function follow({ fresh, stale }) {
  let stream = null;
  let timer = 0;
  let due = 0;
  let asking = false;

  function schedule(millis) {
    const at = performance.now() + millis;
    if (timer !== 0 && due <= at) return;
    clearTimeout(timer);
    due = at;
    timer = setTimeout(look, millis);
  }

  async function look() {
    timer = 0;
    if (document.hidden) return;
    if (asking) {
      schedule(PAUSE_AFTER_EVENT_MILLIS);
      return;
    }
    asking = true;
    try {
      if (session.token === null) throw new Error('this browser has no session');
      const [{ members, hostNames, guests = [] }, status, rules, routes] = await Promise.all([read('/v1/members'), read('/v1/status'),
        read('/v1/rules').catch(() => null), read('/v1/routes')]);
      fresh(members.map((member) => ({ ...member, hostName: hostNames[member.id] })), status, rules, guests, routes);
      listen();
      schedule(PAUSE_MILLIS);
    } catch (error) {
      stale(error);
      schedule(PAUSE_AFTER_FAILURE_MILLIS);
    } finally {
      asking = false;
    }
  }

  function listen() {
    // A stream cannot send the session's secret. On this machine it tells who is up without one, which is enough to look again.
    if (isOnMesh || document.hidden || (stream !== null && stream.readyState !== EventSource.CLOSED)) return;
    stream = new EventSource('/v1/events');
    for (const name of EVENTS) stream.addEventListener(name, () => schedule(PAUSE_AFTER_EVENT_MILLIS));
    stream.addEventListener('error', () => schedule(0));
  }

  for (const name of ['signed', 'session']) addEventListener(name, () => schedule(0));
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) {
      stream?.close();
      stream = null;
    } else {
      schedule(0);
    }
  });
  schedule(0);
}
