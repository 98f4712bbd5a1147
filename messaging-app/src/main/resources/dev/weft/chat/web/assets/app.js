// Puts the page together.

import { Alerts } from './alerts.js';
import * as api from './api.js';
import { banners } from './banners.js';
import { Composer } from './composer.js';
import { GROUP } from './conversation.js';
import { byId, paced, say } from './dom.js';
import { explain } from './explain.js';
import { Finder } from './finder.js';
import { Mention } from './mention.js';
import { People, hasChat, isMuted, isThere, unreadOfGroup } from './people.js';
import { PersonDialog, SIGN } from './persons.js';
import { DRAW_PAUSE_MILLIS, Reader } from './reader.js';
import { RoomDialog, roomMembers, roomName } from './rooms.js';
import { followTogether } from './shared.js';
import { Timeline } from './timeline.js';
import { count, memberState, nameOf, whereOf, whoOf } from './words.js';

/** A break this short, such as a restart, alarms nobody. */
const ALARM_AFTER_MILLIS = 1_500;

const state = { status: null, members: [], rooms: [], connected: true, problem: '' };
let bannersShown = '';
let alarm = null;

const timeline = new Timeline(byId('items'), {
  open: (item) => void explain(byId('explain'), item),
  answer: (item) => composer.answer([item.id, `${whoOf(item.author)}: ${(item.replyTo?.answer ?? item.text).split('\n')[0]}`]),
  edit: (item) => {
    const begin = (first) => composer.edit(first, first.words ?? first.replyTo?.answer ?? first.text);
    if (item.continues) void api.explain(item.continues).then((told) => begin(told.item)).catch(failed);
    else begin(item);
  },
  takeBack: (item) => confirm('Delete this message for everyone?') && void api.takeBack(item.id).catch(failed),
  react: (item, emoji) => void api.react(item.id, emoji).catch(failed),
  want: (hash) => void api.wantFile(hash).catch(failed),
  drop: (hash) => void api.dropFile(hash).catch(failed),
  lead: (id) => void api.explain(id).then(({ item }) => goTo(item)).catch(failed),
});
const reader = new Reader({ log: byId('log'), newest: byId('newest'), timeline, failed });
const people = new People(byId('people'), (whose) => void choose(whose), {
  makeRoom: () => roomDialog.make(),
  own: () => personDialog.own(),
});
const roomDialog = new RoomDialog(byId('room'), { members: () => state.members, choose: (room) => void changed(room) });
const personDialog = new PersonDialog(byId('person'), { members: () => state.members, choose: (whose) => void choose(whose) });
const finder = new Finder(byId('query'), byId('found'), {
  choose: (item) => void goTo(item),
  toggled: (open) => { byId('logbox').hidden = open; },
});
const composer = new Composer(
  {
    form: byId('composer'), draft: byId('draft'), send: byId('send'), reach: byId('reach'), length: byId('length'), refused: byId('refused'),
    attached: { list: byId('attached'), pick: byId('attach'), input: byId('attach-input'), drop: document.body, draft: byId('draft') },
    answering: byId('answering'), answeringWhat: byId('answering-what'), unanswer: byId('unanswer'),
  },
  async (whose, text, [answered, , isEdit] = []) => {
    const item = isEdit ? await api.edit(answered, text) : await api.send(whose, text, answered);
    finder.close();
    if (!whose.startsWith(SIGN)) await reader.sent(item);
    // The first message to a person makes the conversation.
    else if (item.room) await changed({ members: [], ...item.room });
    else await choose(item.to.chatId);
  },
);

const alerts = new Alerts(
  {
    open: byId('bell'), dialog: byId('alerts'), state: byId('alerts-state'), here: byId('alerts-here'),
    quiet: byId('alerts-quiet'), loud: byId('alerts-loud'),
  },
  { choose: (whose) => void choose(whose), failed },
);
new Mention(byId('draft'), byId('mentions'), () => [
  ['all', 'everyone'],
  ...new Map(state.members.filter((member) => !member.self && !member.yours && hasChat(member) && isThere(member) && isHere(member))
    .map((member) => [whoOf(member), member.person ? `at ${nameOf(member)}` : memberState(member)[1]])),
]);

/** In a room only its members can be called. */
function isHere(member) {
  const room = roomOf(reader.whose);
  return !room || room.members.some((one) => one.chatId === member.chatId);
}

function failed(error) {
  if (error instanceof api.Refused && error.status === 401) lock('The token of this browser is no longer valid.');
  else if (!(error instanceof TypeError)) console.warn(error);
}

// ---- what is shown -------------------------------------------------------------------------------

function draw() {
  const { status, members, rooms } = state;
  const whose = reader.whose ?? GROUP;
  people.draw({ members, rooms, status, current: whose, isRead: reader.isRead });
  say(byId('network'), status?.network?.name ?? '');
  say(byId('link'), state.connected ? '' : 'offline');
  drawTitle(whose, members);
  drawBanners();
  drawUnread(whose);
  alerts.prefer(status?.preferences);
}

/** What nobody wants to be told of does not call from afar. */
function drawUnread(whose) {
  const { status, members, rooms } = state;
  const others = [...rooms.map((room) => room.id), ...members.filter((member) => member.chatId !== undefined).map((member) => member.chatId)];
  const calling = (some) => some.reduce((sum, one) => sum + (isMuted(one, status) ? 0 : unreadOf(one)), 0);
  const elsewhere = calling([GROUP, ...others].filter((one) => one !== whose));
  const toRead = elsewhere + (reader.isRead ? 0 : calling([whose]));
  const sign = status?.mentions > 0 && !(reader.isRead && whose === GROUP) ? '@' : '';
  byId('menu-unread').hidden = elsewhere <= 0;
  say(byId('menu-unread'), `${elsewhere}`);
  const news = toRead > 0 ? `(${sign}${toRead}) ` : sign && '(@) ';
  document.title = `${news}${status?.network?.name ?? 'Weft'} chat`;
}

