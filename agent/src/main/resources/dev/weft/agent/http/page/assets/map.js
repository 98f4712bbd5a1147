// The map: members, the tunnels that they report, and the networks, exits and guests behind them.
// Lines are SVG. Members are buttons on top of it, so that the browser cuts long names short and keeps the focus.

import { SELF } from './access.js';
import { button, defused, el, isolated, say } from './dom.js';
import { read } from './live.js';
import { layOut } from './map-layout.js';
import * as words from './words.js';

const SVG = 'http://www.w3.org/2000/svg';
/** Each survey asks some members, and returns the answers to the earlier ones. */
const FIRST_PAUSES_MILLIS = [400, 800, 2_000];
const PAUSE_MILLIS = 20_000;
/** With more members, only one member's direct tunnels are drawn. */
const MAX_MESHED = 12;
const MAX_LINES = 600;
/** More lines of one kind are drawn faintly, and without a cross. */
const MAX_BOLD = 24;
/** Of routes, and of guests, at one member. */
const MAX_LEAVES = 3;
/** In one sentence. */
const MAX_NAMED = 6;
const MAX_RELAYS_NAMED = 3;

/** Where the two ends of a tunnel disagree, the first of these counts. */
const STATES = ['down', 'relayed', 'up'];
const TUNNELS = { up: 'Direct', relayed: 'Relayed', down: 'Down' };
const MARKS = { alive: 'Online', suspect: 'Not responding', dead: 'Offline', untold: 'No report' };
const ROUTES = {
  unapproved: ['doubt', 'awaits approval'],
  blocked: ['bad', 'blocked'],
  unreachable: ['bad', 'unreachable'],
  carrying: ['good', 'in use'],
  standby: ['neutral', 'stands by'],
  local: ['neutral', 'reached locally'],
  declined: ['neutral', 'declined here'],
};
const GUESTS = { expired: 'expired', outdated: 'gateway has moved', stranded: 'gateway lost its key' };
const LEVELS = ['doubt', 'bad', 'good', 'neutral'];
const ICONS = {
  member: 'M5 5h14v10H5zM9 19h6M12 15v4',
  dead: 'M7 7l10 10M17 7 7 17',
  lan: 'M9 3h6v5H9zM3 16h6v5H3zM15 16h6v5h-6zM12 8v4M6 16v-4h12v4',
  exit: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18M3 12h18M12 3c-5 5-5 13 0 18M12 3c5 5 5 13 0 18',
  guest: 'M9 3h6a2 2 0 0 1 2 2v14a2 2 0 0 1-2 2H9a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2M11 18h2',
};

export function mount(root, { open }) {
  const map = new NetworkMap(root, open);
  return (news) => map.show(news);
}

class NetworkMap {
  #headline = el('h1');
  #told = el('p', 'soft');
  #lines = svg('svg', { class: 'map-lines', 'aria-hidden': 'true' });
  #leaves = el('div');
  #seats = el('div');
  #stage = el('div', 'map-stage', this.#lines, this.#leaves, this.#seats);
  #sentences = el('p');
  #actions = el('div', 'map-actions');
  #buttons = new Map();
  #members = [];
  #guests = [];
  #routes = [];
  #reports = new Map();
  /** Those who were online at the last survey: a report's usual state says nothing about others. */
  #surveyed = new Set();
  #failure = '';
  #isSurveying = false;
  #selected = null;

