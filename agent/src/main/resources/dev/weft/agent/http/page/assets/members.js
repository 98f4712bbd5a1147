// The table of members: sorted, filtered, and changed in place, so that whoever reads or tabs through it is not disturbed.

import { copyable } from './copy.js';
import { aside, button, byId, el, isolated, say } from './dom.js';
import * as words from './words.js';

const LEVELS = ['bad', 'doubt', 'fine', 'gone'];
const level = (member) => LEVELS.indexOf(words.concern(member).level);
const ipv4 = (member) => (member.meshIp4 ?? '').split('.').reduce((number, part) => number * 256 + Number(part), 0);

/** What a column is sorted by; numbers begin with the greatest. */
const ORDERS = {
  name: { of: () => 0 },
  status: { of: level },
  tunnel: { of: (member) => words.tunnel(member) },
  trip: { of: (member) => member.tunnel?.roundTripMillis ?? -1, down: true },
  received: { of: (member) => member.tunnel?.receivedBytes ?? -1, down: true },
  sent: { of: (member) => member.tunnel?.sentBytes ?? -1, down: true },
  address: { of: ipv4 },
  version: { of: (member) => member.version },
  access: { of: (member) => member.access },
  since: { of: (member) => (member.status === 'alive' ? Infinity : Date.parse(member.since)), down: true },
};

const VIEWS = {
  here: { title: 'All', fits: (member) => !words.isGone(member) },
  trouble: { title: 'Problems', fits: (member) => ['bad', 'doubt'].includes(words.concern(member).level) },
  gone: { title: 'Left or revoked', fits: words.isGone },
};

export class MemberTable {
  #body = document.querySelector('#members tbody');
  #rows = new Map();
  #members = [];
  #order = 'status';
  #turned = false;
  #view = 'here';
  #buttons = {};
  #open;

  /** `open(id)` when somebody wants to know why a member is what it is. */
  constructor(open) {
    this.#open = open;
    byId('query').addEventListener('input', () => this.#draw());
    for (const [key, view] of Object.entries(VIEWS)) {
      this.#buttons[key] = button('view', () => this.#look(key), view.title, ' ', el('span', 'count'));
    }
    byId('views').append(...Object.values(this.#buttons));
    for (const head of document.querySelectorAll('#members [data-sort]')) {
      head.addEventListener('click', () => this.#sort(head.dataset.sort));
    }
    this.#body.addEventListener('click', (event) => {
      // Who marks an address to copy it wants nothing explained.
      if (getSelection().isCollapsed) this.#open(event.target.closest('tr').dataset.id);
    });
    this.#body.addEventListener('keydown', (event) => this.#walk(event));
  }

  show(members) {
    this.#members = members;
    this.#draw();
  }

  #look(view) {
    this.#view = view;
    this.#draw();
  }

  #sort(order) {
    this.#turned = this.#order === order && !this.#turned;
    this.#order = order;
    this.#draw();
  }

