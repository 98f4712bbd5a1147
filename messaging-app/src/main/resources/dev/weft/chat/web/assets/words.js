// How things are said.

const clock = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit' });
const day = new Intl.DateTimeFormat(undefined, { weekday: 'long', day: 'numeric', month: 'long' });
const dayOfYear = new Intl.DateTimeFormat(undefined, { day: 'numeric', month: 'long', year: 'numeric' });
const exact = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });
const utf8 = new TextEncoder();

/** Of one message; a longer text goes as several, as the daemon does it. */
export const MAX_TEXT_BYTES = 4000;
export const MAX_PARTS = 16;

export function bytes(text) {
  return utf8.encode(text).length;
}

/** What to call a machine so that nobody else is meant: two may have the same name. */
export function nameOf(person, otherwise = 'somebody') {
  return person?.label || person?.name || otherwise;
}

/** Who uses a machine, where it is known; else the machine. */
export function whoOf(machine, otherwise = 'somebody') {
  return machine?.person || nameOf(machine, otherwise);
}

/** A machine where it matters which one of its user's it is. */
export function whereOf(machine, otherwise = 'somebody') {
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
  return clock.format(new Date(at));
}

export function exactTime(at) {
  return at ? exact.format(new Date(at)) : '';
}

export function dayOf(at) {
  const date = new Date(at);
  const today = new Date();
  if (sameDay(date, today)) return 'Today';
  today.setDate(today.getDate() - 1);
  if (sameDay(date, today)) return 'Yesterday';
  return (Date.now() - date < 300 * 86_400_000 ? day : dayOfYear).format(date);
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

export function count(number, one, many = `${one}s`) {
  return `${number} ${number === 1 ? one : many}`;
}

/** What became of an own message to everybody: [kind, words]. */
export function groupMark(marks) {
  if (!marks || marks.of === 0) return ['none', 'nobody else is here yet'];
  if (marks.stored >= marks.of) return ['all', marks.of === 1 ? 'stored by the other one' : `stored by all ${marks.of}`];
  const missing = names((marks.missing ?? []).map((one) => whereOf(one)), 2);
  const stored = `stored by ${marks.stored} of ${marks.of}`;
  return ['some', missing ? `${stored}, not yet by ${missing}` : stored];
}

const DIRECT = {
  queued: 'waiting',
  sent: 'sent, not confirmed',
  delivered: 'delivered',
  unknown: 'not known whether it arrived',
  expired: 'given up',
};

/** What became of an own direct message: [kind, words]. */
export function directMark(item) {
  const words = DIRECT[item.state] ?? item.state;
  const reason = item.state === 'delivered' || item.state === 'sent' ? '' : item.stateReason;
  return [item.state, reason ? `${words}: ${reason}` : words];
}

const EVENTS = {
  joined: 'joined',
  left: 'left',
  failed: 'cannot be reached',
  back: 'is back',
  revoked: 'was removed',
  replaced: 'was set up again and has a new key',
};

const MANY = {
  joined: ['joined', 'joined'],
  back: ['is back', 'are back'],
  away: ['was away for a while', 'were away for a while'],
  failed: ['cannot be reached', 'cannot be reached'],
  left: ['left', 'left'],
  revoked: ['was removed', 'were removed'],
  replaced: ['was set up again', 'were set up again'],
};

export function membership(item) {
  const words = EVENTS[item.event] ?? item.event;
  if (item.event === 'back' && item.reason) return item.reason.replace(/^it is back/, 'is back');
  return item.reason ? `${words}: ${item.reason}` : words;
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
  return [kind, member.forked ? `has signed two histories · ${text}` : text];
}

function standing(member) {
  const since = member.since ? ` since ${momentOf(member.since)}` : '';
  const when = member.since ? ` · ${momentOf(member.since)}` : '';
  if (member.status === 'left') return ['gone', `left${when}`];
  if (member.status === 'revoked') return ['gone', `removed${when}`];
  if (member.status === 'dead') return ['dead', member.reason || `no answer${since}`];
  if (member.status === 'suspect') return ['suspect', member.reason || 'is not responding right now'];
  if (member.self) return ['alive', 'this machine'];
  const chat = {
    connected: ['alive', 'connected'],
    connecting: ['waiting', 'connecting …'],
    unreachable: ['suspect', member.reason || 'its chat does not answer'],
    replaced: ['gone', 'set up again: its old key is no longer valid'],
    none: ['nochat', 'no chat there'],
  };
  return chat[member.chat] ?? ['nochat', member.chat ?? ''];
}