function unreadOf(whose) {
  return whose === GROUP ? unreadOfGroup(state.status, state.members) : ((roomOf(whose) ?? memberOf(whose))?.unread ?? 0);
}

function memberOf(whose) {
  return state.members.find((member) => member.chatId === whose);
}

function roomOf(whose) {
  return state.rooms.find((room) => room.id === whose);
}

function drawRoom(room) {
  const { status } = state;
  const inside = room.members.map((member) => member.chatId);
  const others = state.members.filter((member) => !member.self && inside.includes(member.chatId) && isThere(member));
  const reached = others.filter((member) => memberState(member)[0] === 'alive' && member.rooms !== false).length;
  say(byId('title'), roomName(room));
  say(byId('subtitle'), room.with ? `at all machines of ${room.with} and yours, which alone can read it` : `${roomMembers(room)} · only members can read it`);
  say(byId('room-members'), room.with ? 'Machines' : 'Members');
  if (room.left) composer.close(room.id, `You ${room.removed ? 'were removed from' : 'have left'} this room. Its members can add you again.`);
  else if (status?.self?.out) composer.close(room.id, `Nothing that is written here reaches anybody: ${status.self.out}.`);
  else composer.aim(room.id, `Write to ${roomName(room)}`, others.length > reached ? `Reaches ${reached} of ${others.length} now, the others later.` : '');
}

function drawTitle(whose, members) {
  const { status } = state;
  const muted = isMuted(whose, status);
  byId('mute').ariaPressed = `${muted}`;
  say(byId('mute'), muted ? 'Muted' : 'Mute');
  byId('mute').title = muted ? 'Only mentions call you; click to be told of everything' : 'Be told of mentions only';
  const room = roomOf(whose);
  const isPerson = whose.startsWith(SIGN);
  byId('mute').hidden = isPerson;
  byId('room-members').hidden = !isPerson && (!room || room.left);
  if (room) {
    drawRoom(room);
    return;
  }
  if (isPerson) {
    const person = whose.slice(SIGN.length);
    say(byId('title'), person);
    say(byId('subtitle'), `at all machines of ${person}`);
    say(byId('room-members'), 'Machines');
    composer.aim(whose, `Write to ${person}`, '');
    return;
  }
  if (whose === GROUP) {
    const there = members.filter((member) => !member.self && isThere(member) && hasChat(member));
    const reached = there.filter((member) => memberState(member)[0] === 'alive').length;
    const others = there.length;
    say(byId('title'), 'Everyone');
    const known = others === 0 ? 'Nobody else has a chat here yet' : `${reached} of ${count(others, 'other')} reachable`;
    say(byId('subtitle'), status ? known : '');
    const out = status?.self?.out;
    if (out) composer.close(GROUP, `Nothing that is written here reaches anybody: ${out}.`);
    else composer.aim(GROUP, 'Write to everyone', others > reached ? `Reaches ${reached} of ${others} now, the others later.` : '');
    return;
  }
  const member = memberOf(whose);
  const name = whereOf(member);
  const [kind, words] = member ? memberState(member) : ['gone', 'no longer a member'];
  say(byId('title'), name);
  say(byId('subtitle'), `${words} · sealed: only this machine and ${name} can read it`);
  const out = status?.self?.out;
  if (kind === 'gone') composer.close(whose, `Nothing can be delivered to ${name} any more.`);
  else if (out) composer.close(whose, `Nothing that is written here reaches anybody: ${out}.`);
  else composer.aim(whose, `Write to ${name} alone`, kind === 'alive' ? '' : `Waits here until ${name} can be reached.`);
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

async function choose(whose) {
  openMenu(false);
  finder.close();
  const shown = reader.show(whose, unreadOf(whose));
  draw();
  if (!matchMedia('(pointer: coarse)').matches) composer.focus();
  await shown;
}

async function goTo(item) {
  const whose = item.room ? item.room.id : item.kind !== 'direct' ? GROUP : item.author?.self ? item.to?.chatId : item.author?.chatId;
  finder.close();
  const shown = reader.showAt(whose, item);
  draw();
  await shown;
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
    finder.close();
    openMenu(false);
    composer.focus();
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
  await refresh();
  if (reader.whose === null) await reader.show(GROUP, unreadOf(GROUP));
  else await reader.again();
  draw();
}

async function toggleMute() {
  const whose = reader.whose ?? GROUP;
  try {
    state.status = { ...state.status, preferences: await api.mute(whose, !isMuted(whose, state.status)) };
    draw();
  } catch (error) {
    failed(error);
  }
}

function told(name, data, isFirst) {
  if (name === 'item') reader.item(data);
  else if (name === 'item-gone') reader.gone(data.id);
  else if (name === 'read') reader.read(data);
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
  byId('room-members').addEventListener('click', members);
  byId('help').addEventListener('click', () => byId('keys').showModal());
  byId('log').addEventListener('keydown', pressedInLog);
  addEventListener('keydown', pressed);
  for (const dialog of document.querySelectorAll('dialog')) {
    dialog.addEventListener('click', (event) => event.target === dialog && dialog.close());
  }
  composer.aim(GROUP, 'Write to everyone', '');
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
else lock('This browser has not been let in yet.');
