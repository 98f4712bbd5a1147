// Puts the page together.

import { Alerts } from './alerts.js';
import * as api from './api.js';
import { banners } from './banners.js';
import { Composer } from './composer.js';
import { GROUP, SIGN, otherEnd } from './conversation.js';
import { byId, paced, say } from './dom.js';
import { Details } from './explain.js';
import { Finder, reveal } from './finder.js';
import { Mention } from './mention.js';
import { People, hasChat, isMuted, isThere } from './people.js';
import { PersonDialog } from './persons.js';
import { addressOf, moveTo, place } from './place.js';
import { DRAW_PAUSE_MILLIS, Reader } from './reader.js';
import { RoomDialog, roomName } from './rooms.js';
import { followTogether } from './shared.js';
import { Timeline } from './timeline.js';
import { together } from './unread.js';
import { cannotErase, count, memberState, nameOf, roomMembers, whereOf, whoOf } from './words.js';

/** A break this short, such as a restart, alarms nobody. */
const ALARM_AFTER_MILLIS = 1_500;

const state = { status: null, members: [], rooms: [], connected: true, problem: '' };
let bannersShown = '';
let alarm = null;

const details = new Details(byId('explain'));
const timeline = new Timeline(byId('items'), {
  open: (item) => void details.show(item, addressOf(conversationOf(item), item.id)),
  answer: reply,
  edit: (item) => void edit(item).catch(couldNot('edit the message')),
  remove: (item) => confirm(`Delete this message for everyone? ${cannotErase(item)}`.trim())
    && void api.remove(item.id).catch(couldNot('delete the message')),
  react: (item, emoji) => void api.react(item.id, emoji).catch(couldNot('react')),
  want: (hash) => void api.wantFile(hash).catch(couldNot('download the file')),
  drop: (hash) => void api.dropFile(hash).catch(couldNot('remove the file')),
  lead: (id) => void api.explain(id).then(({ item }) => goTo(item)).catch(couldNot('show the message')),
});
const reader = new Reader({
  log: byId('log'), newest: byId('newest'), earlier: byId('earlier'), allRead: byId('all-read'), problem: byId('unloaded'),
  timeline, failed, pointed: () => drawSoon(),
});
const people = new People(byId('people'), (whose) => void choose(whose), {
  makeRoom: () => roomDialog.make(),
  own: () => personDialog.own(),
});
const roomDialog = new RoomDialog(byId('room'), { members: () => state.members, choose: (room) => void changed(room) });
const personDialog = new PersonDialog(byId('person'), { members: () => state.members, choose: (whose) => void choose(whose) });
const finder = new Finder(byId('query'), byId('found'), {
  choose: async (item, hit) => {
    await goTo(item);
    const text = timeline.element(item.id)?.querySelector('.text');
    if (text) reveal(text, hit);
  },
  toggled: (open) => { byId('logbox').hidden = open; },
});
const composer = new Composer(
  {
    form: byId('composer'), draft: byId('draft'), send: byId('send'), reach: byId('reach'), length: byId('length'), refused: byId('refused'),
    attached: { list: byId('attached'), pick: byId('attach'), input: byId('attach-input'), drop: document.body, draft: byId('draft') },
    answering: byId('answering'), answeringWhat: byId('answering-what'), unanswer: byId('unanswer'), outbox: byId('outbox'),
  },
  async ({ whose, text, files, reply, editOf }) => {
    const item = editOf ? await api.edit(editOf.id, text)
      : await api.send(reply?.to ?? whose, [text, ...files.map((file) => file.link)].filter(Boolean).join('\n'), reply?.id);
    // The user may have moved on meanwhile.
    if (!editOf && whose === reader.whose) void reader.sent(item);
  },
);

const alerts = new Alerts(
  {
    open: byId('bell'), dialog: byId('alerts'), state: byId('alerts-state'), here: byId('alerts-here'),
    quiet: byId('alerts-quiet'), loud: byId('alerts-loud'),
  },
  { choose: (whose) => void choose(whose), failed: couldNot('change the notifications') },
);
new Mention(byId('draft'), byId('mentions'), () => [
  ['all', 'everyone'],
  ...new Map(state.members.filter((member) => !member.self && !member.yours && hasChat(member) && isThere(member) && isHere(member))
    .map((member) => [whoOf(member), member.person ? `on ${nameOf(member)}` : memberState(member)[1]])),
]);

/** In a room only its members can be called. */
function isHere(member) {
  const room = roomOf(reader.whose);
  return !room || room.members.some((one) => one.chatId === member.chatId);
}

function failed(error) {
  if (error instanceof api.Refused && error.status === 401) lock('This browser\'s token is no longer valid.');
  else if (!(error instanceof TypeError)) console.warn(error);
}

