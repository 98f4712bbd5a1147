// The network as it was: a slider over what happened, and what has changed between two moments.

import { showChanges } from './changes.js';
import { copy } from './copy.js';
import { byId, say } from './dom.js';
import { read } from './live.js';
import { Moments } from './moments.js';
import { moveTo } from './place.js';
import * as words from './words.js';

/** While somebody drags, the agent is not asked for each moment on the way. */
const REST_MILLIS = 120;
const SVG = 'http://www.w3.org/2000/svg';

export class Past {
  #moments = new Moments();
  #slider = byId('slider');
  #at = null;
  #since = null;
  #timer = 0;
  #digest = '';
  #news;
  #explain;

  /** The members at the moment that is shown; null when that is now. */
  view = null;
  #other = null;

  /** `news()` when another moment is shown; `explain(id)` when somebody asks why. */
  constructor(news, explain) {
    this.#news = news;
    this.#explain = explain;
    byId('history').addEventListener('click', () => (byId('past').hidden ? this.open(null, null) : this.close()));
    this.#slider.addEventListener('input', () => this.#go(Number(this.#slider.value)));
    byId('before').addEventListener('click', () => this.#go(Number(this.#slider.value) - 1));
    byId('after').addEventListener('click', () => this.#go(Number(this.#slider.value) + 1));
    byId('earlier').addEventListener('click', () => this.#try(async () => {
      await this.#moments.earlier();
      this.#draw();
    }));
    byId('mark').addEventListener('click', () => this.#show(this.#at, this.#since === null ? this.#at : null));
    byId('copy').addEventListener('click', () => copy(location.href, byId('copy'), 'Copy link'));
  }

  async open(at, since) {
    byId('past').hidden = false;
    byId('history').ariaExpanded = 'true';
    this.#at = at;
    const isThere = await this.#try(() => this.#moments.load([at, since].filter(Boolean).sort()[0] ?? null));
    if (isThere) await this.#show(at, since);
  }

  close() {
    byId('past').hidden = true;
    byId('history').ariaExpanded = 'false';
    return this.#show(null, null);
  }

  /** Something was added to the ledger. */
  heard(digest) {
    const isNew = this.#digest !== '' && digest !== this.#digest;
    this.#digest = digest;
    if (isNew && !byId('past').hidden) this.#try(async () => {
      await this.#moments.load(null);
      this.#draw();
    });
  }

  /** The place behind the last moment is now. */
  #go(place) {
    const { list } = this.#moments;
    const at = list[Math.min(Math.max(place, 0), list.length)]?.at ?? null;
    this.#at = at;
    this.#draw();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#show(at, this.#since), REST_MILLIS);
  }

  #show(at, since) {
    return this.#try(async () => {
      this.#at = at;
      this.#since = since;
      const [view, other] = await Promise.all([at, since].map((time) => (time === null ? null : viewAt(time))));
      if (at !== this.#at || since !== this.#since) return;
      this.view = view;
      this.#other = other;
      moveTo({ at, since });
      this.#draw();
      this.#news();
    });
  }

  async #try(task) {
    try {
      await task();
      say(byId('untold'), '');
      return true;
    } catch (error) {
      say(byId('untold'), `Could not load the history: ${error.message}`);
      return false;
    }
  }

  #draw() {
    const { list, hasEarlier } = this.#moments;
    const place = this.#at === null ? list.length : this.#moments.placeOf(this.#at);
    const what = this.#at === null ? null : list[place]?.entry;
    this.#slider.max = list.length;
    this.#slider.value = place;
    const text = what ? `${what.authorName} ${words.plain(what.text)}` : '';
    this.#slider.setAttribute('aria-valuetext', this.#at === null ? 'now' : `${words.time(this.#at)}: ${text}`);
    say(byId('moment'), this.#at === null ? 'Now' : `${words.time(this.#at)}, ${words.ago(this.#at, Date.now())} ago`);
    say(byId('happened'), this.#at === null ? 'Drag the slider or use the arrow keys to go back in time.' : text);
    byId('before').disabled = place === 0;
    byId('after').disabled = this.#at === null;
    byId('earlier').hidden = !hasEarlier;
    byId('mark').hidden = this.#at === null && this.#since === null;
    say(byId('mark'), this.#since === null ? 'Compare from here' : 'Compare with now');
    say(byId('gap'), this.view === null ? '' : `${uncovered(this.view)} ${gap(this.view)}`.trim());
    const ticks = list.map((moment, at) => {
      const tick = document.createElementNS(SVG, 'path');
      tick.setAttribute('class', moment.entry.kind);
      tick.setAttribute('d', `M${at} 0V10`);
      return tick;
    });
    byId('ticks').setAttribute('viewBox', `0 0 ${Math.max(1, list.length)} 10`);
    byId('ticks').replaceChildren(...ticks);
  }

  /** What differs between the moment that is shown and the one that it is compared with, which is now if none is. */
  compare(now) {
    const box = byId('changes');
    const millis = ({ at }) => (at === null ? Infinity : Date.parse(at));
    const side = (view) => ({ at: view?.at ?? null, members: view?.members ?? now });
    const [from, to] = [side(this.view), side(this.#other)].sort((a, b) => (millis(a) < millis(b) ? -1 : 1));
    const states = to.members.map((member) => [member.id, member.status, member.since]);
    const key = JSON.stringify([from.at, to.at, this.#moments.entries.length, states]);
    if (box.dataset.shown === key) return;
    box.dataset.shown = key;
    box.replaceChildren(...(from.at === null || from.at === to.at ? [] : showChanges({
      from: from.at, to: to.at, earlier: from.members, later: to.members,
      entries: this.#moments.between(from.at, to.at), open: this.#explain,
    })));
  }
}

function uncovered({ unseen }) {
  return unseen.length === 0 ? '' : `This machine's journal does not cover that time for ${words.some(unseen)}. `
    + 'In its place stands what all members had signed, on every side of a partition.';
}

function gap({ wholeSince, unknown }) {
  if (wholeSince === null) return '';
  const rest = unknown.length === 0 ? 'The statuses shown are not affected.'
    : `Members whose status at that time is no longer known: ${unknown.join(', ')}.`;
  return `The history before ${words.time(wholeSince)} is incomplete. ${rest}`;
}

async function viewAt(time) {
  const answer = await read(`/v1/ledger?at=${encodeURIComponent(time)}&limit=1`);
  const disputes = new Map(answer.disputes.map(({ id, status, by }) =>
    [id, { status, by: words.some(by.sort(words.byName).map((node) => node.name)) }]));
  // The past of tunnels is not recorded.
  const members = answer.members.map((member) => ({
    ...member, tunnel: null, hostName: null, version: words.version(member), access: '', warnings: [], dispute: disputes.get(member.id),
  }));
  const unknown = answer.unknown.map((node) => node.name);
  const unseen = answer.unseen.sort(words.byName).map((node) => node.name);
  return { at: time, members, unknown, unseen, wholeSince: answer.wholeSince ?? null };
}
