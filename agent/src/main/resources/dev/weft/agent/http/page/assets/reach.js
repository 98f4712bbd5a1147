// Connectivity, from what each member reports of its own tunnels: a matrix, and the exceptions in words.
// Members are asked only while this is open and somebody looks.

import { aside, button, byId, el, isolated, say } from './dom.js';
import { read } from './live.js';
import * as words from './words.js';

/** Each look asks some members, and the answers come within moments; later ones change little. */
const FIRST_PAUSES_MILLIS = [300, 300, 300, 300, 300, 700, 1_500, 3_000];
const PAUSE_MILLIS = 10_000;
const MAX_LINES = 30;
/** In one line. */
const MOST_NAMED = 4;
/** With more members there is no room for names, so the matrix is painted and names appear under the pointer. */
const MAX_LABELLED = 24;
const LABELS = { up: 'Direct', relayed: 'Relayed', down: 'Down', unknown: 'Idle', untold: 'No report' };
const MAX_WORDED = 8;
const COLOURS = { up: '--good', relayed: '--accent', down: '--bad', unknown: '--line', untold: '--side' };

export class ReachMatrix {
  #members = [];
  #reports = new Map();
  #cell = 0;
  #looks = 0;
  #timer = 0;
  #open;

  /** `open(id)` when somebody asks why a member is what it is. */
  constructor(open) {
    this.#open = open;
    byId('legend').append(...Object.entries(LABELS).map(([state, label]) => el('li', '', el('span', `swatch ${state}`), label)));
    byId('who').addEventListener('click', () => this.#toggle());
    byId('matrix').addEventListener('pointermove', (event) => this.#point(event));
    byId('matrix').addEventListener('pointerleave', () => say(byId('pointed'), ''));
    document.addEventListener('visibilitychange', () => this.#soon(0));
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.#draw());
    new ResizeObserver(() => this.#draw()).observe(byId('reach'));
  }

  show(members) {
    this.#members = members.filter((member) => !words.isGone(member));
    this.#draw();
  }

  #toggle() {
    const isOpen = byId('reach').hidden;
    byId('reach').hidden = !isOpen;
    byId('who').ariaExpanded = `${isOpen}`;
    this.#looks = 0;
    if (isOpen) byId('reach').scrollIntoView({ block: 'nearest' });
    this.#soon(0);
  }

  #soon(millis) {
    clearTimeout(this.#timer);
    if (!document.hidden && !byId('reach').hidden) this.#timer = setTimeout(() => this.#look(), millis);
  }

  async #look() {
    try {
      const { reports } = await read('/v1/tunnels');
      this.#reports = new Map(reports.map((report) => [report.id, report]));
      this.#draw();
    } catch (error) {
      say(byId('told'), `Could not load the reports: ${error.message}.`);
    }
    this.#soon(FIRST_PAUSES_MILLIS[this.#looks++] ?? PAUSE_MILLIS);
  }

  /** What one member says of its tunnel to another. */
  #state(from, to) {
    const report = this.#reports.get(from.id);
    if (!report) return { state: 'untold' };
    if (to.status === 'dead') return { state: 'untold', absence: words.label(to) };
    const relay = report.relays[to.id];
    return relay ? { state: 'relayed', relay: this.#members.find((member) => member.id === relay)?.name ?? 'another member' }
      : { state: report.others[to.id] ?? report.usual };
  }

  #draw() {
    if (byId('reach').hidden) return;
    this.#sort();
    const number = this.#members.length;
    const told = this.#members.filter((member) => this.#reports.has(member.id)).length;
    const isLabelled = number <= MAX_LABELLED;
    say(byId('told'), `${told} of ${words.count(number, 'member')} reported. Each row shows one member's tunnels to the others.`
      + (isLabelled ? '' : ' Point at a cell to see the names.'));
    byId('grid').hidden = !isLabelled;
    byId('matrix').hidden = isLabelled;
    if (isLabelled) this.#tabulate();
    else this.#paint(number);
    this.#tell();
  }

  #tabulate() {
    const rows = this.#members.map((from) => this.#members.map((to) => (from === to ? null : this.#state(from, to))));
    const box = byId('grid');
    const text = JSON.stringify([this.#members.map((member) => member.name), rows]);
    if (box.dataset.shown === text) return;
    box.dataset.shown = text;
    const head = (scope, name) => Object.assign(el('th', '', isolated(name)), { scope });
    const isWorded = rows.length <= MAX_WORDED;
    const cell = (link, from, to) => (link === null ? el('td') : Object.assign(
      el('td', '', el('span', `swatch ${link.state}`), isWorded ? el('span', 'word', brief(link)) : aside(inWords(link))),
      { title: `${from.name} → ${to.name}: ${inWords(link)}` }));
    box.replaceChildren(el('table', isWorded ? 'grid' : 'grid dense',
      el('thead', '', el('tr', '', head('col', 'From \\ To'), ...this.#members.map((to) => head('col', to.name)))),
      el('tbody', '', ...this.#members.map((from, row) => el('tr', '', head('row', from.name),
        ...this.#members.map((to, column) => cell(rows[row][column], from, to)))))));
  }

  /** Those that reach the same form a block, the ones that miss most first: so a wall between two sites is seen. */
  #sort() {
    const rows = new Map(this.#members.map(({ id }) => {
      const { usual, others = {}, relays = {} } = this.#reports.get(id) ?? {};
      const missed = Object.keys(others);
      return [id, { size: missed.length, text: JSON.stringify([usual, missed.sort(), Object.keys(relays).length]) }];
    }));
    const order = (a, b) => b.size - a.size || (a.text < b.text ? -1 : a.text > b.text ? 1 : 0);
    this.#members.sort((a, b) => order(rows.get(a.id), rows.get(b.id)) || words.byName(a, b));
  }

  #paint(number) {
    const canvas = byId('matrix');
    const room = Math.min(byId('reach').clientWidth, 620);
    this.#cell = Math.max(1, Math.floor(room / number));
    const size = this.#cell * number;
    const scale = devicePixelRatio || 1;
    canvas.width = size * scale;
    canvas.height = size * scale;
    canvas.style.width = `${size}px`;
    canvas.style.height = `${size}px`;
    const brush = canvas.getContext('2d');
    brush.scale(scale, scale);
    const style = getComputedStyle(document.documentElement);
    const colours = Object.fromEntries(Object.entries(COLOURS).map(([state, name]) => [state, style.getPropertyValue(name)]));
    const gap = this.#cell > 5 ? 1 : 0;
    this.#members.forEach((from, row) => this.#members.forEach((to, column) => {
      if (from.id === to.id) return;
      const { state } = this.#state(from, to);
      const [x, y, side] = [column * this.#cell, row * this.#cell, this.#cell - gap];
      brush.fillStyle = colours[state];
      brush.globalAlpha = state === 'up' ? 0.45 : 1;
      brush.fillRect(x, y, side, side);
      // A relay is a third one in the middle: also for who sees no colours.
      if (state === 'relayed' && side > 3) brush.clearRect(x + side * 0.35, y + side * 0.35, side * 0.3, side * 0.3);
    }));
  }

  #point({ offsetX, offsetY }) {
    const [from, to] = [offsetY, offsetX].map((place) => this.#members[Math.floor(place / this.#cell)]);
    say(byId('pointed'), !from || !to || from === to ? '' : `${from.name} → ${to.name}: ${inWords(this.#state(from, to))}`);
  }

  /** Whoever is not reached directly, by whom; those of whom the same is true stand in one line. */
  #tell() {
    const missed = this.#members.flatMap((to) => this.#missing(to));
    const groups = new Map();
    for (const { to, state, relay, from } of missed) {
      const key = JSON.stringify([state, relay, from]);
      if (!groups.has(key)) groups.set(key, { state, relay, from, to: [] });
      groups.get(key).to.push(to);
    }
    const all = [...groups.values()].sort((a, b) => (a.state === b.state ? b.from.length - a.from.length : a.state < b.state ? -1 : 1));
    const list = byId('unreached');
    const text = JSON.stringify(all.map(({ to, ...rest }) => [to.map((member) => member.name), rest]));
    if (list.dataset.shown === text) return;
    list.dataset.shown = text;
    list.replaceChildren(...all.slice(0, MAX_LINES).map((one) => this.#line(one)),
      ...(all.length > MAX_LINES ? [el('li', 'soft', `and ${all.length - MAX_LINES} more`)] : []));
  }

  /** The states of one member's tunnels that are not direct, and who says so. */
  #missing(to) {
    const found = new Map();
    for (const from of this.#members.filter((member) => member.id !== to.id)) {
      const { state, relay } = this.#state(from, to);
      if (state !== 'down' && state !== 'relayed') continue;
      const key = `${state} ${relay}`;
      if (!found.has(key)) found.set(key, { to, state, relay, from: [] });
      found.get(key).from.push(from.name);
    }
    return [...found.values()];
  }

  #line({ state, relay, from, to }) {
    const shown = to.slice(0, to.length <= MOST_NAMED ? MOST_NAMED : MOST_NAMED - 1);
    const names = shown.flatMap((member, place) => [place > 0 ? ', ' : '',
      button('changed-member', () => this.#open(member.id), isolated(member.name))]);
    const rest = to.length > shown.length ? ` and ${to.length - shown.length} more` : '';
    const way = state === 'down' ? [`unreachable from `] : ['relayed via ', isolated(relay ?? 'another member'), ' for '];
    return el('li', state, ...names, `${rest} ${to.length > 1 ? 'are' : 'is'} `, ...way, isolated(words.some(from)));
  }
}

const brief = ({ state, absence }) => absence ?? LABELS[state];
const inWords = (link) => brief(link) + (link.relay ? ` via ${link.relay}` : '');
