// Who did what and when, from this machine's journal or from the ledger. The agent words and filters the rows.

import { button, el, isolated, say } from './dom.js';
import { read } from './live.js';
import * as words from './words.js';

const STEP = 50;
/** The agent's largest page. Beyond it, earlier entries take the place of those shown. */
const MAX_SHOWN = 1_000;
const TOPICS = {
  '': 'Everything',
  machines: 'Machines and invites',
  phones: 'Phones and guests',
  routes: 'Routes and exits',
  names: 'Names',
  rules: 'Rules and tags',
  roles: 'Roles and recovery',
  services: 'Services',
  availability: 'Availability',
};
const SOURCES = { '': 'Seen by this machine', ledger: 'Signed in the ledger' };
const PERIODS = { '': 'Any time', 1: 'Today', 7: 'Last 7 days', 30: 'Last 30 days', dates: 'Between dates' };
const DAY = new Intl.DateTimeFormat('en-GB', { weekday: 'long' });

export function mount(root, { open }) {
  const activity = new Activity(root, open);
  return (news) => activity.show(news);
}

const field = (label, control) => el('label', '', el('span', 'soft', label), control);
const input = (id, type) => Object.assign(el('input'), { id, type });
const option = (value, label) => Object.assign(el('option', '', label), { value });

function select(id, choices) {
  const { '': any, ...others } = choices;
  return Object.assign(el('select', '', option('', any), ...Object.entries(others).map((choice) => option(...choice))), { id });
}

/** The local midnight that begins the day so many days after `date`. */
const midnight = (date, days) => new Date(date.getFullYear(), date.getMonth(), date.getDate() + days);
const dayOf = (time) => words.time(time).slice(0, 10);

function dayTitle(day) {
  const near = { [dayOf(new Date())]: 'Today', [dayOf(midnight(new Date(), -1))]: 'Yesterday' };
  return near[day] ?? DAY.format(new Date(`${day}T12:00`));
}

class Filters {
  #about = Object.assign(input('activity-about', 'search'), { placeholder: 'Any name', autocomplete: 'off', spellcheck: false });
  #names = Object.assign(el('datalist'), { id: 'activity-names' });
  #source = select('activity-source', SOURCES);
  #topic = select('activity-topic', TOPICS);
  #period = select('activity-period', PERIODS);
  #from = Object.assign(input('activity-from', 'date'), { max: '9999-12-31' });
  #to = Object.assign(input('activity-to', 'date'), { max: '9999-12-31' });
  #routine = input('activity-routine', 'checkbox');
  #known = [];
  /** Half a name would only be refused, so it counts once it is known or confirmed. */
  #name = '';