/** Reports the failure of something that the user asked for. */
function couldNot(what) {
  return (error) => {
    failed(error);
    composer.refuse(`Could not ${what}: ${api.reasonOf(error)}`);
  };
}

/** A reply goes to whoever got the message. In a person's conversation, that may be just one of their machines. */
function reply(item) {
  const machine = item.kind === 'direct' && reader.whose.startsWith(SIGN) ? otherEnd(item) : null;
  const only = machine ? ` (goes only to ${nameOf(machine)})` : '';
  composer.reply(item, `Reply to ${whoOf(item.author)}${only}`, machine?.chatId);
}

/** The first part of a long text has the words of all parts. */
async function edit(item) {
  const { whose } = reader;
  const first = item.continues ? (await api.explain(item.continues)).item : item;
  if (whose === reader.whose) composer.edit(first);
}

// ---- what is shown -------------------------------------------------------------------------------

function draw() {
  const { status, members, rooms } = state;
  const whose = reader.whose ?? place().whose;
  reader.report(together(partsOf(whose).map(newsOf)));
  people.draw({ members, rooms, status, current: whose, isRead: reader.isRead });
  say(byId('network'), status?.network?.name ?? '');
  say(byId('link'), state.connected ? '' : 'Disconnected');
  if (reader.whose !== null) drawTitle(whose, members);
  timeline.close(byId('draft').disabled);
  drawBanners();
  drawUnread(whose);
  alerts.prefer(status?.preferences);
}

/** Of a muted conversation, only mentions call from afar. */
function drawUnread(whose) {
  const { status, members, rooms } = state;
  const all = [GROUP, ...rooms.map((room) => room.id), ...members.flatMap((member) => member.chatId ?? [])];
  const calling = (some) => {
    const { unread, mentions } = together(some.map((one) => (
      isMuted(one, status) ? { ...newsOf(one), unread: newsOf(one)?.mentions } : newsOf(one))));
    return unread > 0 ? `${mentions > 0 ? '@' : ''}${unread}` : '';
  };
  const elsewhere = calling(all.filter((one) => !partsOf(whose).includes(one)));
  const toRead = reader.isRead ? elsewhere : calling(all);
  byId('menu-unread').hidden = elsewhere === '';
  say(byId('menu-unread'), elsewhere);
  document.title = `${toRead && `(${toRead}) `}${status?.network?.name ?? 'Weft'} chat`;
}

/** A person's conversation holds the room with that person, and the direct messages with each of their machines. */
function partsOf(whose) {
  if (!whose.startsWith(SIGN)) return [whose];
  const machines = state.members.filter((member) => member.person === whose.slice(SIGN.length));
  return [roomOf(whose)?.id, ...machines.map((member) => member.chatId)].filter(Boolean);
}

/** @param {string} whose @returns {import('./unread.js').News | undefined} */
function newsOf(whose) {
  return whose === GROUP ? state.status?.group : roomOf(whose) ?? memberOf(whose);
}

function memberOf(whose) {
  return state.members.find((member) => member.chatId === whose);
}

function roomOf(whose) {
  return state.rooms.find((room) => room.id === whose || (room.with && !room.left && SIGN + room.with === whose));
}

/** The room with a person has the same address as that person, which is there before the room is. */
function usual(whose) {
  const room = roomOf(whose);
  return room?.with && !room.left ? SIGN + room.with : whose;
}

function conversationOf(item) {
  if (item.room) return usual(item.room.id);
  if (item.kind !== 'direct') return GROUP;
  const other = otherEnd(item);
  return other.person && !other.yours ? SIGN + other.person : other.chatId;
}

/** Whether the daemon can only be read, as on a full disk. Who is online is then unknown. */
const isStopped = () => state.status?.ready === false && Boolean(state.status.failure);

/** Aims the text box, unless this machine can no longer send anything. */
function aim(whose, to, reach) {
  const out = state.status?.self?.out;
  if (out) composer.close(whose, `You cannot send messages: ${out}.`);
  else composer.aim(whose, to, reach);
}

const later = (offline) => (offline > 0 && !isStopped() ? `${count(offline, 'offline machine')} will get it later.` : '');

function drawRoom(whose, room) {
  const inside = room.members.map((member) => member.chatId);
  const others = state.members.filter((member) => !member.self && inside.includes(member.chatId) && isThere(member));
  const reached = others.filter((member) => memberState(member)[0] === 'alive').length;
  say(byId('title'), roomName(room));
  say(byId('subtitle'), room.with ? `Private to you and ${room.with}, on all your machines` : `Private to ${roomMembers(room)}`);
  say(byId('room-members'), room.with ? 'Machines' : 'Members');
  if (room.left) composer.close(whose, `You ${room.removed ? 'were removed from' : 'have left'} this room. Its members can add you again.`);
  else aim(whose, roomName(room), later(others.length - reached));
}

