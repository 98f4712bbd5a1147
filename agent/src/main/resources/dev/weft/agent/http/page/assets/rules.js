// The view of the access rules, and whether each member enforces those that apply to it.

import { send } from './admin.js';
import { el, isolated, say } from './dom.js';
import { Editor } from './editor.js';
import { action, foldedNotes, heading, locked, notes, redraw } from './parts.js';
import { Question } from './question.js';
import { openSheet } from './sheet.js';
import { report } from './signing.js';
import * as words from './words.js';

/** Rules name a member by its id when its name is ambiguous. */
const lists = (names, member) => names.some((name) => name === member.name || (name.length >= 8 && member.id.startsWith(name)));

/** The member's entry in the table; `rules` is the answer of /v1/rules, or null. */
export function access(member, rules) {
  if (rules === null || words.isGone(member)) return '';
  if (lists(rules.open, member) || (member.self && rules.trouble !== '')) return 'Not enforced';
  if (rules.rules.length > 0 && rules.unconfirmed.includes(member.id)) return 'Not confirmed';
  return rules.rules.some((signed) => lists(signed.binds, member) || (member.self && signed.entry === '')) ? 'Enforced' : 'None';
}

function origin({ entry, author, since, binds }) {
  if (entry === '') return "From this machine's settings. They apply only to this machine.";
  return `Signed by ${author} on ${words.time(since)}.${binds.length > 0 ? ` They limit who reaches ${words.some(binds)}.` : ''}`;
}

function inForce(rules, members) {
  const unconfirmed = members.filter((member) => member.access === 'Not confirmed').map((member) => member.name);
  return [
    rules.trouble && el('p', 'problem', 'Not enforced on this machine: ', isolated(rules.trouble)),
    rules.rules.length === 0 && el('p', 'empty', 'There are no access rules: every member can reach every port of every other.'),
    ...rules.rules.flatMap((signed) => [el('p', 'soft', isolated(origin(signed))), el('pre', '', signed.text || '(no lines)'), foldedNotes(signed.notes)]),
    ...notes([
      rules.open.length > 0 && `not enforced by ${words.some(rules.open)}`,
      unconfirmed.length > 0 && `not confirmed by ${words.some(unconfirmed)}, where earlier rules may still apply`,
    ].filter(Boolean)),
  ];
}

function keep() {
  send('POST', '/v1/rules/keep').then(
    () => report('The rules are kept', [], '/v1/enforcement'),
    (error) => openSheet('Keep these rules').complain(error));
}

export function mount(root) {
  const remaining = el('p');
  const keeper = action('admin', 'Keep these rules', '', keep, 'primary');
  const trial = el('div', 'trial', remaining, keeper);
  const box = Object.assign(el('div', 'rules'), { id: 'rules' });
  const editor = new Editor();
  const question = new Question();
  root.append(trial, heading('Rules in force', '', locked('admin', 'Change the rules')), box, editor.element, question.element);
  return ({ rules, members, guests }) => {
    if (rules === null) return;
    const tried = rules.rules.find((signed) => signed.trialSecondsLeft > 0);
    trial.hidden = !tried;
    keeper.hidden = !tried?.self;
    say(remaining, tried ? `These rules are on trial. Unless they are kept, the earlier ones return in ${words.span(tried.trialSecondsLeft)}.` : '');
    const signed = rules.rules.map((one) => ({ ...one, trialSecondsLeft: 0 }));
    redraw(box, [signed, rules.trouble, rules.open, rules.unconfirmed], () => {
      question.forget();
      return inForce(rules, members);
    });
    // Versions that owners signed at the same time are merged by editing them as one.
    editor.show(rules.rules.filter((one) => one.self).map((one) => one.text).join('\n'));
    question.show([...members.filter((member) => !words.isGone(member)), ...guests].map(({ name }) => name).sort());
  };
}
