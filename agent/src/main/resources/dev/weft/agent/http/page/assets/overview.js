// A small field for each member of a large mesh: its left half is the member, its right half the tunnel to it. It repeats
// the table for the eye alone, so screen readers and the keyboard pass it by.

import { byId, el } from './dom.js';
import * as words from './words.js';

/** A shorter table is its own overview. */
const FEWEST = 25;

export class Overview {
  #root = byId('overview');
  #fields = new Map();

  constructor(open) {
    this.#root.addEventListener('click', (event) => {
      const id = event.target.closest('[data-id]')?.dataset.id;
      if (id) open(id);
    });
  }

  show(members) {
    const here = members.filter((member) => !words.isGone(member)).sort(words.byName);
    this.#root.hidden = here.length < FEWEST;
    if (this.#root.hidden) return;
    const fields = here.map((member) => {
      const field = this.#fields.get(member.id) ?? el('span');
      const className = `field ${words.mark(member)} ${member.self ? 'self' : `link-${member.tunnel?.state ?? 'untold'}`}`;
      if (field.className !== className) field.className = className;
      field.dataset.id = member.id;
      field.title = [member.name, words.status(member), member.tunnel && `tunnel: ${words.tunnel(member)}`].filter(Boolean).join(', ');
      return field;
    });
    if (fields.length !== this.#fields.size || fields.some((field, place) => field !== this.#root.children[place])) {
      this.#root.replaceChildren(...fields);
    }
    this.#fields = new Map(fields.map((field) => [field.dataset.id, field]));
  }
}
