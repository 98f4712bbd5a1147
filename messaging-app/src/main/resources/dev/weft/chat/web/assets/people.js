// The conversation with everybody, the rooms, and the members with their states.

import { aside, button, el, isolated } from './dom.js';
import { GROUP, SIGN } from './conversation.js';
import { hueOf } from './timeline.js';
import { together } from './unread.js';
import * as words from './words.js';

/** The best first. */
const KINDS = ['alive', 'waiting', 'suspect', 'dead', 'nochat'];
const OWN = 'Your machines';

export class People {
  #nav;
  #choose;
  #signature = '';
  #isRead = false;
  #actions;

  /** `choose(whose)` when a conversation is chosen; `makeRoom()` and `own()` when somebody wants a new room, or to name own machines. */
  constructor(nav, choose, actions) {
    this.#nav = nav;
    this.#choose = choose;
    this.#actions = actions;
    nav.addEventListener('keydown', (event) => this.#arrow(event));
  }

  draw({ members, rooms, status, current, isRead }) {
    const signature = JSON.stringify([members, rooms, status?.network, status?.group, isMuted(GROUP, status), current, isRead]);
    this.#isRead = isRead;
    if (signature === this.#signature) return;
    this.#signature = signature;
    const focused = document.activeElement?.dataset.whose;
    const parts = [this.#everyone(status, members, current), ...this.#rooms('Rooms', rooms.filter((room) => !room.left && !room.with), current)];
    for (const [title, some] of sections(persons(members, rooms, current))) {
      const list = el('ul', '', ...some.map((one) => el('li', '', one.machines ? this.#person(one, current) : this.#member(one, current))));
      parts.push(title === OWN ? this.#heading(title, 'Your machines', this.#actions.own) : el('h2', '', title), list);
    }
    const left = rooms.filter((room) => room.left);
    if (left.length > 0) parts.push(...this.#rooms('Former rooms', left, current));
    this.#nav.replaceChildren(...parts);
    if (focused) this.#nav.querySelector(`[data-whose="${CSS.escape(focused)}"]`)?.focus({ preventScroll: true });
  }

  /** Which conversations there are, from top to bottom. */
  conversations() {
    return [...this.#nav.querySelectorAll('button[data-whose]')].map((entry) => entry.dataset.whose);
  }

  #everyone(status, members, current) {
    const others = members.filter((member) => !member.self && isThere(member) && hasChat(member));
    const known = others.length === 0 ? 'No one else is here yet' : words.count(others.length + 1, 'machine');
    const text = status ? known : '';
    const sign = el('span', 'avatar everyone', '∗');
    sign.ariaHidden = 'true';
    const news = { ...status?.group, muted: isMuted(GROUP, status) };
    return this.#entry(GROUP, current, sign, 'Everyone', text, news);
  }

  #heading(title, purpose, act) {
    const add = button('plain add', act, '+', aside(purpose));
    add.title = purpose;
    return el('h2', '', title, add);
  }

  /** Somebody at whatever machines: one entry, and one conversation. */
  #person({ person, machines, room }, current) {
    const states = machines.map((machine) => [words.nameOf(machine), ...words.memberState(machine)]);
    const best = KINDS.find((kind) => states.some((state) => state[1] === kind)) ?? 'nochat';
    const face = el('span', `avatar hue${hueOf(person)}`, words.initials(person), el('span', `dot ${best}`));
    face.ariaHidden = 'true';
    const there = states.filter(([, kind]) => kind === 'alive').map(([name]) => name);
    const text = there.length > 0 ? `Online on ${words.names(there)}` : states.map(([name, , state]) => `${name}: ${state}`).join(' · ');
    return this.#entry(SIGN + person, current, face, person, text, { ...together([room, ...machines]), muted: room?.muted }, best);
  }

  #rooms(title, rooms, current) {
    return [title === 'Rooms' ? this.#heading(title, 'New room', this.#actions.makeRoom) : el('h2', '', title), el('ul', '', ...rooms.map((room) => {
      const face = el('span', `avatar hue${hueOf(room.id)}`, '#');
      face.ariaHidden = 'true';
      return el('li', '', this.#entry(room.id, current, face, words.nameOf(room), words.roomMembers(room), room));
    }))];
  }

  #member(member, current) {
    const [kind, text] = words.memberState(member);
    const face = el('span', `avatar hue${hueOf(member.chatId ?? member.name)}`, words.initials(member.name));
    const dot = el('span', `dot ${kind}`);
    face.append(dot);
    face.ariaHidden = 'true';
    const news = [
      member.givenUp > 0 && `${words.count(member.givenUp, 'message')} not delivered`,
      member.linked === 'asking' && 'Wants to link',
      member.queued > 0 && `${words.count(member.queued, 'message')} queued`,
      text,
    ];
    const queued = news.filter(Boolean).join(' · ');
    if (member.self || !hasChat(member)) {
      const row = el('div', `entry ${member.self ? 'self' : 'mute'}`, face, label(member.yours ? words.nameOf(member) : words.whereOf(member), queued, kind));
      return row;
    }
    return this.#entry(member.chatId, current, face, member.yours ? words.nameOf(member) : words.whereOf(member), queued, member, kind);
  }

  #entry(whose, current, face, name, text, { unread, mentions = 0, muted = false }, kind) {
    const entry = button('entry', () => this.#choose(whose), face, label(name, text, kind));
    entry.dataset.whose = whose;
    if (whose === current) entry.ariaCurrent = 'page';
    // What somebody is looking at is as good as read.
    if (unread > 0 && !(whose === current && this.#isRead)) {
      if (mentions > 0) entry.append(el('span', 'badge calls', '@', aside(` ${words.count(mentions, 'mention')} of you`)));
      entry.append(el('span', `badge${muted ? ' muted' : ''}`, `${unread > 99 ? '99+' : unread}`, aside(' unread')));
    }
    if (muted) entry.append(el('span', 'still', 'muted'));
    return entry;
  }

  #arrow(event) {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    const entries = [...this.#nav.querySelectorAll('button.entry')];
    const place = entries.indexOf(document.activeElement) + (event.key === 'ArrowDown' ? 1 : -1);
    if (place >= 0 && place < entries.length) entries[place].focus();
    event.preventDefault();
  }
}

function label(name, text, kind) {
  const state = el('span', `state ${kind ?? ''}`, text);
  state.title = text;
  return el('span', 'label', isolated(name, 'name'), state);
}

/** Whether only mentions are told of a conversation. */
export function isMuted(whose, status) {
  return status?.preferences?.muted?.includes(whose) === true;
}

export function hasChat(member) {
  return member.chatId !== undefined && member.chat !== 'none';
}

export function isThere(member) {
  return member.status !== 'left' && member.status !== 'revoked' && member.chat !== 'replaced';
}

/**
 * One entry for all machines of another person. A machine has its own, too, while messages to it are queued or
 * undelivered, while it is open, or when it is gone.
 */
function persons(members, rooms, current) {
  const found = new Map();
  const alone = members.filter((member) => {
    if (!member.person || member.yours || member.self || !isThere(member)) return true;
    found.set(member.person, [...(found.get(member.person) ?? []), member]);
    return member.queued > 0 || member.givenUp > 0 || member.chatId === current;
  });
  return [...alone, ...[...found].map(([person, machines]) => (
    { person, name: person, machines, room: rooms.find((room) => room.with === person && !room.left) }))];
}

function sections(entries) {
  const groups = { [OWN]: [], Online: [], Offline: [], 'No chat': [], 'Former members': [] };
  for (const member of entries) {
    const [kind] = words.memberState(member);
    if (member.machines) groups[member.machines.some((one) => words.memberState(one)[0] === 'alive') ? 'Online' : 'Offline'].push(member);
    else if (member.self || member.yours) groups[OWN].push(member);
    else if (!isThere(member)) groups['Former members'].push(member);
    else if (!hasChat(member)) groups['No chat'].push(member);
    else if (kind === 'alive') groups.Online.push(member);
    else groups.Offline.push(member);
  }
  const natural = new Intl.Collator(undefined, { numeric: true });
  return ['Online', 'Offline', 'No chat', 'Former members', OWN]
    .map((title) => [title, groups[title].sort((a, b) => natural.compare(a.name, b.name))])
    .filter(([, some]) => some.length > 0);
}
