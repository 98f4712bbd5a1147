// Files that go with the next message. The daemon has a copy of each before the message is sent.

import * as api from './api.js';
import { button, el, isolated } from './dom.js';
import { size } from './files.js';
import { keep, kept } from './kept.js';
import { names } from './words.js';

const MAX_FILES = 50;

export class Attachments {
  #list;
  #draft;
  #changed;
  #refuse;
  #byConversation = new Map();
  #whose = null;

  /** `changed()` when something came, went, or is ready; `refuse(text)` when something is not taken. */
  constructor({ list, pick, input, drop, draft }, { changed, refuse }) {
    this.#list = list;
    this.#draft = draft;
    this.#changed = changed;
    this.#refuse = refuse;
    pick.addEventListener('click', () => input.click());
    input.addEventListener('change', () => {
      void this.add([...input.files]);
      input.value = '';
    });
    draft.addEventListener('paste', (event) => this.#take(event, event.clipboardData));
    drop.addEventListener('dragover', (event) => event.dataTransfer.types.includes('Files') && event.preventDefault());
    drop.addEventListener('drop', (event) => this.#take(event, event.dataTransfer));
  }

  #take(event, data) {
    const files = [...(data?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    void this.add(files);
  }

  /** The conversation that is written to now. */
  aim(whose) {
    this.#whose = whose;
    this.#draw();
  }

  #of(whose) {
    if (!this.#byConversation.has(whose)) this.#byConversation.set(whose, kept(`files-${whose}`, []));
    return this.#byConversation.get(whose);
  }

  /** The daemon has those that are ready, so they survive a reload. */
  #set(whose, all) {
    const ready = all.filter((one) => one.link !== null);
    this.#byConversation.set(whose, all);
    keep(`files-${whose}`, ready.length === 0 ? null : ready);
    this.#draw();
    this.#changed();
  }

  /** Whether the daemon has all of them now. */
  async add(files) {
    const all = this.#of(this.#whose);
    const taken = files.slice(0, MAX_FILES - all.length).map((file) => this.#give(file, all, this.#whose));
    const left = files.slice(taken.length).map((file) => file.name);
    if (left.length > 0) this.#refuse(`Not attached: ${names(left)}. At most ${MAX_FILES} files can be sent at once.`);
    this.#draw();
    this.#changed();
    return (await Promise.all(taken)).length === files.length && all.every((one) => one.link !== null);
  }

  async #give(file, all, whose) {
    const one = { name: file.name || 'picture.png', size: file.size, done: 0, link: null, problem: '' };
    all.push(one);
    try {
      one.link = (await api.upload(file, one.name, (done) => {
        one.done = done;
        this.#draw();
      })).link;
    } catch (error) {
      one.problem = error.message;
    }
    this.#set(whose, this.#of(whose));
  }

  get isEmpty() {
    return this.#of(this.#whose).length === 0;
  }

  /** Whether all can go. */
  get isReady() {
    return this.#of(this.#whose).every((one) => one.link !== null);
  }

  /** Removes and returns the files; the `link` of each stands for it in a text. */
  take() {
    const all = this.#of(this.#whose);
    this.#set(this.#whose, []);
    return all;
  }

  putBack(files) {
    this.#set(this.#whose, files);
  }

  #draw() {
    const all = this.#of(this.#whose);
    this.#list.hidden = all.length === 0;
    this.#list.replaceChildren(...all.map((one) => {
      const state = one.problem || (one.link ? size(one.size) : `${Math.floor((100 * one.done) / Math.max(1, one.size))}%`);
      const drop = button('plain', () => {
        this.#set(this.#whose, all.filter((other) => other !== one));
        this.#draft.focus();
      }, '✕');
      drop.ariaLabel = `Remove ${one.name}`;
      return el('li', one.problem ? 'over' : '', isolated(one.name, 'name'), ' ', el('span', 'state', state), drop);
    }));
  }
}