  constructor(root, open) {
    Object.assign(this.#seats, { role: 'group', ariaLabel: 'Members. Use the arrow keys to select one.' });
    this.#leaves.ariaHidden = 'true';
    this.#sentences.role = 'status';
    this.#actions.append(button('quiet', () => open(this.#selected), 'Details'), button('quiet', () => this.#clear(), 'Show all'));
    root.append(el('section', 'map', el('header', '', el('div', '', this.#headline, this.#told), legend()), this.#stage,
      el('div', 'map-caption', this.#sentences, this.#actions)));
    root.addEventListener('keydown', (event) => this.#press(event));
    this.#lines.addEventListener('click', () => this.#select(null));
    // Drawing changes the height, which an observer must not do to what it observes.
    new ResizeObserver(() => requestAnimationFrame(() => this.#draw())).observe(root);
  }

  show({ members, guests, routes }) {
    this.#members = members.filter((member) => !words.isGone(member)).sort((a, b) => b.self - a.self || words.byName(a, b));
    this.#guests = guests;
    this.#routes = routes.routes;
    this.#draw();
    if (!this.#isSurveying) this.#survey();
  }

  async #survey() {
    this.#isSurveying = true;
    for (let round = 0; !document.hidden && this.#stage.checkVisibility(); round++) {
      const { reports = [] } = await this.#ask();
      this.#surveyed = new Set(this.#members.filter((member) => member.status !== 'dead').map((member) => member.id));
      this.#reports = new Map(reports.map((report) => [report.id, report]));
      this.#draw();
      await new Promise((resume) => setTimeout(resume, FIRST_PAUSES_MILLIS[round] ?? PAUSE_MILLIS));
    }
    this.#isSurveying = false;
  }

  /** After a failure the answer is empty, so that nothing old passes for the present. */
  async #ask() {
    try {
      const answer = await read('/v1/tunnels');
      this.#failure = '';
      return answer;
    } catch (error) {
      this.#failure = `Could not load the tunnels: ${error.message}.`;
      return {};
    }
  }

  #select(id) {
    this.#selected = id;
    this.#draw();
  }

  #clear() {
    this.#buttons.get(this.#selected)?.focus({ preventScroll: true });
    this.#select(null);
  }

  #press(event) {
    if (event.key === 'Escape' && this.#selected !== null) this.#clear();
    const at = this.#members.findIndex((member) => member.id === event.target.dataset.id);
    const last = this.#members.length - 1;
    const to = { ArrowDown: at + 1, ArrowRight: at + 1, ArrowUp: at - 1, ArrowLeft: at - 1, Home: 0, End: last }[event.key];
    if (at < 0 || to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const { id } = this.#members.at(to > last ? 0 : to);
    this.#select(id);
    this.#buttons.get(id).focus();
  }

  #hasReported(member) {
    return member.self || (member.status !== 'dead' && this.#reports.has(member.id));
  }

  /** What one member says of its tunnel to another. This machine's own state is at hand, and newer than its report. */
  #claim(from, to) {
    if (from.self) return { state: to.tunnel?.state, relay: to.tunnel?.relay?.id };
    if (!this.#hasReported(from) || to.status === 'dead' || !this.#surveyed.has(to.id)) return {};
    const { usual, others, relays } = this.#reports.get(from.id);
    return relays[to.id] ? { state: 'relayed', relay: relays[to.id] } : { state: others[to.id] ?? usual };
  }

  /** The tunnels that an end has reported as direct, relayed or down. */
  #tunnels() {
    const byId = new Map(this.#members.map((member) => [member.id, member]));
    return this.#members.flatMap((a, place) => this.#members.slice(place + 1).flatMap((b) => {
      const claims = [this.#claim(a, b), this.#claim(b, a)];
      const state = STATES.find((one) => claims.some((claim) => claim.state === one));
      return state ? [{ ends: [a, b], state, relay: byId.get(claims.find((claim) => claim.state === state).relay) }] : [];
    }));
  }

  #draw() {
    const width = this.#stage.clientWidth;
    if (width === 0 || this.#members.length === 0) return;
    const selected = this.#members.find((member) => member.id === this.#selected);
    this.#selected = selected?.id ?? null;
    const tunnels = this.#tunnels();
    const behind = this.#members.map((member) => ({
      routes: this.#routes.filter((route) => route.router.id === member.id).map((route) => routeLeaf(route, this.#routes)),
      guests: this.#guests.filter((guest) => guest.gateway.id === member.id).map(guestLeaf),
    }));
    const leaves = behind.map(({ routes, guests }) => [...fold(routes, 'lan', 'route'), ...fold(guests, 'guest', 'guest')]);
    const layout = layOut(leaves.map((some) => some.length), width);
    const isMeshed = this.#members.length <= MAX_MESHED;
    const wanted = tunnels.filter(({ ends, state, relay }) => (selected ? ends.includes(selected) || relay === selected
      : isMeshed || state !== 'up' || ends[0].self));

    this.#stage.dataset.scale = layout.scale;
    this.#stage.style.height = `${layout.height}px`;
    this.#drawMembers(layout, tunnels, selected ? new Set([selected, ...wanted.flatMap(({ ends, relay }) => [...ends, relay])]) : null);
    const stems = this.#drawLeaves(layout, leaves, selected);
    const lines = this.#legs(wanted, selected);
    this.#drawLines(layout, lines.slice(-MAX_LINES), stems, selected);

    const reported = this.#members.filter((member) => this.#hasReported(member)).length;
    const counts = STATES.toReversed().map((state) => [tunnels.filter((tunnel) => tunnel.state === state).length, TUNNELS[state].toLowerCase()])
      .filter(([number]) => number > 0).map(([number, word]) => `${number.toLocaleString('en')} ${word}`);
    say(this.#headline, words.count(this.#members.length, 'member') + (this.#guests.length > 0 ? `, ${words.count(this.#guests.length, 'guest')}` : ''));
    say(this.#told, [counts.length > 0 && `Tunnels: ${counts.join(', ')}.`, `${reported} of ${words.count(this.#members.length, 'member')} reported.`,
      this.#failure].filter(Boolean).join(' '));
    const sentences = selected ? describe(selected, this.#hasReported(selected), wanted, behind[this.#members.indexOf(selected)], this.#members.length - 1)
      : overview(isMeshed, this.#guests.filter((guest) => !this.#buttons.has(guest.gateway.id)));
    if (lines.length > MAX_LINES) sentences.push(` Only ${MAX_LINES} of ${lines.length} lines are drawn.`);
    const text = el('span', '', ...sentences);
    if (text.textContent !== this.#sentences.textContent) this.#sentences.replaceChildren(text);
    this.#actions.hidden = !selected;
  }

  /** Changes the buttons in place. `involved` is null unless a member is selected. */
  #drawMembers({ seats }, tunnels, involved) {
    const relays = new Set(tunnels.map((tunnel) => tunnel.relay));
    const buttons = this.#members.map((member, place) => {
      const element = this.#buttons.get(member.id) ?? this.#newButton(member.id);
      const mark = member.status === 'alive' ? '' : words.mark(member);
      const isUntold = member.status !== 'dead' && !this.#hasReported(member);
      const note = [member.self && SELF, mark && words.label(member).toLowerCase(), relays.has(member) && 'relay',
        isUntold && !mark && 'no report'].filter(Boolean).join(', ');
      element.className = ['map-member', seats[place].side < 0 && 'left', member.self && 'self', mark, isUntold && 'untold',
        involved && !involved.has(member) && 'faded'].filter(Boolean).join(' ');
      element.ariaPressed = `${member.id === this.#selected}`;
      element.tabIndex = member.id === (this.#selected ?? this.#members[0].id) ? 0 : -1;
      element.title = defused(member.name);
      element.querySelector('path').setAttribute('d', ICONS[mark] ?? ICONS.member);
      say(element.querySelector('bdi'), defused(member.name));
      say(element.querySelector('small'), note || (member.meshIp4 ?? ''), note ? '' : 'map-address');
      put(element, seats[place].box);
      return element;
    });
    if (buttons.length !== this.#seats.children.length || buttons.some((element, place) => element !== this.#seats.children[place])) {
      const focused = document.activeElement;
      this.#seats.replaceChildren(...buttons);
      if (this.#seats.contains(focused)) focused.focus({ preventScroll: true });
    }
    this.#buttons = new Map(buttons.map((element) => [element.dataset.id, element]));
  }

  #newButton(id) {
    const element = button('', () => this.#select(id === this.#selected ? null : id),
      el('span', 'map-mark', icon('member')), el('span', 'map-label', isolated(''), ' ', el('small')));
    element.dataset.id = id;
    return element;
  }

  /** Returns the stems that lead to the leaves. */
  #drawLeaves({ seats }, leaves, selected) {
    const all = this.#members.flatMap((member, place) => leaves[place].map((leaf, index) => ({
      ...leaf, ...seats[place].leaves[index], id: member.id, look: leaf.level + (selected && selected !== member ? ' faded' : ''),
    })));
    redraw(this.#leaves, all, () => all.map(({ kind, name, note, look, box, id }) => {
      const element = el('div', `map-leaf ${look}`, icon(kind), el('span', 'map-label', isolated(name), ' ', el('small', '', note)));
      element.title = `${defused(name)}: ${note}`;
      element.addEventListener('click', () => this.#select(id));
      return put(element, box);
    }));
    return all.map(({ stem, look }) => ({ class: `map-stem ${look}`, d: stem }));
  }

  /** A relayed tunnel has two legs, which it may share with others. The most telling come last, to lie on top. */
  #legs(tunnels, selected) {
    const places = new Map(this.#members.map((member, place) => [member, place]));
    const legs = new Map();
    for (const { ends, state, relay } of tunnels) {
      for (const leg of relay && !ends.includes(relay) ? ends.map((end) => [end, relay]) : [ends]) {
        const [from, to] = leg.map((member) => places.get(member)).sort((a, b) => a - b);
        legs.set(`${state} ${from} ${to}`, { state, from, to });
      }
    }
    const own = places.get(selected) ?? 0;
    const rank = ({ state, from, to }) => ['up', 'down', 'relayed'].indexOf(state) + (state !== 'up' && (from === own || to === own) ? 3 : 0);
    return [...legs.values()].sort((a, b) => rank(a) - rank(b));
  }

  #drawLines({ seats, curve }, legs, stems, selected) {
    const isMany = Object.fromEntries(STATES.map((state) => [state, legs.filter((leg) => leg.state === state).length > MAX_BOLD]));
    const paths = [...stems, ...legs.flatMap(({ state, from, to }) => {
      const { d, middle } = curve(seats[from], seats[to], state === 'relayed');
      const line = { class: `map-line ${state}${isMany[state] ? ' many' : selected ? ' chosen' : ''}`, d };
      return state === 'down' && !isMany.down ? [line, cross(middle)] : [line];
    })];
    redraw(this.#lines, paths, () => paths.map((attributes) => svg('path', attributes)));
  }
}