  constructor(changed) {
    const dates = [field('From', this.#from), field('To', this.#to)];
    const routine = el('label', 'routine', this.#routine, 'Show routine entries');
    routine.title = "Brief restarts; in the ledger, suspicions, changes of address and the agents' bookkeeping";
    this.#about.setAttribute('list', this.#names.id);
    this.element = el('div', 'activity-filters', field('Source', this.#source), field('By or about', this.#about), field('Topic', this.#topic),
      field('Time', this.#period), ...dates, routine, this.#names);
    this.element.role = 'search';
    const showDates = () => dates.forEach((date) => { date.hidden = this.#period.value !== 'dates'; });
    showDates();
    this.element.addEventListener('change', () => {
      this.#name = this.#about.value.trim();
      showDates();
      changed();
    });
    this.#about.addEventListener('input', () => {
      const typed = this.#about.value.trim();
      if (typed !== '' && !this.#known.includes(typed)) return;
      this.#name = typed;
      changed();
    });
  }

  suggest(named) {
    const names = [...new Set(named.toSorted(words.byName).map(({ name }) => name))];
    if (names.join() === this.#known.join()) return;
    this.#known = names;
    this.#names.replaceChildren(...names.map((name) => option(name, '')));
  }

  get withRoutine() {
    return this.#routine.checked;
  }

  query() {
    const query = new URLSearchParams({ routine: this.withRoutine });
    if (this.#name) query.set('about', this.#name);
    if (this.#topic.value) query.set('topic', this.#topic.value);
    const local = (date) => new Date(`${date.value}T00:00`);
    if (this.#period.value === 'dates') {
      if (this.#from.value) query.set('since', local(this.#from).toISOString());
      if (this.#to.value) query.set('until', new Date(midnight(local(this.#to), 1) - 1).toISOString());
    } else if (this.#period.value) {
      query.set('since', midnight(new Date(), 1 - this.#period.value).toISOString());
    }
    return this.#source.value ? `/v1/ledger?${query}&cutOff=true&newest=true` : `/v1/activity?${query}`;
  }
}

class Activity {
  #open;
  #filters = new Filters(() => this.#refresh());
  #summary = Object.assign(el('p'), { id: 'activity-summary', role: 'status' });
  #days = Object.assign(el('div'), { id: 'activity-days' });
  #earlier = Object.assign(button('quiet', () => this.#showEarlier(), 'Show earlier'), { id: 'activity-earlier', hidden: true });
  #newest = Object.assign(button('quiet', () => this.#showNewest(), 'Back to the newest'), { id: 'activity-newest', hidden: true });
  #members = new Set();
  #digest = '';
  #query = '';
  #limit = STEP;
  #before = null;
  #answer = { entries: [] };
  /** What the newest request was for. */
  #asked = null;
  /** The elements that are shown, by what they show. */
  #drawn = new Map();

  constructor(root, open) {
    this.#open = open;
    root.append(el('div', 'activity', this.#filters.element, this.#summary, this.#days, el('p', 'activity-more', this.#earlier, this.#newest)));
  }

  show({ members, status, guests }) {
    this.#members = new Set(members.map((member) => member.id));
    this.#filters.suggest([...members, ...guests]);
    this.#digest = [status.ledger.digest, ...members.map((member) => [member.status, member.since, member.reason, member.tunnel?.cause])].join();
    this.#refresh();
  }

  async #showEarlier() {
    const last = this.#answer.entries[0];
    if (this.#limit < MAX_SHOWN) {
      this.#limit = Math.min(MAX_SHOWN, 2 * this.#limit);
    } else {
      this.#before = this.#answer.earlier;
    }
    await this.#refresh();
    const rows = [...this.#days.querySelectorAll('li')];
    rows[rows.findIndex((row) => row.dataset.entry === last.entry) + 1]?.focus();
  }

  async #showNewest() {
    this.#before = null;
    this.#limit = STEP;
    await this.#refresh();
    this.#days.querySelector('li')?.focus();
  }

  async #refresh() {
    const query = this.#filters.query();
    if (query !== this.#query) [this.#query, this.#limit, this.#before] = [query, STEP, null];
    const path = `${query}&limit=${this.#limit}${this.#before ? `&before=${this.#before}` : ''}`;
    const asked = `${path} ${this.#digest} ${dayOf(new Date())}`;
    if (asked === this.#asked) return;
    this.#asked = asked;
    try {
      const page = await read(path);
      const answer = page.lines ? { entries: page.lines.map(asRow), earlier: page.earlier } : page;
      if (asked !== this.#asked) return;
      this.#draw(answer);
      say(this.#summary, this.#told(answer), 'soft');
    } catch (error) {
      if (asked !== this.#asked) return;
      // A refusal stands until the filters or the ledger change; an agent that was silent is asked again.
      if (error.cause) this.#asked = null;
      this.#draw({ entries: [] });
      say(this.#summary, `Nothing to show: ${error.message}.`, 'refused');
    }
  }

  #told({ total, entries, earlier }) {
    if (entries.length === 0) return this.#filters.withRoutine ? 'No entry matches.' : 'No entry matches, unless it is a routine one.';
    if (total === undefined) return `${words.count(entries.length, 'entry', 'entries')}${earlier ? ', and earlier ones' : ''}`;
    const all = words.count(total, 'entry', 'entries');
    return entries.length === total ? all : `${entries.length} of ${all}`;
  }

  #draw(answer) {
    this.#answer = answer;
    this.#earlier.hidden = !answer.earlier;
    this.#newest.hidden = this.#before === null;
    const before = this.#drawn;
    this.#drawn = new Map();
    const kept = (shown, make) => {
      let key = JSON.stringify(shown);
      while (this.#drawn.has(key)) key += '+'; // a forked feed can hold twins
      return this.#drawn.set(key, before.get(key) ?? make()).get(key);
    };
    // A clock that was set back can show a day twice.
    const days = [];
    for (const entry of answer.entries.toReversed()) {
      const day = dayOf(entry.time);
      const isMember = this.#members.has(entry.author);
      if (days.at(-1)?.[0] !== day) days.push([day, []]);
      days.at(-1)[1].push(kept([entry, isMember], () => this.#row(entry, isMember)));
    }
    arrange(this.#days, days.map(([day, rows]) => {
      const section = kept(day, () => el('section', '', el('h2', '', el('span'), ' ', el('time', 'soft', day)), el('ol')));
      say(section.querySelector('span'), dayTitle(day));
      arrange(section.lastChild, rows);
      return section;
    }));
  }

  #row(entry, isMember) {
    const name = isolated(entry.authorName);
    const author = isMember ? button('author', () => this.#open(entry.author), name) : el('span', 'author', name);
    const time = Object.assign(el('time', 'soft', words.time(entry.time).slice(11)), { dateTime: entry.time });
    const row = el('li', !entry.counts ? 'uncounted' : entry.routine ? 'routine' : '', time,
      el('p', '', author, ' ', isolated(`${words.dated(entry.text)}.`)),
      el('span', 'topic', entry.counts ? entry.topics[0] : 'does not count'));
    row.dataset.entry = entry.entry;
    row.tabIndex = -1;
    return row;
  }
}

/**
 * A line of the journal in the form of an entry.
 * @param {{number: number, id: string, name: string, text: string, time: string, signedAt?: string}} line
 */
function asRow(line) {
  return { ...line, entry: String(line.number), author: line.id, authorName: line.name, text: words.seen(line) };
}

/** Leaves the children that stay where they are, because a moved element loses the focus and a selection. */
function arrange(parent, children) {
  const staying = new Set(children);
  [...parent.children].filter((child) => !staying.has(child)).forEach((child) => child.remove());
  let next = parent.firstChild;
  for (const child of children) {
    if (child === next) next = next.nextSibling;
    else parent.insertBefore(child, next);
  }
}
