// Messages between the text box and the daemon. They are sent one at a time and in order; one that fails stays until
// its author retries or discards it. None is resent automatically, because the daemon may have received it.

import { Refused, reasonOf } from './api.js';
import { button, el, isolated } from './dom.js';
import { keep, kept } from './kept.js';

const MAX_MESSAGES = 50;
/** A daemon that answers sooner causes no flicker. */
const SHOW_AFTER_MILLIS = 500;
const UNCERTAIN = 'Check whether it is in the conversation before you send it again.';

export class Outbox {
  #list;
  #actions;
  #isBusy = false;
  #isSlow = false;
  /** Each is { whose, to, text, files, reply, editOf, problem }; `to` names the conversation for the user. */
  #messages = kept('outbox', []).map((message, place, all) => ({
    ...message,
    problem: message.problem || (place === all.findIndex((one) => !one.problem)
      ? `Unconfirmed: the page was reloaded. ${UNCERTAIN}` : 'Not sent: the page was reloaded.'),
  }));

  /** `send(message)` returns a promise; `takeBack(message)` returns whether a failed one went back into the text box. */
  constructor(list, actions) {
    this.#list = list;
    this.#actions = actions;
    this.#changed();
  }

  get isFull() {
    return this.#messages.length >= MAX_MESSAGES;
  }

  add(message) {
    this.#messages.push({ ...message, problem: '' });
    void this.#drain();
  }

  /** @returns {string[]} the ids of the messages whose edits wait here */
  get edited() {
    return this.#messages.flatMap(({ editOf }) => editOf?.id ?? []);
  }

  /** @param {string} id of a deleted message, whose text its edits repeat */
  dropEditsOf(id) {
    for (const message of this.#messages) if (message.editOf?.id === id) this.#remove(message);
  }

  async #drain() {
    this.#changed();
    if (this.#isBusy) return;
    this.#isBusy = true;
    const slow = setTimeout(() => {
      this.#isSlow = true;
      this.#changed();
    }, SHOW_AFTER_MILLIS);
    for (let next; (next = this.#messages.find((message) => !message.problem));) {
      try {
        await this.#actions.send(next);
        this.#remove(next);
      } catch (error) {
        if (!this.#messages.includes(next)) continue;
        // Those behind it must not overtake it.
        for (const message of this.#messages) message.problem ||= 'Not sent: an earlier message failed.';
        next.problem = error instanceof Refused ? `Not sent: ${error.message}` : `Unconfirmed: ${reasonOf(error)}. ${UNCERTAIN}`;
        if (this.#messages.length === 1 && this.#actions.takeBack(next)) this.#remove(next);
        else this.#changed();
      }
    }
    clearTimeout(slow);
    this.#isBusy = false;
    this.#isSlow = false;
  }

  #remove(message) {
    this.#messages = this.#messages.filter((other) => other !== message);
    this.#changed();
  }

  #changed() {
    keep('outbox', this.#messages.length === 0 ? null : this.#messages);
    const shown = this.#messages.filter((message) => message.problem || this.#isSlow);
    this.#list.hidden = shown.length === 0;
    this.#list.replaceChildren(...shown.map((message) => this.#line(message)));
  }

  #line(message) {
    const { to, text, files, problem } = message;
    const what = el('span', 'label', isolated([text, ...files.map((file) => file.name)].filter(Boolean).join('\n'), 'text'),
      el('span', 'why', 'To ', isolated(to), ' · ', isolated(problem || 'Sending …')));
    if (!problem) return el('li', '', what);
    const retry = () => {
      this.#remove(message);
      this.add(message);
    };
    return el('li', 'failed', what, button('choice retry', retry, 'Retry'), button('choice discard', () => this.#remove(message), 'Discard'));
  }
}
