// How statuses, sizes and times are worded.

import { time } from './time.js';

export { time };

/** By the codes of 'weft members': the label, and what it means. */
const STATUSES = {
  alive: ['Online', 'No member has reported it unreachable.'],
  suspect: ['Not responding', 'A member could not reach it, and others are checking.'],
  dead: ['Offline', 'It stopped responding, and this machine cannot reach its agent either.'],
  left: ['Left', 'It left the network.'],
  revoked: ['Revoked', 'An admin removed it from the network.'],
  unknown: ['Unknown', 'Nobody is checking whether it is online.'],
};

const TUNNELS = { up: 'Direct', relayed: 'Relayed', down: 'Down', idle: 'Idle', unknown: 'Untested', none: '–' };

/** By the reason of a member that has given notice. */
const PLANNED = { stopped: 'Stopped', restarting: 'Restarting' };

/** In one line. */
const MAX_NAMED = 4;
const TIMESTAMP = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g;
const UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
const SPANS = [[86_400, 'd'], [3_600, 'h'], [60, 'min'], [1, 's']];

let moment = null;

export const isGone = (member) => member.status === 'left' || member.status === 'revoked';

/** How long a member has been suspect or dead; it follows the status. How long a tunnel has been down nobody knows. */
export function spell(member) {
  const length = ago(member.since);
  return !['suspect', 'dead'].includes(member.status) || length === '0 s' ? '' : ` for ${length}`;
}

export const isPlanned = (member) => member.status !== 'alive' && member.reason in PLANNED;
const capital = (text) => text[0].toUpperCase() + text.slice(1);

/** The past has no verdicts on links, so it goes by the status. */
const PAST_LEVELS = { dead: 'bad', suspect: 'doubt' };

/** How much attention a member needs: `bad`, `doubt`, `fine` or `gone`, and why. The agent has judged that. */
export function concern(member) {
  const why = label(member).toLowerCase();
  const { level = PAST_LEVELS[member.status] ?? 'fine', summary = why } = member.tunnel ?? {};
  if (isGone(member)) return { level: 'gone', why };
  if (level !== 'fine' || isPlanned(member)) return { level, why: summary };
  if (member.lagging) return { level: 'doubt', why: 'does not confirm the decisions' };
  if (member.forked) return { level: 'doubt', why: 'forked' };
  return { level: 'fine', why: '' };
}

export const statusLabel = (code) => STATUSES[code]?.[0] ?? code;
export const tunnelLabel = (code) => TUNNELS[code] ?? code;

/** A member that programs see as dead need not be offline. */
export function label(member) {
  if (member.status === 'dead' && member.tunnel?.summary) return capital(member.tunnel.summary);
  return isPlanned(member) ? PLANNED[member.reason] : statusLabel(member.status);
}

/** The class that gives the label its colour and shape. */
export function mark(member) {
  if (isPlanned(member)) return 'unknown';
  return member.status === 'dead' ? { bad: 'dead', doubt: 'suspect', fine: 'unknown' }[concern(member).level] : member.status;
}

export const status = (member) => label(member) + (member.forked ? ' (forked)' : '');
export const statusMeans = (member) => (member.detail ? sentence(member.detail) : STATUSES[member.status]?.[1] ?? '');

export function tunnel(member) {
  if (member.self || !member.tunnel) return '';
  const { state, relay, overTcp } = member.tunnel;
  return tunnelLabel(state) + (relay ? ` via ${relay.name}` : '') + (overTcp ? ', over TCP' : '');
}

export const tunnelMeans = (member) => sentence(member.tunnel.detail);

export function lastSeen(member) {
  if (member.status === 'alive') return moment === null ? 'Now' : '';
  return member.status === 'unknown' || member.status === 'revoked' ? '' : `${ago(member.since)} ${moment === null ? 'ago' : 'earlier'}`;
}

/** A sentence from the agent, with its times in the local form. */
export const dated = (text) => text.replace(TIMESTAMP, time);

/**
 * The text of a line of the journal. Hearsay has its author's time.
 * @param {{text: string, time: string, signedAt?: string}} line
 */
export function seen(line) {
  if (!line.signedAt) return dated(line.text);
  return dated(`${line.text} (${line.signedAt === line.time ? 'dated' : `at ${line.signedAt}`} by the signer's clock)`);
}

/** A ledger entry's text in the page's terms, without the references to other entries. */
export function plain(text) {
  return dated(text).replace(/declared (.+) dead, based on .*/, 'marked $1 as offline');
}

/** `a, b, c and 5 more` */
export function some(names) {
  const shown = names.length <= MAX_NAMED ? names : [...names.slice(0, MAX_NAMED - 1), `${names.length - MAX_NAMED + 1} more`];
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

export function trip(member) {
  const millis = member.tunnel?.roundTripMillis ?? null;
  return millis === null ? '' : `${millis} ms`;
}

export function bytes(count) {
  let unit = 0;
  let rest = count;
  while (rest >= 999.5 && unit < UNITS.length - 1) {
    rest /= 1000;
    unit++;
  }
  return `${unit > 0 && rest < 9.95 ? rest.toFixed(1) : Math.round(rest)} ${UNITS[unit]}`;
}

/** From now on `ago` counts from this time; null is the present. */
export function lookFrom(time) {
  moment = time === null ? null : Date.parse(time);
}

/** How long ago a time is: `3 min`. */
export function ago(time, now = moment ?? Date.now()) {
  return span(Math.max(0, Math.round((now - Date.parse(time)) / 1000)));
}

/** A length of time in its largest unit, rounded down. */
export function span(seconds) {
  const [length, unit] = SPANS.find(([least]) => seconds >= least) ?? [1, 's'];
  return `${Math.floor(seconds / length)} ${unit}`;
}

/** A clause from the agent as a sentence. A first word that may be a name keeps its case. */
export function sentence(clause) {
  const text = clause.replace(/^(an?|the|this|that|these|no|not|nothing|another|only|it|its|all|each|what|there) /, (word) => word[0].toUpperCase() + word.slice(1));
  return /[.?]$/.test(text) ? text : `${text}.`;
}

export function count(number, one, many = `${one}s`) {
  return `${number} ${number === 1 ? one : many}`;
}

/** The short form of an entry's name, as in a terminal. */
export const shortEntry = (entry) => entry.slice(0, 8) + entry.slice(entry.indexOf('/'));

const collator = new Intl.Collator('en', { numeric: true });
export const byName = (a, b) => collator.compare(a.name, b.name) || (a.id < b.id ? -1 : 1);

/** The service in which an agent describes itself. */
const MESH = 'weft-mesh';

/** As the rules write them. */
export const tags = (holder) => (holder.tags ?? []).map((tag) => `tag:${tag}`);

export const offered = (member) => member.services.filter((service) => service.name !== MESH);

/** Empty if the member announces none. */
export const version = (member) => member.services.find((service) => service.name === MESH)?.attributes.version ?? '';

/** Who has decided something: its signer, or a device in the signer's console. */
export const decider = (signer, device) => (device ? `${device} via ${signer}` : signer);
