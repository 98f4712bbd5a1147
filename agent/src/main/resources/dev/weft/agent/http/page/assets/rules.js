// The view of the access rules with their history and their trial, and whether each member enforces those that apply to it.

import { server } from './access.js';
import { explainSession, locked } from './admin.js';
import { button, el, isolated, say } from './dom.js';
import { accessChanges, diff, Editor } from './editor.js';
import { read } from './live.js';
import { action, foldedNotes, heading, notes, redraw, table } from './parts.js';
import { Question } from './question.js';
import { openSheet, paragraph } from './sheet.js';
import { decision, report, reviewAtOnce } from './signing.js';
import * as words from './words.js';

const TICK_MILLIS = 1_000;
/** Older versions are folded away. */
const MAX_RECENT = 5;

/** Rules name a member by its id when its name is ambiguous. */
const lists = (names, member) => names.some((name) => name === member.name || (name.length >= 8 && member.id.startsWith(name)));

/** The member's entry in the table; `rules` is the answer of /v1/rules, or null. */
export function access(member, rules) {
  if (rules === null || words.isGone(member)) return '';
  if (lists(rules.open, member) || (member.self && rules.trouble !== '')) return 'Not enforced';
  if (rules.rules.length > 0 && rules.unconfirmed.includes(member.id)) return 'Not confirmed';
  return rules.rules.some((signed) => lists(signed.binds, member) || (member.self && signed.entry === '')) ? 'Enforced' : 'None';
}

function origin({ id, entry, author, since, binds }, members) {
  if (entry === '') return `From the settings of ${server.name}. They apply only to that machine.`;
  // The agent gives the whole id of a signer that is gone, or whose name is ambiguous.
  const signer = author === id ? `${members.find((member) => member.id === id)?.name ?? 'a former member'} (${id.slice(0, 8)})` : author;
  return `Signed by ${signer} on ${words.time(since)}.${binds.length > 0 ? ` They limit who reaches ${words.some(binds)}.` : ''}`;
}

function inForce(rules, members) {
  const unconfirmed = members.filter((member) => member.access === 'Not confirmed').map((member) => member.name);
  return [
    rules.trouble && el('p', 'problem', `Not enforced on ${server.name}: `, isolated(rules.trouble)),
    rules.rules.length === 0 && el('p', 'empty', 'There are no access rules: every member can reach every port of every other.'),
    ...rules.rules.flatMap((signed) => [el('p', 'soft', isolated(origin(signed, members))), el('pre', '', signed.text || '(no lines)'), foldedNotes(signed.notes)]),
    ...notes([
      rules.open.length > 0 && `not enforced by ${words.some(rules.open)}`,
      unconfirmed.length > 0 && `not confirmed by ${words.some(unconfirmed)}, where earlier rules may still apply`,
    ].filter(Boolean)),
  ];
}

/** Another session may have begun another trial, so this shows the one that it keeps. */
function keep() {
  reviewAtOnce('Keep these rules', 'Keep', {
    ...decision('POST', '/v1/rules/keep'),
    async render() {
      const { rules } = await read('/v1/rules');
      const { lines, changes } = await read(`/v1/rules/diff?own=${!rules.some((signed) => signed.self && signed.trialSecondsLeft > 0)}`);
      return [accessChanges(changes), diff(lines)];
    },
    done: () => report('The rules are kept', [], '/v1/enforcement'),
  });
}

/** The bar that stands above every view during a trial. Returns its `show(rules, self)`. */
export function mountTrial(bar) {
  const text = Object.assign(el('p'), { role: 'timer' });
  const keeper = action('admin', 'Keep these rules', '', keep, 'primary');
  const buttons = el('div', 'keeper', keeper, button('quiet unless-admin', explainSession, 'Log in to keep'));
  bar.append(text, buttons);
  let timer = 0;
  return ({ rules }, self) => {
    const trials = rules.filter((signed) => signed.trialSecondsLeft > 0);
    const tried = trials.findLast(({ id }) => id === self) ?? trials[0];
    clearInterval(timer);
    bar.hidden = !tried;
    if (!tried) return;
    buttons.hidden = tried.id !== self;
    const end = Date.now() + tried.trialSecondsLeft * 1_000;
    const tick = () => {
      const left = Math.round((end - Date.now()) / 1_000);
      const span = left > 60 && left < 3_600 ? `${words.span(left)} ${left % 60} s` : words.span(left);
      say(text, left <= 0 ? "The trial's time is up."
        : `Rules on trial lapse in ${span.replaceAll(' ', '\u00a0')}${buttons.hidden ? `, unless they are kept on ${tried.author}` : ''}.`);
    };
    tick();
    timer = setInterval(tick, TICK_MILLIS);
  };
}

async function showDiff({ version, author, since }) {
  const title = `What ${author} changed on ${words.time(since)}`;
  try {
    const { lines, changes } = await read(`/v1/rules/diff?to=${encodeURIComponent(version)}`);
    openSheet(title, accessChanges(changes), diff(lines));
  } catch (error) {
    openSheet(title).complain(error);
  }
}

function history(versions, editor) {
  if (versions.length === 0) return [];
  const list = (some) => table(['Signed', 'By', 'Change', ''], some.map((one) => {
    const subject = `the rules of ${words.time(one.since)}`;
    return [[el('time', '', words.time(one.since)), ' ', el('span', 'tag', one.version + (one.inForce ? ' · in force' : ''))],
      words.decider(one.author, one.device), one.summary,
      [one.inForce ? '' : action('admin', 'Restore', subject, () => editor.restore(one.version, `Restore ${subject}`, one.trialSeconds > 0)),
        Object.assign(button('quiet', () => showDiff(one), 'Show changes'), { ariaLabel: `Show changes in ${subject}` })]];
  }));
  const older = versions.slice(MAX_RECENT);
  const undo = 'Undo the last change';
  return [heading('History', '', action('admin', undo, '', () => editor.restore('previous', undo))), list(versions.slice(0, MAX_RECENT)),
    older.length > 0 && el('details', 'rest', el('summary', '', words.count(older.length, 'older version')), list(older))];
}

export function mount(root) {
  const box = Object.assign(el('div', 'rules'), { id: 'rules' });
  const log = Object.assign(el('section', 'part'), { id: 'rules-log' });
  const editor = new Editor();
  const question = new Question();
  root.append(heading('Rules in force', '', locked('admin', 'Change the rules')), box, editor.element, question.element, log);
  let shown = '';
  return async ({ rules, members, guests, status }) => {
    if (rules === null) return;
    const signed = rules.rules.map((one) => ({ ...one, trialSecondsLeft: 0 }));
    redraw(box, [signed, rules.trouble, rules.open, rules.unconfirmed], () => {
      question.forget();
      return inForce(rules, members);
    });
    const names = [...members.filter((member) => !words.isGone(member)), ...guests].map(({ name }) => name).sort();
    question.show(names);
    editor.suggest(names.find((name) => name !== server.name) ?? 'laptop', server.name);
    // Names and guests also bear on a draft, and a trial lapses without an entry in the ledger.
    const state = `${rules.version} ${status.ledger.digest}`;
    if (state === shown) return;
    shown = state;
    try {
      const [start, { versions }] = await Promise.all([read('/v1/rules/draft'), read('/v1/rules/log')]);
      if (state !== shown) return;
      editor.show(start, rules, status.node.id);
      redraw(log, versions, () => history(versions, editor));
    } catch (error) {
      shown = '';
      redraw(log, error.message, () => [paragraph(`Could not load the text to edit and its history: ${error.message}.`, 'problem')]);
    }
  };
}
