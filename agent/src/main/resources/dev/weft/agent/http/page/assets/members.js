// The table of members and guests: sorted, filtered, and changed in place, so that whoever reads or tabs through it is not disturbed.

import { SELF } from './access.js';
import { copyable } from './copy.js';
import { aside, button, byId, el, isolated, say } from './dom.js';
import { NO_DUTIES } from './duties.js';
import { guestStatus, lastSeen } from './guest-connection.js';
import { redraw } from './parts.js';
import * as words from './words.js';

const LEVELS = ['bad', 'doubt', 'fine', 'guest', 'gone'];
const ipv4 = (line) => line.ip4.split('.').reduce((number, part) => number * 256 + Number(part), 0);

/** What a column is sorted by; numbers begin with the greatest. */
const ORDERS = {
  name: { of: () => 0 },
  status: { of: (line) => LEVELS.indexOf(line.level) },
  tunnel: { of: (line) => line.path },
  trip: { of: (line) => line.tunnel?.roundTripMillis ?? -1, down: true },
  received: { of: (line) => line.tunnel?.receivedBytes ?? -1, down: true },
  sent: { of: (line) => line.tunnel?.sentBytes ?? -1, down: true },
  address: { of: ipv4 },
  version: { of: (line) => line.version },
  access: { of: (line) => line.access },
  since: { of: (line) => line.seen.millis, down: true },
};

const VIEWS = {
  here: { title: 'All', fits: (line) => line.level !== 'gone' },
  trouble: { title: 'Problems', fits: (line) => ['bad', 'doubt'].includes(line.level) },
  gone: { title: 'Left or revoked', fits: (line) => line.level === 'gone' },
};

export class MemberTable {
  #body = document.querySelector('#members tbody');
  #rows = new Map();
  #lines = [];
  #order = 'status';
  #turned = false;
  #view = 'here';
  #buttons = {};

