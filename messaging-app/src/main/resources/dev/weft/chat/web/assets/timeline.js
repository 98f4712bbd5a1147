// Draws a conversation. Elements of items that did not change stay as they are, so selections and focus survive.

import { aside, button, el, isolated } from './dom.js';
import { files, wordsOf } from './files.js';
import { endsInCode, rich } from './markup.js';
import * as words from './words.js';

/** Messages of one author within this time stand under one name. */
const TOGETHER_MILLIS = 5 * 60_000;
const HUES = 12;

const MARKS = {
  all: '✓', some: '◔', none: '·', queued: '◷', sent: '↑', delivered: '✓', unknown: '?', expired: '✕',
};
const EVENT_MARKS = { joined: '→', left: '←', failed: '✕', back: '↻', revoked: '⊘', replaced: '⟲' };

export class Timeline {
  #list;
  #actions;
  #drawn = new Map();
  #unfolded = new Set();
  #again = () => {};
  #isClosed = false;

  /** `open(item)` when somebody wants to know what became of an item; `answer(item)` to answer it; `lead(id)` to what it answers. */
  constructor(list, actions) {
    this.#list = list;
    this.#actions = actions;
  }

  /** Shows these items; `firstNew` is the order of the first that is new since this conversation was opened. */
  draw(all, firstNew) {
    // Reactions and new words stand at what they are for.
    const items = all.filter((item) => !item.addition);
    const wanted = [];
    let before = null;
    let isNewShown = firstNew === null;
    this.#again = () => this.draw(all, firstNew);
    const runs = folded(items);
    let inCode = false;
    for (const item of items) {
      const newDay = !before || !words.sameDay(before.at, item.at);
      if (newDay) wanted.push(separated(`day ${item.id}`, 'day', words.dayOf(item.at)));
      const isFirstNew = !isNewShown && item.order >= firstNew;
      if (isFirstNew) wanted.push(separated('new', 'new', 'New'));
      isNewShown ||= isFirstNew;
      const follows = newDay || isFirstNew ? '' : continues(before, item);
      inCode = follows.endsWith('joined') && endsInCode(before.text, inCode);
      before = item;
      const goesOnInCode = inCode;
      const run = runs.get(item.id);
      const isOpen = run && this.#unfolded.has(run.at(-1).id);
      if (run?.[0] === item) {
        wanted.push([`run ${run.at(-1).id}`, JSON.stringify(run) + isOpen, () => this.#run(run, isOpen)]);
      }
      if (!run || isOpen) wanted.push([`item ${item.id}`, JSON.stringify({ ...item, unread: null }) + follows + inCode + this.#isClosed,
          () => this.#item(item, follows, goesOnInCode)]);
    }
    this.#place(wanted);
  }

  /** @param {boolean} isClosed whether nothing can be written in this conversation, so that its messages offer no tools */
  close(isClosed) {
    if (isClosed === this.#isClosed) return;
    this.#isClosed = isClosed;
    this.#again();
  }

  /** The line above the first new one, if it is drawn. */
  get newLine() {
    return this.#drawn.get('new')?.element ?? null;
  }

  /** Several events of members in one line, that opens. */
  #run(run, isOpen) {
    const toggle = () => {
      if (!this.#unfolded.delete(run.at(-1).id)) this.#unfolded.add(run.at(-1).id);
      this.#again();
    };
    const line = button('line', toggle, el('span', 'sign', isOpen ? '▾' : '▸'), isolated(words.changes(run)),
      el('time', '', words.timeOf(run.at(-1).at)));
    line.ariaExpanded = `${isOpen}`;
    const element = el('li', 'item membership run', line);
    element.tabIndex = -1;
    element.dataset.id = run.at(-1).id;
    element.dataset.order = run.at(-1).order;
    return element;
  }

  /** The element that shows an item, if it is drawn. */
  element(id) {
    return this.#drawn.get(`item ${id}`)?.element ?? null;
  }

  #place(wanted) {
    const drawn = new Map();
    let place = this.#list.firstElementChild;
    for (const [key, signature, make] of wanted) {
      const old = this.#drawn.get(key);
      let element = old?.element;
      if (old?.signature !== signature) {
        element = make();
        if (old) {
          const hadFocus = old.element.contains(document.activeElement);
          if (place === old.element) place = element;
          old.element.replaceWith(element);
          if (hadFocus) element.focus({ preventScroll: true });
        }
      }
      drawn.set(key, { element, signature });
      if (element === place) place = place.nextElementSibling;
      else this.#list.insertBefore(element, place);
    }
    for (const [key, { element }] of this.#drawn) {
      if (!drawn.has(key)) element.remove();
    }
    this.#drawn = drawn;
  }

  #item(item, follows, inCode) {
    const make = { message: written, direct: written, room: written, gap, membership }[item.kind] ?? note;
    const element = make(item, follows, () => this.#actions.open(item), inCode, { ...this.#actions, isClosed: this.#isClosed });
    element.tabIndex = -1;
    element.dataset.id = item.id;
    element.dataset.order = item.order;
    element.addEventListener('keydown', (event) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      const shortcut = element.querySelector(`[aria-keyshortcuts="${CSS.escape(event.key.toLowerCase())}" i]`);
      if (event.key === 'Enter' && event.target === element) this.#actions.open(item);
      else if (shortcut) shortcut.click();
      else return;
      event.preventDefault();
    });
    return element;
  }
}

/** Which events belong to a run of several without anything said in between: an item's id to its run. */
function folded(items) {
  const runs = new Map();
  let run = [];
  const end = () => {
    if (run.length > 1) for (const item of run) runs.set(item.id, run);
    run = [];
  };
  for (const item of items) {
    if (item.kind !== 'membership' || (run.length > 0 && !words.sameDay(run[0].at, item.at))) end();
    if (item.kind === 'membership') run.push(item);
  }
  end();
  return runs;
}

/** Whether a message stands under the name of the one before: '' or 'follows'; 'follows joined' when both are one text. */
function continues(before, item) {
  const isNext = before !== null
    && before.kind === item.kind
    && words.isTalk(item)
    && words.whoOf(before.author) === words.whoOf(item.author)
    && new Date(item.at) - new Date(before.at) < TOGETHER_MILLIS;
  const isOneText = isNext && item.continues !== undefined && item.continues === (before.continues ?? before.id);
  return isOneText ? 'follows joined' : isNext ? 'follows' : '';
}

/** Clocks differ, so one day may begin several times: a separator belongs to the item below it. */
function separated(key, kind, text) {
  return [key, text, () => el('li', `separator ${kind}`, el('span', '', text))];
}

function written(item, follows, open, inCode, { answer, lead, want, drop, react, edit, remove, isClosed }) {
  const name = words.whoOf(item.author);
  const isHere = item.author?.self === true;
  const own = isHere || item.author?.yours === true;
  const author = isolated(name, `author ${colourOf(item.author, name)}`);
  author.title = words.whereOf(item.author);
  const head = el('p', 'head', author, ' ', time(item, open));
  const text = item.replyTo?.answer ?? item.text ?? '';
  const body = el('div', 'text', ...rich(item.files ? wordsOf(text) : text, { ...item, inCode }), ...files(item, { want, drop }));
  body.dir = 'auto';
  if (item.edited) head.append(button('stamp', open, 'edited'));
  const element = el('li', `item written ${item.takenBack ? 'back ' : ''}${own ? 'own' : 'other'}${follows && ` ${follows}`}${item.mentionsYou && !own ? ' calls' : ''}`);
  const tools = item.takenBack || isClosed ? null : el('div', 'tools',
    tool('react', '☺', 'React', '+', () => pick(bubble, (emoji) => react(item, emoji))),
    tool('answer', '↩', 'Reply', 'R', () => answer(item)),
    isHere ? tool('edit', '✎', 'Edit', 'E', () => edit(item)) : null,
    isHere ? tool('delete', '✕', 'Delete', 'Delete', () => remove(item)) : null);
  const bubble = el('div', 'bubble', head, item.replyTo && answered(item.replyTo, lead), body, reactions(item, react, isClosed), ...foot(item, isHere, open), tools);
  element.append(avatar(item.author), bubble);
  return element;
}

/** A button that shows, and can be tabbed to, while its message is pointed at or has the focus. */
function tool(kind, sign, name, key, act) {
  const element = button(`tool ${kind}`, act, sign);
  element.ariaLabel = name;
  element.title = name === key ? name : `${name} (${key})`;
  element.setAttribute('aria-keyshortcuts', key);
  return element;
}

/** Who reacted, and how; a click does the same, or takes it back. */
function reactions(item, react, isClosed) {
  if (!item.reactions) return null;
  return el('p', 'reactions', ...item.reactions.map(({ emoji, by, yours }) => {
    const chip = button('reaction', () => react(item, emoji), emoji, by.length > 1 ? ` ${by.length}` : '', aside(` by ${words.names(by, 9)}`));
    chip.title = words.names(by, 9);
    chip.ariaPressed = `${yours}`;
    chip.disabled = isClosed;
    return chip;
  }));
}

/** The few emoji to choose from; once more, and they are gone. */
function pick(bubble, react) {
  const open = bubble.querySelector('.picker');
  if (open) {
    bubble.closest('.item').focus({ preventScroll: true });
    open.remove();
    return;
  }
  const picker = el('p', 'picker', ...words.REACTIONS.map((emoji) => button('plain', () => {
    end();
    react(emoji);
  }, emoji)));
  const end = () => {
    bubble.closest('.item').focus({ preventScroll: true });
    picker.remove();
  };
  picker.addEventListener('keydown', (event) => {
    if (event.key === 'ArrowLeft') event.target.previousElementSibling?.focus();
    else if (event.key === 'ArrowRight') event.target.nextElementSibling?.focus();
    else if (event.key === 'Escape') end();
    else return;
    event.stopPropagation();
  });
  bubble.append(picker);
  picker.firstElementChild.focus();
}

/** What a message answers; it leads there, as far as it is here. */
function answered({ id, author, text }, lead) {
  const parts = [isolated(author, 'whom'), ' ', isolated(text)];
  if (id === undefined) return el('p', 'answered', ...parts);
  const element = button('answered', () => lead(id), ...parts);
  element.tabIndex = -1;
  return element;
}

function foot(item, own, open) {
  const parts = [];
  if (item.sentAgain) parts.push(el('p', 'odd', 'Sent again after a restore; it may be older than the messages above.'));
  if (item.clockOff) parts.push(el('p', 'odd', `The sender's clock is off by ${item.clockOff}.`));
  if (item.verified === false) parts.push(el('p', 'odd', 'The signature could not be verified.'));
  if (item.takenBack && item.cannotErase) parts.push(el('p', 'odd', isolated(words.cannotErase(item))));
  const [kind, text] = (own && words.mark(item)) || [];
  if (kind) {
    const sign = el('span', 'sign', MARKS[kind] ?? '·');
    sign.ariaHidden = 'true';
    const mark = button(`marks ${kind}`, open, sign, el('span', 'marktext', text));
    mark.title = 'Details';
    mark.tabIndex = -1;
    parts.push(mark);
  }
  return parts;
}

function time(item, open) {
  const stamp = el('time', '', words.timeOf(item.at));
  stamp.dateTime = item.at;
  const element = button('stamp', open, stamp, aside(', details'));
  element.title = words.exactTime(item.at);
  element.tabIndex = -1;
  return element;
}

function avatar(author) {
  const name = author?.person ?? author?.name ?? '?';
  const element = el('span', `avatar ${colourOf(author, name)}`, words.initials(name));
  element.ariaHidden = 'true';
  return element;
}

/** Names have the colour of their avatars, for which phones have no room. */
export function colourOf(author, name) {
  return `hue${hueOf(author?.person ?? author?.chatId ?? name)}`;
}

export function hueOf(text) {
  let hash = 7;
  for (const character of text) hash = (hash * 31 + character.codePointAt(0)) >>> 0;
  return hash % HUES;
}

function gap(item, follows, open) {
  const line = button('line', open, el('span', 'sign', '⋯'), isolated(words.gap(item)));
  line.tabIndex = -1;
  const element = el('li', `item gap ${item.state}`, line);
  if (item.reason) element.append(el('p', 'why', item.reason));
  return element;
}

function membership(item, follows, open) {
  const name = isolated(words.nameOf(item.member), 'name');
  const line = button('line', open, el('span', 'sign', EVENT_MARKS[item.event] ?? '·'), name, ` ${words.membership(item)}`,
    el('time', '', words.timeOf(item.at)));
  line.tabIndex = -1;
  return el('li', `item membership ${item.event}`, line);
}

function note(item, follows, open) {
  const line = button('line', open, isolated(item.text ?? ''), el('time', '', words.timeOf(item.at)));
  line.tabIndex = -1;
  return el('li', 'item note', line);
}
