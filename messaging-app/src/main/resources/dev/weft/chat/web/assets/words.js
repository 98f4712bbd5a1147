// How things are said.

import { time } from './time.js';

const utf8 = new TextEncoder();

/** Of one message; a longer text goes as several, as the daemon does it. */
export const MAX_TEXT_BYTES = 4000;
export const MAX_PARTS = 16;

export function bytes(text) {
  return utf8.encode(text).length;
}

/** What to call a machine so that nobody else is meant: two may have the same name. */
export function nameOf(person, otherwise = 'someone') {
  return person?.label || person?.name || otherwise;
}

/** Who uses a machine, where it is known; else the machine. */
export function whoOf(machine, otherwise = 'someone') {
  return machine?.person || nameOf(machine, otherwise);
}

/** A machine where it matters which one of its user's it is. */
export function whereOf(machine, otherwise = 'someone') {
  const name = nameOf(machine, otherwise);
  return machine?.person && machine.person !== name ? `${machine.person} (${name})` : name;
}

/** The reactions that the daemon accepts. */
export const REACTIONS = ['👍', '❤️', '😂', '🎉', '👀', '✅'];

/** Whether somebody said it. */
export function isTalk(item) {
  return ['message', 'direct', 'room'].includes(item.kind);
}

export function timeOf(at) {
  return time(at).slice(11, 16);
}

export function exactTime(at) {
  return at ? time(at) : '';
}

export function dayOf(at) {
  const date = new Date(at);
  const today = new Date();
  if (sameDay(date, today)) return 'Today';
  today.setDate(today.getDate() - 1);
  if (sameDay(date, today)) return 'Yesterday';
  return time(at).slice(0, 10);
}

/** The time alone today, else with its day. */
export function momentOf(at) {
  if (!at) return '';
  return sameDay(new Date(at), new Date()) ? timeOf(at) : `${dayOf(at)} ${timeOf(at)}`;
}

export function sameDay(a, b) {
  return new Date(a).toDateString() === new Date(b).toDateString();
}

/** What stands for a name where there is little room: "B" for beta, "N2" for node2. */
export function initials(name) {
  const number = /\d{1,2}$/.exec(name)?.[0] ?? '';
  return ([...name][0] ?? '?').toUpperCase() + (number === name ? '' : number);
}

/** "a", "a and b", "a, b and 3 others". */
export function names(list, most = 3) {
  if (list.length === 0) return '';
  if (list.length === 1) return list[0];
  const shown = list.length <= most ? list.slice(0, -1) : list.slice(0, most);
  const last = list.length <= most ? list.at(-1) : `${list.length - most} ${list.length === most + 1 ? 'other' : 'others'}`;
  return `${shown.join(', ')} and ${last}`;
}

/** "you, beta and gamma". */
export function roomMembers(room, most = 6) {
  const others = [...new Set(room.members.filter((member) => !member.self && !member.yours).map((member) => whoOf(member)))].sort();
  return names([...(room.left ? [] : ['you']), ...others], most);
}

export function count(number, one, many = `${one}s`) {
  return `${number} ${number === 1 ? one : many}`;
}

/** What became of an own message to everybody: [kind, words]. */
function groupMark(marks) {
  if (!marks || marks.of === 0) return ['none', 'No one else is here yet'];
  if (marks.stored >= marks.of) return ['all', 'Delivered'];
  const missing = names((marks.missing ?? []).map((one) => whereOf(one)), 2);
  const stored = `Delivered to ${marks.stored} of ${marks.of}`;
  return ['some', missing ? `${stored} · waiting for ${missing}` : stored];
}

const DIRECT = {
  queued: 'Queued',
  sent: 'Sent',
  delivered: 'Delivered',
  unknown: 'Unconfirmed',
  expired: 'Not delivered',
};

/** What became of an own direct message: [kind, words]. */
function directMark(item) {
  const words = DIRECT[item.state] ?? item.state;
  const reason = item.state === 'delivered' || item.state === 'sent' ? '' : item.stateReason;
  return [item.state, reason ? `${words}: ${reason}` : words];
}

/**
 * What became of an own message, or of its deletion: [kind, words]; null if nothing is known.
 * @param {{state?: string, marks?: object, deletion?: object}} item
 * @returns {[string, string] | null}
 */
export function mark(item) {
  const sent = item.deletion ?? item;
  if (!sent.state && !sent.marks) return null;
  const [kind, text] = sent.state ? directMark(sent) : groupMark(sent.marks);
  return [kind, item.deletion && kind !== 'none' ? `Deletion ${text[0].toLowerCase()}${text.slice(1)}` : text];
}

/** @param {{cannotErase?: string[]}} item @returns {string} empty if all of its recipients can erase it */
export function cannotErase(item) {
  return item.cannotErase ? `${names(item.cannotErase, 9)} cannot erase it: older chats only hide it.` : '';
}

const EVENTS = {
  joined: 'joined',
  left: 'left',
  failed: 'went offline',
  back: 'is back online',
  revoked: 'was removed',
  replaced: 'was reinstalled',
};

const MANY = {
  joined: ['joined', 'joined'],
  back: ['is back online', 'are back online'],
  away: ['was offline for a while', 'were offline for a while'],
  failed: ['went offline', 'went offline'],
  left: ['left', 'left'],
  revoked: ['was removed', 'were removed'],
  replaced: ['was reinstalled', 'were reinstalled'],
};

/** The reason is in the event's details. */
export function membership(item) {
  return EVENTS[item.event] ?? item.event;
}

/** What happened to several members, one after the other, as it stands at the end. */
export function changes(items) {
  const last = new Map();
  for (const item of items) {
    const name = nameOf(item.member);
    last.set(name, item.event === 'back' && last.has(name) ? 'away' : item.event);
  }
  return Object.entries(MANY)
    .map(([event, [one, many]]) => {
      const who = [...last].filter(([, what]) => what === event).map(([name]) => name);
      return who.length > 0 && `${names(who, 3)} ${who.length === 1 ? one : many}`;
    })
    .filter(Boolean)
    .join(' · ');
}

export function gap(item) {
  if (item.text) return item.text;
  const missing = item.last - item.first + 1;
  const range = item.first === item.last ? `${item.first}` : `${item.first}–${item.last}`;
  return `${missing} missing from ${whereOf(item.author)}, ${range}: ${item.state}`;
}

/** A member's state: [kind, words]. */
export function memberState(member) {
  const [kind, text] = standing(member);
  return [kind, member.forked ? `${text} · cloned or restored from a backup` : text];
}

function standing(member) {
  const when = member.since ? ` · ${momentOf(member.since)}` : '';
  if (member.status === 'left') return ['gone', `Left${when}`];
  if (member.status === 'revoked') return ['gone', `Removed${when}`];
  if (member.planned) return member.planned === 'restarting' ? ['waiting', 'Restarting …'] : ['dead', `Stopped${when}`];
  if (member.status === 'dead') return ['dead', member.since ? `Last seen ${momentOf(member.since)}` : 'Offline'];
  if (member.status === 'suspect') return ['suspect', 'Not responding'];
  if (member.self) return ['alive', 'This machine'];
  const chat = {
    connected: ['alive', 'Online'],
    connecting: ['waiting', 'Connecting …'],
    unreachable: ['suspect', member.reason || 'Chat not responding'],
    replaced: ['gone', 'Reinstalled'],
    none: ['nochat', 'Chat not running'],
  };
  return chat[member.chat] ?? ['nochat', member.chat ?? ''];
}