  /** `open(id)` when somebody wants to know why a member is what it is, and `openGuests()` for a guest. */
  constructor(open, openGuests) {
    byId('query').addEventListener('input', () => this.#draw());
    for (const [key, view] of Object.entries(VIEWS)) {
      this.#buttons[key] = button('view', () => this.#look(key), view.title, ' ', el('span', 'count'));
    }
    byId('views').append(...Object.values(this.#buttons));
    for (const head of document.querySelectorAll('#members [data-sort]')) {
      head.addEventListener('click', () => this.#sort(head.dataset.sort));
    }
    this.#body.addEventListener('click', (event) => {
      const row = event.target.closest('tr');
      // Who marks an address to copy it wants nothing explained.
      if (getSelection().isCollapsed) (row.className === 'guest' ? openGuests : open)(row.dataset.id);
    });
    this.#body.addEventListener('keydown', (event) => this.#walk(event));
  }

  show(members, guests) {
    this.#lines = [...members.map(memberLine), ...guests.map((guest) => guestLine(guest, members))];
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
    if (!this.#lines.some(VIEWS[this.#view].fits)) this.#view = 'here';
    for (const [key, view] of Object.entries(VIEWS)) {
      const number = this.#lines.filter(view.fits).length;
      say(this.#buttons[key].querySelector('.count'), `${number}`);
      this.#buttons[key].ariaPressed = `${key === this.#view}`;
      this.#buttons[key].hidden = number === 0 && key !== 'here';
    }
    byId('views').hidden = !this.#lines.some((line) => VIEWS.trouble.fits(line) || VIEWS.gone.fits(line));
    const asked = byId('query').value.trim().toLowerCase();
    const inView = this.#lines.filter(VIEWS[this.#view].fits);
    const shown = inView.filter((line) => asked === '' || textOf(line).includes(asked)).sort(this.#comparator());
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
    const rows = shown.map((line) => {
      const row = this.#rows.get(line.id) ?? new Row(line.id);
      row.show(line);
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

function memberLine(member) {
  const { id, name, tunnel, version, access, dispute, duties = NO_DUTIES } = member;
  const isAlive = member.status === 'alive';
  return {
    id, name, tunnel, version, access,
    level: words.concern(member).level,
    marks: duties.marks,
    tags: [member.self && SELF, member.admin && member.role, ...words.tags(member)].filter(Boolean),
    status: { text: words.status(member), mark: words.mark(member) },
    dispute: dispute ? `${words.statusLabel(dispute.status)} for ${dispute.by}` : '',
    ip4: member.replacedBy ? '' : member.meshIp4 ?? '',
    addresses: member.replacedBy ? [] : [member.meshIp4 ?? member.meshIp6, member.hostName].filter(Boolean),
    path: words.tunnel(member),
    seen: {
      text: words.lastSeen(member),
      title: isAlive ? '' : `${words.status(member)} since ${words.time(member.since)}`,
      millis: isAlive ? Infinity : Date.parse(member.since),
    },
    keywords: [id, member.meshIp6, ...member.endpoints, ...words.offered(member).map((service) => service.name), ...duties.networks],
  };
}

/** A phone that is switched off is no problem, so a guest never counts as one. */
function guestLine(guest, members) {
  const title = guest.connected ? '' : lastSeen(guest);
  return {
    id: guest.publicKey,
    name: guest.name,
    level: 'guest',
    version: '',
    access: '',
    marks: ['guest'],
    tags: words.tags(guest),
    status: guestStatus(guest, members),
    dispute: '',
    ip4: guest.addresses[0],
    addresses: [guest.addresses[0], `${guest.name}.weft`],
    path: `Through ${guest.gateway.name}`,
    seen: guest.connected ? { text: 'Now', title, millis: Infinity }
      : { text: title && `${words.ago(guest.latestHandshake)} ago`, title, millis: Date.parse(guest.latestHandshake) || 0 },
    keywords: guest.addresses,
  };
}

const textOf = (line) => [line.name, ...line.addresses, ...line.marks, ...line.tags, ...line.keywords].join(' ').toLowerCase();

/** One line of the table. */
class Row {
  #name = isolated('');
  #marks = el('span');
  #tags = el('span', 'tag');
  #state = el('span');
  #dispute = el('span', 'tag');
  #cells = {};

  constructor(id) {
    this.element = el('tr');
    this.element.dataset.id = id;
    const name = el('th', 'name', this.#name, ' ', this.#marks, this.#tags);
    name.scope = 'row';
    const state = el('button', 'state', this.#state, aside(', show details'));
    state.type = 'button';
    for (const key of ['address', 'tunnel', 'trip', 'version', 'access', 'received', 'sent', 'since']) this.#cells[key] = el('td', key);
    this.element.append(name, el('td', 'status', state, this.#dispute), ...Object.values(this.#cells));
  }

  show(line) {
    const traffic = line.tunnel && line.tunnel.state !== 'none' ? line.tunnel : null;
    say(this.#name, line.name);
    redraw(this.#marks, line.marks, () => line.marks.flatMap((mark) => [el('span', 'duty', mark), ' ']));
    say(this.#tags, line.tags.join(' · '));
    say(this.#state, line.status.text, `mark ${line.status.mark}`);
    say(this.#dispute, line.dispute);
    redraw(this.#cells.address, line.addresses, () => line.addresses.map(copyable));
    const set = (key, text, className) => say(this.#cells[key], text, className);
    set('tunnel', line.path, `tunnel link ${line.tunnel?.state ?? 'none'}`);
    set('trip', words.trip(line), 'trip number');
    set('version', line.version || '–');
    set('access', line.access, `access ${line.access === 'Not enforced' ? 'refused' : ''}`);
    set('received', traffic ? words.bytes(traffic.receivedBytes) : '', 'traffic number');
    set('sent', traffic ? words.bytes(traffic.sentBytes) : '', 'traffic number');
    set('since', line.seen.text, 'since number');
    this.#cells.since.title = line.seen.title;
    if (this.element.className !== line.level) this.element.className = line.level;
  }
}