function drawTitle(whose, members) {
  const room = roomOf(whose);
  const muted = isMuted(room?.id ?? whose, state.status);
  byId('mute').ariaPressed = `${muted}`;
  say(byId('mute'), muted ? 'Muted' : 'Mute');
  byId('mute').title = muted ? 'Only mentions notify you. Click to unmute.' : 'Notify only for mentions';
  const isPerson = whose.startsWith(SIGN);
  byId('mute').hidden = isPerson && !room;
  byId('room-members').hidden = !isPerson && (!room || room.left);
  if (room) {
    drawRoom(whose, room);
  } else if (isPerson) {
    const person = whose.slice(SIGN.length);
    say(byId('title'), person);
    say(byId('subtitle'), `Private to you and ${person}, on all your machines`);
    say(byId('room-members'), 'Machines');
    aim(whose, person, '');
  } else if (whose === GROUP) {
    const there = members.filter((member) => !member.self && isThere(member) && hasChat(member));
    const reached = there.filter((member) => memberState(member)[0] === 'alive').length;
    say(byId('title'), 'Everyone');
    say(byId('subtitle'), isStopped() ? '' : there.length === 0 ? 'No one else is here yet' : `${reached} of ${count(there.length, 'other')} online`);
    aim(GROUP, 'Everyone', later(there.length - reached));
  } else {
    drawMachine(whose, memberOf(whose));
  }
}

function drawMachine(whose, member) {
  if (!member) {
    say(byId('title'), 'Unknown conversation');
    say(byId('subtitle'), '');
    composer.close(whose, 'This machine knows no such room or member.');
    return;
  }
  const name = whereOf(member);
  const [kind, words] = memberState(member);
  say(byId('title'), name);
  say(byId('subtitle'), `${words} · Private to this machine and ${name}`);
  if (kind === 'gone') composer.close(whose, `Messages can no longer be delivered to ${name}.`);
  else aim(whose, name, kind === 'alive' || isStopped() ? '' : `Messages are queued until ${name} is back online.`);
}

function drawBanners() {
  const all = banners(state);
  const text = all.map((one) => one.className + one.textContent).join('\n');
  if (text === bannersShown) return;
  bannersShown = text;
  byId('banners').replaceChildren(...all);
}

function connection(connected, problem = '') {
  state.problem = problem;
  const change = () => {
    clearTimeout(alarm);
    alarm = null;
    state.connected = connected;
    composer.able(connected);
    draw();
  };
  if (connected || !state.connected) change();
  else alarm ??= setTimeout(change, ALARM_AFTER_MILLIS);
}

function lock(why) {
  byId('app').hidden = true;
  byId('locked').hidden = false;
  say(byId('locked-why'), why);
}

// ---- where the reader goes -----------------------------------------------------------------------

/** `isNew` is false when the address leads here already. */
async function choose(wanted, isNew = true) {
  const whose = usual(wanted);
  moveTo(whose, null, isNew);
  openMenu(false);
  finder.close();
  const shown = reader.show(whose);
  draw();
  if (!matchMedia('(pointer: coarse)').matches) composer.focus();
  await shown;
}

async function goTo(item, isNew = true) {
  const whose = conversationOf(item);
  moveTo(whose, item.id, isNew);
  finder.close();
  const shown = reader.showAt(whose, item.order);
  draw();
  await shown;
}

/** Shows what the address names. The conversation comes first, so that the text box never points anywhere else. */
async function followAddress() {
  const { whose, message } = place();
  void choose(whose, false);
  if (message === null) return;
  const here = location.href;
  try {
    const { item } = await api.explain(message);
    if (location.href === here) await goTo(item, false);
  } catch (error) {
    couldNot('show the message')(error);
  }
}

/** Who is in a conversation: machines of a person, or members of a room. */
function members() {
  const room = roomOf(reader.whose);
  const person = room ? room.with : reader.whose.slice(SIGN.length);
  if (person) personDialog.of(person);
  else roomDialog.change(room);
}

/** A room was made, or somebody was added, or this machine left it. */
async function changed(room) {
  state.rooms = [...state.rooms.filter((one) => one.id !== room.id), { unread: 0, ...room }];
  await choose(room.id);
}

function neighbour(step) {
  const all = people.conversations();
  const next = all[all.indexOf(reader.whose) + step];
  if (next) void choose(next);
}

function openMenu(open) {
  byId('app').classList.add('menu-moves');
  byId('app').classList.toggle('menu-open', open);
  byId('menu').ariaExpanded = `${open}`;
  byId('shade').hidden = !open;
  document.querySelector('.main').inert = open;
  if (open) byId('people').querySelector('button')?.focus();
}