/** Its state is that for this machine. A router stands by only if another one carries the same range. */
function routeLeaf({ range, lan, state }, routes) {
  const isExit = range === 'exit';
  const isSpare = !isExit && state === 'standby' && routes.some((other) => other.range === range && other.state === 'carrying');
  const [level, word] = ROUTES[state] ?? ['neutral', isSpare ? 'standby' : 'approved'];
  return isExit ? { kind: 'exit', name: 'Internet', level, note: `exit, ${word}`, remark: word }
    : { kind: 'lan', name: range, level, note: word, remark: lan ? `${word}, really ${lan}` : word };
}

function guestLeaf({ name, state, latestHandshake, connected }) {
  const remark = state !== 'valid' ? GUESTS[state] ?? state : latestHandshake === 'never' ? 'no handshake' : connected === false ? 'not connected' : '';
  return { kind: 'guest', name, level: state === 'valid' ? 'neutral' : 'bad', note: remark ? `guest, ${remark}` : 'guest', remark };
}

/** What needs attention stays in sight; the rest becomes one leaf. */
function fold(leaves, kind, noun) {
  if (leaves.length <= MAX_LEAVES) return leaves;
  const sorted = byUrgency(leaves);
  const rest = sorted.slice(MAX_LEAVES - 1);
  const troubled = rest.filter(({ level }) => level === 'doubt' || level === 'bad');
  const note = troubled.length > 0 ? `${troubled.length} not usable` : '';
  return [...sorted.slice(0, MAX_LEAVES - 1), { kind, name: `${rest.length} more ${noun}s`, level: troubled[0]?.level ?? 'neutral', note }];
}

