// A dialog with a form that says what was refused.

import { reasonOf } from './api.js';
import { button, el, isolated } from './dom.js';

export class FormDialog {
  #dialog;

  /** `members()` returns all there are; `choose(whose)` shows a conversation. */
  constructor(dialog, { members, choose }) {
    this.#dialog = dialog;
    this.members = members;
    this.choose = choose;
  }

  get open() {
    return this.#dialog.open;
  }

  close() {
    this.#dialog.close();
  }

  /** `before` and `after` are buttons beside the one that closes it; `submit(form)` is called when it is sent. */
  show(id, title, parts, { before = null, after = null, submit = () => {} }) {
    const heading = el('h2', '', isolated(title));
    heading.id = id;
    const refused = el('p', 'refused');
    refused.role = 'alert';
    refused.hidden = true;
    const close = button('choice', () => this.close(), 'Close');
    const form = el('form', '', heading, ...parts, refused, el('p', 'actions', before, close, after));
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      submit(form);
    });
    this.#dialog.replaceChildren(form);
    if (!this.open) this.#dialog.showModal();
  }

  /** Does something, and says why that was refused. */
  async attempt(act) {
    try {
      await act();
    } catch (error) {
      const refused = this.#dialog.querySelector('.refused');
      refused.textContent = reasonOf(error);
      refused.hidden = false;
    }
  }
}

/** A field for a name, as people write it. */
export function nameField(value) {
  const name = el('input', 'field');
  name.value = value;
  name.autocomplete = 'off';
  name.spellcheck = false;
  name.dir = 'auto';
  return name;
}
