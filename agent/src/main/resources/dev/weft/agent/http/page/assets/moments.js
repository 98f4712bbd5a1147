// The moments at which something happened to members, from the newest entries of the ledger backwards.

import { read } from './live.js';

const PAGE = 1_000;
/** So far back a link may lead without anybody asking for more; the view of that time is right all the same. */
const MAX_PAGES = 10;
/** What happens within a second is one moment: those who find a member dead say so one after the other. */
const MOMENT_MILLIS = 1_000;
/** Other entries change no member. The worst comes first. */
const KINDS = ['dead', 'revoked', 'suspected', 'left', 'genesis', 'admission', 'role-set', 'recovery-begun', 'announced'];

export class Moments {
  entries = [];
  list = [];
  hasEarlier = false;

  /** Reads the newest entries, and so many before them that the time is among them. */
  async load(time) {
    await this.#page('');
    const isThere = () => time === null || Date.parse(this.entries[0].time) <= Date.parse(time);
    for (let page = 1; !isThere() && this.hasEarlier && page < MAX_PAGES; page++) await this.earlier();
  }

  async earlier() {
    await this.#page(`&at=${this.entries[0].time}`);
  }

  async #page(until) {
    const answer = await read(`/v1/ledger?newest=true&limit=${PAGE}${until}`);
    const told = new Set(answer.entries.map((entry) => entry.entry));
    const first = Date.parse(answer.entries[0].time);
    const isBefore = (entry) => Date.parse(entry.time) < first;
    const others = this.entries.filter((entry) => !told.has(entry.entry));
    this.entries = [...others.filter(isBefore), ...answer.entries, ...others.filter((entry) => !isBefore(entry))];
    this.hasEarlier = answer.total > (until === '' ? this.entries : answer.entries).length;
    this.list = momentsOf(this.entries);
  }

  /** The place of the last moment that is not later than a time; 0 when all are. */
  placeOf(time) {
    const millis = Date.parse(time);
    const after = this.list.findIndex((moment) => Date.parse(moment.at) > millis);
    return Math.max(0, (after < 0 ? this.list.length : after) - 1);
  }

  between(from, to) {
    const [first, last] = [Date.parse(from), to === null ? Infinity : Date.parse(to)];
    return this.entries.filter((entry) => Date.parse(entry.time) > first && Date.parse(entry.time) <= last);
  }
}

function momentsOf(entries) {
  const moments = [];
  let begun = -Infinity;
  for (const entry of entries.filter((one) => KINDS.includes(one.kind))) {
    const millis = Date.parse(entry.time);
    if (millis - begun >= MOMENT_MILLIS) {
      begun = millis;
      moments.push({ at: entry.time, entry });
    } else {
      const moment = moments.at(-1);
      moment.at = entry.time;
      if (KINDS.indexOf(entry.kind) < KINDS.indexOf(moment.entry.kind)) moment.entry = entry;
    }
  }
  return moments;
}
