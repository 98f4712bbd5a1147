// The editor of access rules. The agent checks the text as one types, and the faults are marked on their lines.

import { send } from './admin.js';
import { button, el } from './dom.js';
import { heading, notes } from './parts.js';
import { openSheet, paragraph, withCommands } from './sheet.js';
import { report, review } from './signing.js';
import * as words from './words.js';

const CHECK_AFTER_MILLIS = 250;
const TRIAL_SECONDS = 300;
const EXAMPLE = '# One rule on each line, for example:\nallow laptop to server port 22\nallow all to nas port 445\ndeny printer to all';

const check = (text) => send('POST', '/v1/rules/check?faults=true', { text });

/** Who gains and who loses access, and what else to know. */
function effects({ changes, open, cut, notes: remarks }) {
  return [
    changes.length === 0 ? paragraph("Nobody's access changes.", 'soft')
      : el('ul', 'effects', ...changes.map(({ kind, text }) => el('li', kind, ...withCommands(text)))),
    ...notes([
      ...cut.map((connection) => `an open connection would end: ${connection}`),
      ...(open.length > 0 ? [`${words.some(open)} would not enforce these rules, and stay open`] : []),
      ...remarks]),
  ];
}

export class Editor {
  #text = Object.assign(el('textarea'), { id: 'rules-text', ariaLabel: 'Access rules', placeholder: EXAMPLE, spellcheck: false, autocapitalize: 'off' });
  /** Lies behind the text, with the same lines: it has their numbers and the marks. */
  #lines = Object.assign(el('div', 'lines'), { ariaHidden: 'true' });
  #overtaken = el('p', 'note');
  #verdict = Object.assign(el('div'), { id: 'rules-verdict', role: 'status' });
  #buttons = [
    button('primary', () => this.#sign(TRIAL_SECONDS), `Try for ${words.span(TRIAL_SECONDS)}`),
    button('quiet', () => this.#sign(null), 'Sign without a trial'),
    button('quiet', () => this.#load(), 'Discard my changes'),
  ];
  /** The text in force, and the one with which the editing began. */
  #signed = '';
  #base = '';
  #timer = 0;

  constructor() {
    this.element = el('section', 'part for-admin',
      heading('Change the rules', 'Once a line allows something to a machine, that machine accepts only what some line allows. A line about a host behind a router closes the rest of its network too.'),
      this.#overtaken, el('div', 'editor', this.#lines, this.#text), this.#verdict, el('div', 'actions', ...this.#buttons));
    this.#text.setAttribute('aria-describedby', this.#verdict.id);
    this.#text.addEventListener('input', () => this.#edited());
    this.#load();
  }

  /** `signed` is the text that signing would replace. */
  show(signed) {
    if (signed === this.#signed) return;
    this.#signed = signed;
    if ([this.#base.trim(), signed.trim()].includes(this.#text.value.trim())) {
      this.#load();
    } else {
      this.#overtaken.replaceChildren('The rules in force have changed since you began. Signing your text would replace them.');
      this.#edited();
    }
  }

  #load() {
    this.#text.value = this.#base = this.#signed;
    this.#overtaken.replaceChildren();
    this.#edited();
  }

  #edited() {
    const text = this.#text.value;
    const isChanged = text !== this.#signed;
    this.#lines.replaceChildren(...text.split('\n').map((line) => el('div', '', line)));
    for (const one of this.#buttons) one.disabled = !isChanged;
    clearTimeout(this.#timer);
    if (isChanged) this.#timer = setTimeout(() => this.#check(text), CHECK_AFTER_MILLIS);
    else this.#verdict.replaceChildren();
  }

  async #check(text) {
    const answer = await check(text).catch((error) => ({ faults: [{ line: 0, message: error.message }] }));
    if (text !== this.#text.value) return;
    for (const { line } of answer.faults) this.#lines.children[line - 1]?.classList.add('fault');
    for (const signer of this.#buttons.slice(0, -1)) signer.disabled = answer.faults.some(({ line }) => line > 0);
    this.#text.ariaInvalid = `${answer.faults.length > 0}`;
    this.#verdict.replaceChildren(...(answer.faults.length === 0 ? effects(answer) : answer.faults.map(({ line, message }) =>
      el('p', 'problem', line > 0 ? button('plain', () => this.#select(line), `Line ${line}:`) : '', ' ', ...withCommands(message)))));
  }

  #select(line) {
    const lines = this.#text.value.split('\n');
    const end = lines.slice(0, line).join('\n').length;
    this.#text.focus();
    this.#text.setSelectionRange(end - lines[line - 1].length, end);
  }

  #sign(trialSeconds) {
    const text = this.#text.value;
    const title = trialSeconds ? `Try these rules for ${words.span(trialSeconds)}` : 'Sign these rules';
    const lapse = 'Unless you keep them, the earlier rules return by themselves, even on a machine that you can no longer reach.';
    review(title, trialSeconds ? 'Start the trial' : 'Sign', {
      preview: () => send('POST', '/v1/rules/check', { text }),
      render: (answer) => [...effects(answer), trialSeconds ? paragraph(lapse, 'soft') : ''],
      sign: () => send('POST', '/v1/rules', { text, trialSeconds }),
      done: () => {
        this.#base = text;
        report(trialSeconds ? 'The trial has begun' : 'The rules are signed',
          trialSeconds ? [paragraph('Check that you still reach what you need. Then choose "Keep these rules" at the top of this page.')] : [], '/v1/enforcement');
      },
    }).catch((error) => openSheet(title).complain(error));
  }
}