function pressed(event) {
  const dialogOpen = document.querySelector('dialog[open]') !== null;
  if (dialogOpen) return;
  const writing = event.target.matches?.('input, textarea');
  const control = event.ctrlKey || event.metaKey;
  if ((control && event.key.toLowerCase() === 'k') || (!writing && !control && event.key === '/')) {
    event.preventDefault();
    byId('query').select();
    byId('query').focus();
  } else if (event.altKey && (event.key === 'ArrowUp' || event.key === 'ArrowDown')) {
    event.preventDefault();
    neighbour(event.key === 'ArrowUp' ? -1 : 1);
  } else if (!writing && event.key === '?') {
    byId('keys').showModal();
  } else if (event.key === 'Escape') {
    const isBusy = finder.open || byId('app').classList.contains('menu-open');
    finder.close();
    openMenu(false);
    if (isBusy || event.isComposing) composer.focus();
    else composer.cancel();
  } else if (event.key === 'ArrowUp' && event.target === byId('draft') && event.target.value === '') {
    event.preventDefault();
    reader.step(-1);
  }
}

function pressedInLog(event) {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
    event.preventDefault();
    reader.step(event.key === 'ArrowUp' ? -1 : 1);
  } else if (event.key === 'End') {
    event.preventDefault();
    void reader.toNewest();
  }
}

// ---- what the daemon tells -----------------------------------------------------------------------

async function refresh() {
  try {
    const [status, { members }, { rooms }] = await Promise.all([api.status(), api.members(), api.rooms()]);
    state.status = status;
    state.members = members;
    state.rooms = rooms;
    draw();
  } catch (error) {
    failed(error);
  }
}

async function reload() {
  finder.again();
  for (const id of [...composer.subjects, ...details.subjects]) {
    // A message that has expired is as gone as a deleted one.
    api.explain(id).then(({ item }) => revise(item), (error) => (
      error.status === 404 ? revise({ id, kind: 'message', text: '(not available)', takenBack: true }) : failed(error)));
  }
  await refresh();
  if (reader.whose === null) await followAddress();
  else await reader.again();
  draw();
}

/** @param {{id: string}} item that is new or has changed; these parts show it outside of its conversation */
function revise(item) {
  for (const part of [composer, finder, details, alerts]) part.revise(item);
}

async function toggleMute() {
  const whose = roomOf(reader.whose)?.id ?? reader.whose ?? GROUP;
  try {
    state.status = { ...state.status, preferences: await api.mute(whose, !isMuted(whose, state.status)) };
    draw();
  } catch (error) {
    couldNot('change the notifications')(error);
  }
}

function told(name, data, isFirst) {
  if (name === 'item') {
    reader.item(data);
    revise(data);
  } else if (name === 'item-gone') reader.gone(data.id);
  else if (name === 'expired') reader.expired(data);
  else if (name === 'read' || name === 'shown') reader.read(data);
  else if (name === 'notification') {
    if (isFirst) alerts.told(data);
  } else if (name === 'members') state.members = data.members;
  else if (name === 'rooms') state.rooms = data.rooms;
  else if (name === 'status') state.status = data;
  else if (name === 'reset') void reload();
  drawSoon();
}

const drawSoon = paced(DRAW_PAUSE_MILLIS, draw);

function start() {
  byId('app').hidden = false;
  byId('menu').addEventListener('click', () => openMenu(!byId('app').classList.contains('menu-open')));
  byId('shade').addEventListener('click', () => openMenu(false));
  byId('mute').addEventListener('click', () => void toggleMute());
  byId('all-read').addEventListener('click', () => void api.markAllRead(reader.whose).catch(couldNot('mark the messages as read')));
  byId('room-members').addEventListener('click', members);
  byId('help').addEventListener('click', () => byId('keys').showModal());
  byId('log').addEventListener('keydown', pressedInLog);
  addEventListener('keydown', pressed);
  for (const dialog of document.querySelectorAll('dialog')) {
    dialog.addEventListener('click', (event) => event.target === dialog && dialog.close());
  }
  // A new token after the "#" reloads the page instead.
  addEventListener('popstate', () => reader.whose !== null && location.hash === '' && void followAddress());
  composer.aim(place().whose, place().whose === GROUP ? 'Everyone' : 'this conversation', '');
  if (!matchMedia('(pointer: coarse)').matches) composer.focus();
  void followTogether({
    opened: (resumed) => {
      connection(true);
      void (resumed ? refresh() : reload());
    },
    told,
    lost: (error) => {
      failed(error);
      connection(false, error instanceof api.Refused ? error.message : '');
    },
  });
}

for (const name of ['focus', 'blur']) addEventListener(name, () => state.status && draw());
addEventListener('hashchange', () => api.takeToken() && location.reload());
api.takeToken();
if (api.hasToken()) start();
else lock('This browser is not signed in yet.');