const byUrgency = (leaves) => leaves.toSorted((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));

function overview(isMeshed, orphans) {
  return ['Select a member to see its paths.',
    isMeshed ? '' : ' The map shows this machine\'s direct tunnels, and the relayed and broken ones of all members.',
    ...sentence(' Without a gateway: ', orphans.map(named), '.')];
}

/** A member's paths in sentences. `tunnels` are those that it ends or relays, and `others` counts the other members. */
function describe(member, hasReported, tunnels, { routes, guests }, others) {
  const own = tunnels.filter(({ ends }) => ends.includes(member));
  const peers = (state, relay) => own.filter((tunnel) => tunnel.state === state && tunnel.relay === relay)
    .map(({ ends }) => named(ends.find((end) => end !== member)));
  const relays = [...new Set(own.filter(({ state }) => state === 'relayed').map(({ relay }) => relay))];
  const direct = peers('up');
  const down = peers('down');
  const remarked = (leaf) => [...named(leaf), leaf.remark ? ` (${leaf.remark})` : ''];
  const rest = others - own.length;
  const lans = routes.filter(({ kind }) => kind === 'lan');
  return [
    el('strong', '', ...named(member)),
    member.self ? ' is this machine.' : member.status === 'unknown' ? ' has an unknown status.' : `${member.tunnel?.cause === 'agent-down' ? ' has its' : ' is'} ${words.label(member).toLowerCase()}.`,
    hasReported ? '' : ` It did not report its tunnels${own.length > 0 ? ', so this is what others say' : ''}.`,
    ...(direct.length > MAX_NAMED ? [` It has direct tunnels to ${direct.length} members.`]
      : sentence(direct.length > 1 ? ' It has direct tunnels to ' : ' It has a direct tunnel to ', direct, '.')),
    ...relays.slice(0, MAX_RELAYS_NAMED).flatMap((relay) => sentence(' It reaches ', peers('relayed', relay), ' via ', ...(relay ? named(relay) : ['a relay']), '.')),
    relays.length > MAX_RELAYS_NAMED ? ` It uses ${words.count(relays.length - MAX_RELAYS_NAMED, 'more relay')}.` : '',
    ...(down.length > 1 ? sentence(' Its tunnels to ', down, ' are down.') : sentence(' Its tunnel to ', down, ' is down.')),
    rest > 0 && own.length > 0 ? ` ${words.count(rest, 'other tunnel is', 'other tunnels are')} idle or not reported.` : '',
    tunnels.length > own.length ? ` It relays ${words.count(tunnels.length - own.length, 'tunnel')} of other members.` : '',
    ...sentence(' It is a router for ', byUrgency(lans).map(remarked), '.'),
    ...routes.filter(({ kind }) => kind === 'exit').map(({ remark }) => ` It offers an exit (${remark}).`),
    ...sentence(' It is the gateway of ', byUrgency(guests).map(remarked), '.'),
  ];
}

