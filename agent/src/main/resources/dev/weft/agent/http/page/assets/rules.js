// The access rules in force, and whether each member enforces those that apply to it.

import { byId, el, isolated } from './dom.js';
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

export function showRules(rules) {
  const box = byId('signed');
  byId('rules').hidden = rules === null;
  const text = JSON.stringify(rules);
  if (rules === null || box.dataset.shown === text) return;
  box.dataset.shown = text;
  box.replaceChildren(
    rules.trouble === '' ? '' : el('p', 'refused', 'Not enforced on this machine: ', isolated(rules.trouble)),
    rules.rules.length > 0 ? '' : el('p', 'soft', 'There are no access rules: every member can reach every port of every other.'),
    ...rules.rules.flatMap((signed) => [el('p', 'soft', isolated(origin(signed))), el('pre', '', signed.text)]));
}

function origin({ entry, author, since, binds, trialSecondsLeft }) {
  if (entry === '') return "From this machine's settings. They apply only to this machine.";
  const trial = trialSecondsLeft > 0 ? ` On trial: they expire in ${trialSecondsLeft} s.` : '';
  return `Signed by ${author} on ${words.time(since)}. They apply to ${words.some(binds) || 'no member'}.${trial}`;
}
