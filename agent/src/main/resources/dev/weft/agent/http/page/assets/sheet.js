// The one dialog in which a task asks, previews and reports, a step at a time.

import { copy } from './copy.js';
import { button, byId, el, isolated, say } from './dom.js';
import { consent, requestOf } from './fields.js';
import * as words from './words.js';

const dialog = byId('sheet');
/** The step that is shown. */
let current = null;

export const paragraph = (text, className = '') => el('p', className, ...withCommands(text));

/** The command of a remedy, which follows a colon and ends its sentence. A lone dot is a domain. */
const REMEDY = /(?<=: )sudo weft [^']*?(?=(?<! )\.(?: |$)|$)/g;

/** A sentence from the agent, with its commands set apart, so that no line ends inside an option. */
export function withCommands(text) {
  return words.dated(text).replace(REMEDY, "'$&'").split(/'((?:sudo )?weft [^']*)'/).map((part, place) => (place % 2 === 1 ? el('code', '', part) : isolated(part)));
}

/** Lines for a terminal, with a button that copies them. */
export function pasteable(text) {
  const copier = button('quiet', () => copy(`${text}\n`, copier, 'Copy'), 'Copy');
  return el('div', 'pasteable', el('pre', '', text), copier);
}

/** Shows a step in place of the one before. */
export const openSheet = (title, ...content) => new Step(title, content);

export const closeSheet = () => dialog.close();

class Step {
  #form = el('form');
  #problem = el('p', 'problem');
  #closer = button('quiet', () => this.leave(), 'Close');
  #actions = el('div', 'actions', this.#closer);
  /** The form that has led here, with what was typed into it. */
  #earlier = null;
  #mayReturn = false;
  isBusy = false;

  constructor(title, content) {
    if (current?.isBusy) this.#earlier = current.#form.querySelector('.entry') ? current : current.#earlier;
    const heading = Object.assign(el('h2', '', isolated(title)), { id: 'sheet-title', tabIndex: -1 });
    this.#problem.role = 'alert';
    this.#form.append(heading, ...content, this.#problem, this.#actions);
    this.#show();
  }

  #show() {
    current = this;
    dialog.replaceChildren(this.#form);
    if (!dialog.open) dialog.showModal();
    (this.#form.querySelector('.entry :is(input, select)') ?? this.#form.firstChild).focus();
  }

  /** For a step before which nothing was signed: leaving it goes back to the form. */
  returning() {
    this.#mayReturn = this.#earlier !== null;
    if (this.#mayReturn) say(this.#closer, 'Back');
    return this;
  }

  leave() {
    if (this.#mayReturn) this.#earlier.#show();
    else this.close();
  }

  get isShown() {
    return current === this;
  }

  /** Adds the button that goes on. `act` gets the request that the fields make, and the query for a request that signs; what it throws is shown. */
  offer(label, act, className = 'primary') {
    const submit = el('button', className, label);
    say(this.#closer, 'Cancel');
    this.#actions.append(submit);
    this.#form.addEventListener('submit', async (event) => {
      event.preventDefault();
      if (this.isBusy) return;
      this.isBusy = this.#closer.disabled = true;
      say(submit, 'Working …');
      this.#problem.replaceChildren();
      const values = requestOf(this.#form);
      try {
        await act(values, '');
      } catch (error) {
        this.complain(error, (query) => act(values, query));
      } finally {
        this.isBusy = this.#closer.disabled = false;
        say(submit, label);
      }
    });
    return this.returning();
  }

  /** Shows a refusal with its way out, if it has one. `repeat(query)` makes the refused request again. */
  complain(error, repeat) {
    const reason = words.sentence(error.message);
    if (error.field === 'override' && repeat) {
      openSheet('This would break an expectation', paragraph(reason, 'note'),
        consent('Override the expectation'))
        .offer('Sign anyway', () => repeat('?override=true'), 'primary danger');
      return;
    }
    this.#problem.replaceChildren(...withCommands(reason));
    const name = this.#form.elements.namedItem('name');
    const [, suggestion] = /did you mean '([^']+)'\?$/.exec(reason) ?? [];
    if (suggestion && name && (error.field === 'name' || reason.toLowerCase().startsWith(`'${name.value.trim().toLowerCase()}'`))) {
      this.#problem.append(' ', button('plain', () => {
        name.value = suggestion;
        this.#form.requestSubmit();
      }, 'Use ', isolated(suggestion)));
    }
    this.#problem.scrollIntoView({ block: 'center' });
  }

  close() {
    dialog.close();
  }
}

// What is being signed may bring a secret that is shown only once.
dialog.addEventListener('cancel', (event) => {
  if (!event.cancelable) return;
  event.preventDefault();
  if (!current?.isBusy) current?.leave();
});
dialog.addEventListener('close', () => {
  if (dialog.open) return;
  current = null;
  dialog.replaceChildren();
});
