// Whom this browser calls, and when: notifications, and what all pages and terminals have in common about them.

import * as api from './api.js';
import { button, say } from './dom.js';
import { momentOf } from './words.js';

/** In this browser alone: 'off' when its user wants none here. */
const HERE = 'weft-chat-notifications';
const MINUTES_A_DAY = 24 * 60;
const MORNING_HOUR = 8;

export class Alerts {
  #parts;
  #choose;
  #failed;
  #preferences = {};
  /** The newest notification of each conversation. */
  #shown = new Map();

  /** `choose(whose)` when somebody clicks on a notification. */
  constructor(parts, { choose, failed }) {
    this.#parts = parts;
    this.#choose = choose;
    this.#failed = failed;
    parts.open.addEventListener('click', () => {
      this.#draw();
      parts.dialog.showModal();
    });
    parts.here.addEventListener('click', () => void this.#switchHere());
    parts.quiet.append(
      button('choice', () => this.#quiet({ quiet: true, minutes: 60 }), 'For 1 hour'),
      button('choice', () => this.#quiet({ quiet: true, minutes: untilMorning() }), 'Until tomorrow'),
      button('choice', () => this.#quiet({ quiet: true }), 'Until I turn it off'),
    );
    parts.loud.addEventListener('click', () => this.#quiet({ quiet: false }));
  }

  /** As the daemon has it now. */
  prefer(preferences = {}) {
    this.#preferences = preferences;
    this.#draw();
  }

  /** New messages wait. Each conversation has one notification, and the next one takes its place. */
  told({ id, title, text, with: whose }) {
    if (!this.#isOnHere) return;
    const notification = new Notification(title, { body: text, tag: `weft-chat-${whose}`, icon: '/assets/icon.svg', data: id });
    this.#shown.set(whose, notification);
    notification.onclick = () => {
      window.focus();
      notification.close();
      this.#choose(whose);
    };
  }

  /** @param {{id: string, takenBack?: boolean}} item that has changed */
  revise(item) {
    if (!item.takenBack) return;
    for (const notification of this.#shown.values()) if (notification.data === item.id) notification.close();
  }

  get #isOnHere() {
    return globalThis.Notification?.permission === 'granted' && kept() !== 'off';
  }

  async #switchHere() {
    const wasOn = this.#isOnHere;
    if (!wasOn && Notification.permission !== 'granted') await Notification.requestPermission();
    keep(wasOn ? 'off' : 'on');
    this.#draw();
  }

  async #quiet(wish) {
    try {
      this.prefer(await api.quiet(wish));
    } catch (error) {
      this.#parts.dialog.close();
      this.#failed(error);
    }
  }

  #draw() {
    const { open, state, here, quiet, loud } = this.#parts;
    const isQuiet = this.#preferences.quiet === true && !(new Date(this.#preferences.quietUntil) < new Date());
    const until = this.#preferences.quietUntil;
    open.classList.toggle('quiet', isQuiet);
    open.title = isQuiet ? 'Notifications: do not disturb' : 'Notifications';
    quiet.hidden = isQuiet;
    loud.hidden = !isQuiet;
    say(loud, until ? `Paused until ${momentOf(until)}: resume now` : 'Paused: resume now');
    here.hidden = globalThis.Notification === undefined || Notification.permission === 'denied';
    here.ariaPressed = `${this.#isOnHere}`;
    say(here, this.#isOnHere ? 'Turn off' : 'Turn on');
    say(state, here.hidden ? 'Notifications are blocked for this page. Allow them in your browser\'s settings.'
      : 'Notifies you of messages that you have not read elsewhere.');
  }
}

function untilMorning() {
  const now = new Date();
  const minutes = (MORNING_HOUR - now.getHours()) * 60 - now.getMinutes();
  return minutes > 0 ? minutes : minutes + MINUTES_A_DAY;
}

function kept() {
  try {
    return localStorage.getItem(HERE);
  } catch {
    return null;
  }
}

function keep(value) {
  try {
    localStorage.setItem(HERE, value);
  } catch {
    // Storage is switched off: the browser's own permission decides.
  }
}