const named = ({ name }) => [isolated(name)];

/** `start a, b and 5 more end`, or nothing without items. Each item is a list of parts. */
function sentence(start, items, ...end) {
  if (items.length === 0) return [];
  const shown = items.length <= MAX_NAMED ? items : [...items.slice(0, MAX_NAMED - 1), [`${items.length - MAX_NAMED + 1} more`]];
  return [start, ...shown.flatMap((item, place) => [place === 0 ? '' : place < shown.length - 1 ? ', ' : ' and ', ...item]), ...end];
}

function legend() {
  const sample = (state) => svg('svg', { class: 'map-sample', viewBox: '0 0 32 12', 'aria-hidden': 'true' },
    svg('path', { class: `map-line ${state}`, d: 'M1 6H31' }), ...(state === 'down' ? [svg('path', cross({ x: 16, y: 6 }))] : []));
  const list = el('ul', 'key',
    ...Object.entries(TUNNELS).map(([state, label]) => el('li', '', sample(state), label)),
    ...Object.entries(MARKS).map(([mark, label]) => el('li', mark, el('span', 'map-mark'), label)));
  list.ariaLabel = 'Legend';
  return list;
}

const cross = ({ x, y }) => ({ class: 'map-cross', d: `M${x - 4} ${y - 4}l8 8m0-8l-8 8` });
const icon = (kind) => svg('svg', { class: 'map-icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: ICONS[kind] }));

function svg(name, attributes, ...children) {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  element.append(...children);
  return element;
}

function put(element, { x, y, width, height }) {
  Object.assign(element.style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
  return element;
}

const drawn = new WeakMap();

/** Replaces the children only if what they are built from has changed. */
function redraw(parent, source, build) {
  const text = JSON.stringify(source);
  if (drawn.get(parent) !== text) parent.replaceChildren(...build());
  drawn.set(parent, text);
}
