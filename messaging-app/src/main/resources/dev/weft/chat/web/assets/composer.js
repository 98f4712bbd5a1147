// The text box. Each conversation keeps its own draft, and an edit has a text of its own, so it never replaces the draft.

import { Attachments } from './attachments.js';
import { button, isolated, say } from './dom.js';
import { summary } from './files.js';
import { keep, kept, keptUnder } from './kept.js';
import { Outbox } from './outbox.js';
import { MAX_PARTS, MAX_TEXT_BYTES, bytes } from './words.js';

/** A text of that size always fits into as many messages as may go at once. */
const MOST_BYTES = MAX_PARTS * MAX_TEXT_BYTES / 2;
const COMMAND = /^\s*(\/[a-z]+)(\s|$)/i;
/** `reply` is { id, to, heading, quote }, and `edit` is { id, text, quote }. */
const EMPTY = { text: '', reply: null, edit: null };
const KEY = 'composer-';

/** @param {object} item @returns {string} */
const quoteOf = (item) => summary(item).split('\n')[0];

export class Composer {
  #parts;
  #outbox;
  #attached;
  #whose = null;
  #to = '';
  #isUploadingText = false;
  #able = true;

  /** `send(message)` returns a promise; see Outbox. */
  constructor(parts, send) {
    this.#parts = parts;
    this.#attached = new Attachments(parts.attached, { changed: () => this.#changed(), refuse: (text) => this.refuse(text) });
    this.#outbox = new Outbox(parts.outbox, { send, takeBack: (message) => this.#takeBack(message) });
    parts.form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#submit();
    });
    parts.unanswer.addEventListener('click', () => this.cancel());
    parts.draft.addEventListener('input', () => {
      const { edit } = this.#draft();
      const text = parts.draft.value;
      this.#update(edit ? { edit: { ...edit, text } } : { text });
    });
    parts.draft.addEventListener('keydown', (event) => {
      // On a phone the enter key makes a new line, and the button sends.
      const sends = event.key === 'Enter' && !event.shiftKey && !event.isComposing && !matchMedia('(pointer: coarse)').matches;
      if (sends || (event.key === 'Enter' && (event.ctrlKey || event.metaKey))) {
        event.preventDefault();
        this.#submit();
      }
    });
  }

  /** Shows a conversation in which nothing can be written any more, and why. */
  close(whose, why) {
    this.aim(whose, '', '', why);
  }

  /** Writes to `whose` from now on. `to` is its name, and `reach` says what will happen to a message right now. */
  aim(whose, to, reach, whyClosed = '') {
    const { draft } = this.#parts;
    const isOther = whose !== this.#whose;
    const isChanged = isOther || draft.disabled !== (whyClosed !== '');
    draft.disabled = whyClosed !== '';
    draft.placeholder = whyClosed || `Message ${to}`;
    say(this.#parts.reach, reach);
    this.#to = to;
    this.#whose = whose;
    if (isOther) {
      this.refuse('');
      this.#attached.aim(whose);
    }
    if (isChanged) this.#update({});
  }

  /** Whether anything can be sent at all. */
  able(able) {
    this.#able = able;
    this.#changed();
  }

  focus() {
    this.#parts.draft.focus();
  }

  /** The next message in this conversation is a reply to `item`; `to` is its recipient if that is not the conversation. */
  reply(item, heading, to) {
    this.#update({ reply: { id: item.id, to, heading, quote: quoteOf(item) }, edit: null });
    this.focus();
  }

  edit(item) {
    this.#update({ edit: { id: item.id, text: item.words ?? item.replyTo?.answer ?? item.text, quote: quoteOf(item) } });
    this.focus();
  }

  /** @returns {string[]} the ids of the messages that are being answered or edited, in any conversation */
  get subjects() {
    const drafts = keptUnder(KEY).map((whose) => this.#draft(whose));
    return [...drafts.flatMap(({ reply, edit }) => [reply?.id, edit?.id]), ...this.#outbox.edited].filter(Boolean);
  }

  /**
   * A message has changed. A reply to a deleted one stays a reply, or it could go to other recipients.
   * @param {{id: string, takenBack?: boolean}} item
   */
  revise(item) {
    if (item.takenBack) this.#outbox.dropEditsOf(item.id);
    for (const whose of keptUnder(KEY)) {
      const { reply, edit } = this.#draft(whose);
      if (reply?.id === item.id) this.#update({ reply: { id: reply.id, to: reply.to, heading: reply.heading, quote: quoteOf(item) } }, whose);
      if (edit?.id !== item.id) continue;
      this.#update({ edit: item.takenBack ? null : { ...edit, quote: quoteOf(item) } }, whose);
      if (item.takenBack && whose === this.#whose) this.refuse('The message that you were editing was deleted.');
    }
  }

  /** Ends the edit, which brings the draft back; or else the reply. */
  cancel() {
    this.#update(this.#draft().edit ? { edit: null } : { reply: null });
    this.focus();
  }

  /** Says above the text box why something was not done; an empty text removes the notice. */
  refuse(text, ...actions) {
    this.#parts.refused.hidden = text === '';
    this.#parts.refused.replaceChildren(isolated(text), ...actions);
  }

  #draft(whose = this.#whose) {
    return kept(KEY + whose, EMPTY);
  }

  #update(changes, whose = this.#whose) {
    const { text, reply, edit } = { ...this.#draft(whose), ...changes };
    keep(KEY + whose, text === '' && !reply && !edit ? null : { text, reply, edit });
    if (whose !== this.#whose) return;
    const { draft, answering, answeringWhat, send } = this.#parts;
    if (draft.value !== (edit?.text ?? text)) draft.value = edit?.text ?? text;
    answering.hidden = (!edit && !reply) || draft.disabled;
    say(answeringWhat, answering.hidden ? '' : `${edit ? 'Edit' : reply.heading ?? 'Reply'}: ${(edit ?? reply).quote ?? '…'}`);
    say(send, edit ? 'Save' : 'Send');
    this.#parts.form.classList.toggle('editing', edit !== null);
    this.#changed();
  }

  /** Empties the box at once, so that whatever is typed next is a new message however slow the daemon is. */
  #submit(isLiteral = false) {
    if (this.#parts.send.disabled || this.#isUploadingText) return;
    const whose = this.#whose;
    const { text, reply, edit } = this.#draft();
    const command = isLiteral ? undefined : COMMAND.exec(edit?.text ?? text)?.[1];
    if (this.#outbox.isFull) {
      this.refuse('Not sent: too many messages are waiting. Retry or discard some first.');
    } else if (command) {
      this.refuse(`Not sent: commands such as ${command} work only in the terminal. Here, select a conversation or point at a message. `,
        button('choice', () => {
          this.#submit(true);
          this.focus();
        }, 'Send as text'));
    } else if (edit) {
      this.refuse('');
      this.#update({ edit: null });
      this.#outbox.add({ whose, to: this.#to, text: edit.text.trimEnd(), files: [], reply: null, editOf: edit });
    } else if (bytes(text) > MOST_BYTES) {
      void this.#becomeFile(whose, text);
    } else {
      const files = this.#attached.take();
      this.refuse('');
      this.#update(EMPTY);
      this.#outbox.add({ whose, to: this.#to, text: text.trimEnd(), files, reply, editOf: null });
    }
  }

  /** A message that failed returns to the box, unless that would mix it with something else. */
  #takeBack({ whose, text, files, reply, editOf, problem }) {
    const now = this.#draft();
    if (whose !== this.#whose || now.text !== '' || now.reply || now.edit || !this.#attached.isEmpty) return false;
    this.#attached.putBack(files);
    this.#update(editOf ? { edit: editOf } : { text, reply });
    this.refuse(problem);
    return true;
  }

  /** A text that is too long for messages stays in the draft until it is safe as a file. */
  async #becomeFile(whose, written) {
    this.#isUploadingText = true;
    const isTaken = await this.#attached.add([new File([written], 'text.txt')]);
    this.#isUploadingText = false;
    const { text } = this.#draft(whose);
    if (isTaken && text.startsWith(written)) this.#update({ text: text.slice(written.length) }, whose);
  }

  #changed() {
    const { draft, send, length } = this.#parts;
    const text = draft.value.trimEnd();
    const size = bytes(text);
    const isEdit = this.#draft().edit !== null;
    const isSendable = isEdit ? text !== '' : (text !== '' || !this.#attached.isEmpty) && this.#attached.isReady;
    send.disabled = !isSendable || draft.disabled || !this.#able;
    say(length, size > MOST_BYTES && !isEdit ? 'Too long for a message: it will be attached as a file'
      : size > MAX_TEXT_BYTES ? 'Long text: it will be sent in several parts' : '');
    draft.style.height = 'auto';
    draft.style.height = `${draft.scrollHeight}px`;
  }
}
