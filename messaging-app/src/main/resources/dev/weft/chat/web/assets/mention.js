// Completes names behind "@" while somebody writes.

import { el } from './dom.js';
import { UNSPACED } from './markup.js';

const MOST = 8;
const STARTED = new RegExp(`(?:^|[\\s(、。，]|${UNSPACED})@([\\p{L}\\p{N}-]*)$`, 'u');

export class Mention {
  #draft;
  #list;
  #names;
  #found = [];
  #chosen = 0;
  #start = 0;

  /** `names()` returns who can be called: [name, what it means] each. */
  constructor(draft, list, names) {
    this.#draft = draft;
    this.#list = list;
    this.#names = names;
    draft.addEventListener('input', () => this.#look());
    draft.addEventListener('blur', () => this.#show([]));
    // Before the key sends the message.
    draft.addEventListener('keydown', (event) => this.#pressed(event), { capture: true });
    // A click would take the focus away first.
    list.addEventListener('pointerdown', (event) => {
      event.preventDefault();
      const option = event.target.closest('[role=option]');
      if (option) this.#take([...list.children].indexOf(option));
    });
  }

  #look() {
    const caret = this.#draft.selectionStart;
    const started = caret === this.#draft.selectionEnd ? STARTED.exec(this.#draft.value.slice(0, caret)) : null;
    const typed = started?.[1].toLowerCase();
    this.#start = caret - (typed?.length ?? 0);
    this.#chosen = 0;
    this.#show(started ? this.#names().filter(([name]) => name.toLowerCase().startsWith(typed)).slice(0, MOST) : []);
  }

  #show(found) {
    this.#found = found;
    this.#list.hidden = found.length === 0;
    this.#list.replaceChildren(...found.map(([name, meaning], place) => {
      const option = el('li', '', el('strong', '', `@${name}`), ' ', el('span', '', meaning));
      option.id = `mention-${place}`;
      option.role = 'option';
      option.ariaSelected = `${place === this.#chosen}`;
      return option;
    }));
    if (found.length > 0) this.#draft.setAttribute('aria-activedescendant', `mention-${this.#chosen}`);
    else this.#draft.removeAttribute('aria-activedescendant');
  }

  #pressed(event) {
    if (this.#found.length === 0 || event.isComposing) return;
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      const step = event.key === 'ArrowDown' ? 1 : -1;
      this.#chosen = (this.#chosen + step + this.#found.length) % this.#found.length;
      this.#show(this.#found);
    } else if (event.key === 'Enter' || event.key === 'Tab') {
      this.#take(this.#chosen);
    } else if (event.key === 'Escape') {
      this.#show([]);
    } else {
      return;
    }
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  #take(place) {
    const [name] = this.#found[place];
    this.#draft.setRangeText(`${name} `, this.#start, this.#draft.selectionEnd, 'end');
    this.#draft.dispatchEvent(new Event('input', { bubbles: true }));
  }
}
