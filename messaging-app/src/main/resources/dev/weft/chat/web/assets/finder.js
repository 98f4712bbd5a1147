// Full-text search over everything that this machine keeps.

import * as api from './api.js';
import { button, el, isolated, say } from './dom.js';
import { summary } from './files.js';
import { roomName } from './rooms.js';
import { colourOf } from './timeline.js';
import * as words from './words.js';

const PAUSE_MILLIS = 200;
const SHORTEST_QUERY = 2;
const PAGE_RESULTS = 50;
/** So much of a text stands before its first hit. */
const LEAD_CHARACTERS = 60;

export class Finder {
  #input;
  #panel;
  #choose;
  #asked = 0;
  #isAsking = false;
  #timer = null;
  #query = '';
  /** The messages found, by id. */
  #found = new Map();
  /** Where the next page of results begins; undefined after the last. */
  #next;

  /** `choose(item, hit)` when a result is chosen, with a pattern for the words sought; `toggled(open)` when results come up or go. */
  constructor(input, panel, { choose, toggled }) {
    this.#input = input;
    this.#panel = panel;
    this.#choose = choose;
    this.toggled = toggled;
    input.addEventListener('input', () => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => void this.#search(), PAUSE_MILLIS);
    });
    input.addEventListener('keydown', (event) => {
      if (event.key === 'ArrowDown') this.#move(event, 1);
      else if (event.key === 'Enter') void this.#search();
    });
    panel.addEventListener('keydown', (event) => {
      if (event.key === 'ArrowDown') this.#move(event, 1);
      else if (event.key === 'ArrowUp') this.#move(event, -1);
    });
  }

  get open() {
    return !this.#panel.hidden;
  }

  close() {
    clearTimeout(this.#timer);
    this.#asked++;
    this.#isAsking = false;
    this.#input.value = '';
    this.#show(false);
  }

  /** @param {{id: string, takenBack?: boolean}} item that is new or has changed */
  revise(item) {
    // An answer that is on its way may be older than a deletion.
    if (item.takenBack && this.#isAsking) void this.#search();
    if (!this.#found.has(item.id)) return;
    if (item.takenBack) this.#found.delete(item.id);
    else this.#found.set(item.id, item);
    this.#draw();
  }

  /** Any message may have changed. */
  again() {
    if (this.open) void this.#search();
  }

  /** @param {string} [before] where to go on; without it, the search begins anew */
  async #search(before) {
    clearTimeout(this.#timer);
    const query = before ? this.#query : this.#input.value.trim();
    const mine = ++this.#asked;
    // One sign is a word in Chinese or Japanese, and an emoji says something too.
    this.#isAsking = [...query].length >= SHORTEST_QUERY || /[^\u0000-\u0dff]/u.test(query);
    if (!this.#isAsking) {
      this.#show(false);
      return;
    }
    const { items, next, problem } = await api.search(query, before, PAGE_RESULTS)
      .catch((error) => ({ items: [], next: before, problem: `The search failed: ${api.reasonOf(error)}` }));
    if (mine !== this.#asked) return;
    this.#isAsking = false;
    if (!before) {
      this.#found.clear();
      this.#panel.scrollTop = 0;
    }
    for (const item of items) this.#found.set(item.id, item);
    this.#query = query;
    this.#next = next;
    this.#draw(problem);
  }

  /** @param {string} [problem] */
  #draw(problem) {
    const heading = el('h2', '');
    heading.setAttribute('role', 'status');
    const buttons = () => [...this.#panel.querySelectorAll('.result, .more')];
    const focused = buttons().indexOf(document.activeElement);
    const { scrollTop } = this.#panel;
    const hit = patternOf(this.#query);
    this.#panel.replaceChildren(
      el('header', '', heading, button('plain', () => this.close(), 'Close')),
      el('ol', '', ...[...this.#found.values()].map((item) => el('li', '', this.#result(item, hit))),
        this.#next && el('li', '', button('choice more', () => void this.#search(this.#next), 'Show older results'))),
    );
    this.#show(true);
    this.#panel.scrollTop = scrollTop;
    // Whoever has gone on to the results already is not thrown out by newer ones.
    if (focused >= 0) (buttons()[focused] ?? buttons()[0] ?? this.#input).focus({ preventScroll: true });
    const found = words.count(this.#found.size, 'message');
    say(heading, problem ?? (this.#next ? `The newest ${found} found` : this.#found.size > 0 ? `${found} found` : `Nothing found for “${this.#query}”`));
  }

  #result(item, hit) {
    const to = item.room ? [item.room.with ? ' with ' : ' in ', isolated(roomName(item.room))] : item.kind === 'direct' ? [' to ', isolated(item.author?.self ? words.whereOf(item.to, '') : 'you')] : [];
    const head = el('span', 'head', isolated(words.whoOf(item.author, ''), `author ${colourOf(item.author, '')}`), ...to,
      el('time', '', words.momentOf(item.at)));
    const text = el('span', 'text', ...marked(fromHit(summary(item), hit), hit));
    text.dir = 'auto';
    return button('result', () => this.#choose(item, hit), head, text);
  }

  #move(event, step) {
    const results = [...this.#panel.querySelectorAll('.result, .more')];
    const place = results.indexOf(document.activeElement) + step;
    if (place < 0) this.#input.focus();
    else results[Math.min(place, results.length - 1)]?.focus();
    event.preventDefault();
  }

  #show(open) {
    if (this.#panel.hidden !== open) return;
    this.#panel.hidden = !open;
    if (!open) {
      this.#found.clear();
      this.#panel.replaceChildren();
    }
    this.toggled(open);
  }
}

/** @param {string} query @returns {RegExp} */
function patternOf(query) {
  const terms = query.split(/\s+/).map((term) => term.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`(${terms.join('|')})`, 'iu');
}

/**
 * A result has room for a few lines, so a text begins shortly before its first hit.
 * @param {string} text
 * @param {RegExp} hit
 * @returns {string}
 */
function fromHit(text, hit) {
  const at = Math.max(0, text.search(hit));
  const line = text.slice(0, at).split('\n').at(-1);
  const lead = [...line].slice(-LEAD_CHARACTERS).join('');
  return lead.length === at ? text : `… ${lead}${text.slice(at)}`;
}

/** The text with the hits in mark elements. */
function marked(text, hit) {
  return text.split(hit).map((part, place) => (place % 2 === 1 ? el('mark', '', part) : part));
}

/**
 * Marks the first hit in a message and brings it into view, since a message can be taller than the window.
 * @param {Element} text
 * @param {RegExp} hit
 */
export function reveal(text, hit) {
  const nodes = document.createTreeWalker(text, NodeFilter.SHOW_TEXT);
  while (nodes.nextNode()) {
    const found = hit.exec(nodes.currentNode.data);
    if (!found) continue;
    const range = new Range();
    range.setStart(nodes.currentNode, found.index);
    range.setEnd(nodes.currentNode, found.index + found[0].length);
    const mark = el('mark');
    range.surroundContents(mark);
    mark.scrollIntoView({ block: 'center' });
    return;
  }
}
