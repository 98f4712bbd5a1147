// Rooms: what one is called, and the dialog that makes and changes them.

import * as api from './api.js';
import { FormDialog, nameField } from './dialog.js';
import { aside, button, el, isolated } from './dom.js';
import { hasChat, isThere } from './people.js';
import * as words from './words.js';

export const MAX_NAME_CHARACTERS = 60;

/** With its sign; or with whom one talks there. */
export function roomName(room) {
  return room.with ?? `#${words.nameOf(room)}`;
}

export class RoomDialog extends FormDialog {
  /** For a new room. */
  make() {
    const name = nameField('');
    name.id = 'room-name';
    name.maxLength = 4 * MAX_NAME_CHARACTERS;
    const label = el('label', '', 'Name');
    label.htmlFor = name.id;
    this.#show('New room', [label, name, el('h3', '', 'Members'), this.#choices([])], 'Create room', (members) => (
      api.makeRoom(name.value, members)));
    name.focus();
  }

  /** Who is in a room and what it is called; to change both, or to leave. */
  change(room) {
    const list = el('ul', 'chosen', ...room.members
      .toSorted((a, b) => words.whereOf(a).localeCompare(words.whereOf(b)))
      .map((member) => el('li', '', isolated(words.whereOf(member)), member.self ? ' (you)' : this.#removal(room, member))));
    const name = nameField(room.name);
    name.ariaLabel = 'Name';
    const rename = button('choice', () => void this.#do(() => api.renameRoom(room.id, name.value)), 'Rename');
    // Enter would submit the form, which adds members.
    name.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' || event.isComposing) return;
      event.preventDefault();
      rename.click();
    });
    const inside = room.members.map((member) => member.chatId);
    const leave = button('choice', () => confirm(`Leave ${roomName(room)}? Only its members can add you again.`)
      && void this.#do(() => api.leaveRoom(room.id)), 'Leave room');
    leave.classList.add('leave');
    const more = [list, el('p', 'naming', name, rename), el('h3', '', 'Add'), this.#choices(inside),
      el('p', 'why', 'New members see only messages sent after they join. Removed members keep the earlier messages.')];
    this.#show(roomName(room), more, 'Add', (members) => api.addToRoom(room.id, members), leave);
  }

  #removal(room, member) {
    const name = words.whereOf(member);
    const remove = () => confirm(`Remove ${name}? They keep the messages sent so far.`) && void this.#do(() => api.removeFromRoom(room.id, member.chatId));
    const element = button('plain out', remove, '✕', aside(`Remove ${name}`));
    element.title = 'Remove';
    return element;
  }

  /** Everybody who is not inside; who cannot take part says why. */
  #choices(inside) {
    const others = this.members().filter((member) => !member.self && isThere(member) && !inside.includes(member.chatId));
    if (others.length === 0) return el('p', 'why', 'Everyone is already a member.');
    return el('ul', 'members', ...others.map((member) => {
      const box = el('input');
      box.type = 'checkbox';
      box.value = member.chatId ?? '';
      box.disabled = !hasChat(member);
      const why = box.disabled ? 'Chat not running' : words.memberState(member)[1];
      return el('li', '', el('label', box.disabled ? 'out' : '', box, isolated(words.whereOf(member), 'name'), el('span', 'state', why)));
    }));
  }

  #show(title, parts, action, act, other = null) {
    const submit = (form) => {
      const chosen = [...form.querySelectorAll('input[type=checkbox]:checked')].map((box) => box.value);
      void this.#do(() => act(chosen));
    };
    this.show('room-title', title, parts, { before: other, after: el('button', 'send', action), submit });
  }

  #do(act) {
    return this.attempt(async () => {
      const room = await act();
      this.close();
      this.choose(room);
    });
  }
}
