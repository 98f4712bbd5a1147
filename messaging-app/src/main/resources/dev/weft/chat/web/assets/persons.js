// Persons: which machines are one's own, and at which ones somebody else is.

import * as api from './api.js';
import { FormDialog, nameField } from './dialog.js';
import { button, el, isolated } from './dom.js';
import { hasChat, isThere } from './people.js';
import * as words from './words.js';

export class PersonDialog extends FormDialog {
  /** To say which machines are one's own. */
  own(members = this.members()) {
    const name = nameField(members.find((member) => member.self)?.person ?? '');
    name.id = 'person-name';
    const label = el('label', '', 'Your name');
    label.htmlFor = name.id;
    const others = members.filter((member) => !member.self && isThere(member) && hasChat(member));
    const rows = others.map((member) => {
      const [state, action, change] = standing(member);
      const act = () => void this.#do(() => change(member.chatId, name.value));
      return el('li', '', el('span', 'label', isolated(words.nameOf(member), 'name'), el('span', 'state', state)), button('choice', act, action));
    });
    this.show('person-title', 'Your machines', [
      el('p', 'why', 'Link your machines, and others see you as one person. Mentions reach you on all of them. Both machines must confirm a link.'),
      label, name, el('ul', 'machines', ...rows),
    ], { after: el('button', 'send', 'Save name'), submit: () => void this.#do(() => api.callMe(name.value)) });
  }

  /** At which machines somebody is; each has a conversation of its own, too. */
  of(person) {
    const machines = this.members().filter((member) => member.person === person);
    const rows = machines.map((member) => {
      const alone = () => {
        this.close();
        this.choose(member.chatId);
      };
      return el('li', '', el('span', 'label', isolated(words.nameOf(member), 'name'), el('span', 'state', words.memberState(member)[1])),
        button('choice', alone, 'Message this machine'));
    });
    this.show('person-title', `${person}'s machines`, [el('ul', 'machines', ...rows)], {});
  }

  #do(act) {
    return this.attempt(async () => {
      await act();
      const { members } = await api.members();
      // Who closed it meanwhile is done.
      if (this.open) this.own(members);
    });
  }
}

/** What both sides say of a machine, and what can be done: [words, action, change]. */
function standing(member) {
  const unlink = (machine) => api.unlinkMachine(machine);
  if (member.linked === 'asking') return [`Wants to link${member.calls ? ` as ${member.calls}` : ''}`, 'Confirm', api.linkMachine];
  if (member.linked === 'awaited') return ['Waiting for it to confirm', 'Cancel', unlink];
  if (member.yours) return ['Linked', 'Unlink', unlink];
  return [member.person ? `Used by ${member.person}` : words.memberState(member)[1], 'Link', api.linkMachine];
}