  #draw() {
    // A filter that nobody fits is hidden: "Problems 0" would contradict a finding that concerns no member.
    if (!this.#members.some(VIEWS[this.#view].fits)) this.#view = 'here';
    for (const [key, view] of Object.entries(VIEWS)) {
      const number = this.#members.filter(view.fits).length;
      say(this.#buttons[key].querySelector('.count'), `${number}`);
      this.#buttons[key].ariaPressed = `${key === this.#view}`;
      this.#buttons[key].hidden = number === 0 && key !== 'here';
    }
    const asked = byId('query').value.trim().toLowerCase();
    const inView = this.#members.filter(VIEWS[this.#view].fits);
    const shown = inView.filter((member) => asked === '' || textOf(member).includes(asked)).sort(this.#comparator());
    say(byId('shown'), shown.length === inView.length ? '' : `${shown.length} of ${inView.length}`);
    for (const head of document.querySelectorAll('#members [data-sort]')) {
      const down = Boolean(ORDERS[head.dataset.sort].down) !== this.#turned;
      head.closest('th').ariaSort = head.dataset.sort !== this.#order ? 'none' : down ? 'descending' : 'ascending';
    }
    this.#place(shown);
  }

  #comparator() {
    const { of, down = false } = ORDERS[this.#order];
    const sign = down === this.#turned ? 1 : -1;
    return (a, b) => {
      const [first, second] = [of(a), of(b)];
      if (first === second) return this.#order === 'name' ? sign * words.byName(a, b) : words.byName(a, b);
      return first < second ? -sign : sign;
    };
  }

  #place(shown) {
    const rows = shown.map((member) => {
      const row = this.#rows.get(member.id) ?? new Row(member.id);
      row.show(member);
      return row;
    });
    const old = this.#body.rows;
    if (rows.length !== old.length || rows.some((row, place) => row.element !== old[place])) {
      const focused = document.activeElement;
      this.#body.replaceChildren(...rows.map((row) => row.element));
      if (this.#body.contains(focused)) focused.focus({ preventScroll: true });
    }
    this.#rows = new Map(rows.map((row) => [row.element.dataset.id, row]));
  }

  /** Arrow keys go from state to state. */
  #walk(event) {
    const steps = { ArrowDown: 'nextElementSibling', ArrowUp: 'previousElementSibling' };
    const row = event.target.closest('tr')?.[steps[event.key]];
    if (!row) return;
    event.preventDefault();
    row.querySelector('.state').focus();
  }
}

function textOf(member) {
  const services = words.offered(member).map((service) => service.name);
  return [member.name, member.hostName, member.id, member.meshIp4, member.meshIp6, ...member.endpoints, ...services, ...words.tags(member)].join(' ').toLowerCase();
}

/** One member's line. */
class Row {
  #name = isolated('');
  #tags = el('span', 'tag');
  #state = el('span');
  #dispute = el('span', 'tag');
  #cells = {};

  constructor(id) {
    this.element = el('tr');
    this.element.dataset.id = id;
    const name = el('th', 'name', this.#name, ' ', this.#tags);
    name.scope = 'row';
    const state = el('button', 'state', this.#state, aside(', show details'));
    state.type = 'button';
    for (const key of ['address', 'tunnel', 'trip', 'version', 'access', 'received', 'sent', 'since']) this.#cells[key] = el('td', key);
    this.element.append(name, el('td', 'status', state, this.#dispute), ...Object.values(this.#cells));
  }

  show(member) {
    const { level: judged } = words.concern(member);
    const traffic = member.tunnel && member.tunnel.state !== 'none' ? member.tunnel : null;
    say(this.#name, member.name);
    say(this.#tags, [member.self && 'this machine', member.admin && member.role, ...words.tags(member)].filter(Boolean).join(' · '));
    say(this.#state, words.status(member), `mark ${words.mark(member)}`);
    say(this.#dispute, member.dispute ? `${words.statusLabel(member.dispute.status)} for ${member.dispute.by}` : '');
    this.#addresses([member.meshIp4 ?? member.meshIp6, member.hostName].filter(Boolean));
    const set = (key, text, className) => say(this.#cells[key], text, className);
    set('tunnel', words.tunnel(member), `tunnel link ${member.tunnel?.state ?? ''}`);
    set('trip', words.trip(member), 'trip number');
    set('version', member.version || '–');
    set('access', member.access, `access ${member.access === 'Not enforced' ? 'refused' : ''}`);
    set('received', traffic ? words.bytes(traffic.receivedBytes) : '', 'traffic number');
    set('sent', traffic ? words.bytes(traffic.sentBytes) : '', 'traffic number');
    set('since', words.lastSeen(member), 'since number');
    this.#cells.since.title = member.status === 'alive' ? '' : `${words.status(member)} since ${words.time(member.since)}`;
    if (this.element.className !== judged) this.element.className = judged;
  }

  #addresses(addresses) {
    const cell = this.#cells.address;
    if (cell.dataset.shown === addresses.join()) return;
    cell.dataset.shown = addresses.join();
    cell.replaceChildren(...addresses.map(copyable));
  }
}
