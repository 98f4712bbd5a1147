// The editor of access rules. The agent checks the text as one types, and the faults are marked on their lines.

import { role, send } from './admin.js';
import { button, el, isolated, say } from './dom.js';
import { consent } from './fields.js';
import { read } from './live.js';
import { watchingTrial } from './lockout.js';
import { heading, notes, redraw } from './parts.js';
import { closeSheet, openSheet, paragraph, pasteable, withCommands } from './sheet.js';
import { decision, report, review, sign } from './signing.js';
import * as words from './words.js';

const CHECK_AFTER_MILLIS = 250;
const TRIAL_SECONDS = 300;
const OVERTAKEN = 'The rules have changed since you began. Merge to keep both those changes and yours.';
const FROM_TRIAL = 'You began from a trial that has not been kept. Merge to move your own changes to the permanent rules.';

export function accessChanges(changes) {
  return changes.length === 0 ? paragraph("Nobody's access changes.", 'soft')
    : el('ul', 'effects', ...changes.map(({ kind, text }) => el('li', kind, ...withCommands(text))));
}

/** The `lines` of /v1/rules/diff. */
export const diff = (lines) => el('pre', 'diff', ...lines.map((line) => el({ '+': 'ins', '-': 'del' }[line[0]] ?? 'span', '', line[0], ' ', isolated(line.slice(1)))));

/** Who gains and who loses access, and what else to know. */
function effects({ changes, warnings, cut, notes: remarks }) {
  return [
    accessChanges(changes),
    ...notes([
      ...warnings,
      ...cut.map((connection) => `an open connection would end: ${connection}`),
      ...remarks]),
  ];
}

const signing = (request) => ({
  ...decision('POST', '/v1/rules', request),
  signer: (...all) => watchingTrial(request.trialSeconds, () => sign(...all)),
});

const outcome = (answer) => [...answer.broken.map(({ message }) => paragraph(words.sentence(message), 'note refused')), ...effects(answer)];

export class Editor {
  #text = Object.assign(el('textarea'), { id: 'rules-text', ariaLabel: 'Access rules', spellcheck: false, autocapitalize: 'off', readOnly: true });
  /** Lies behind the text, with the same lines: it has their numbers and the marks. */
  #lines = Object.assign(el('div', 'lines'), { ariaHidden: 'true' });
  #overtaken = el('div');
  #merged = el('p', 'note');
  #unsigned = el('div', 'unsigned unless-admin');
  #verdict = Object.assign(el('div'), { id: 'rules-verdict', role: 'status' });
  #trier = button('primary', () => this.#sign(TRIAL_SECONDS), `Try for ${words.span(TRIAL_SECONDS)}`);
  #signer = button('quiet', () => this.#sign(null), 'Sign without a trial');
  #discarder = button('quiet', () => this.#discard(), 'Discard my draft');
  /** The answer of /v1/rules/draft: what the editor holds until somebody types. */
  #start = { text: '', version: null };
  /** The edited `text`, the `base` version that it began from, and whether it `wasTried`; or null. */
  #draft = null;
  #storageKey = null;
  /** The version in force; null during a trial. */
  #permanent = null;
  #timer = 0;

  constructor() {
    this.element = el('div', '', this.#unsigned, el('section', 'part for-admin',
      heading('Change the rules', 'Once a line allows something, everything that no line allows is closed, also routes and exits. With the line "default allow", only the receivers of allow lines are.'),
      this.#merged, el('div', 'editor', this.#lines, this.#text), this.#overtaken, this.#verdict, el('div', 'actions', this.#trier, this.#signer, this.#discarder)));
    this.#text.setAttribute('aria-describedby', this.#verdict.id);
    this.#text.addEventListener('input', () => {
      const { base } = this.#content;
      const text = this.#text.value;
      this.#keep(text === this.#start.text && base === this.#start.version ? null : { text, base });
    });
    addEventListener('session', () => this.#draw());
    addEventListener('storage', ({ key }) => key === this.#storageKey && this.#recall());
    this.#trier.disabled = this.#signer.disabled = this.#discarder.disabled = true;
  }

  /** The empty editor shows examples with these two names. */
  suggest(one, other) {
    this.#text.placeholder = ['# One rule on each line, for example:', `allow ${one} to ${other} port 22`, `allow all to ${other} port 443`,
      `deny ${other} to ${one}`, `expect ${one} reaches ${other} port 22`].join('\n');
  }

  /** `start` and `rules` are the answers of /v1/rules/draft and /v1/rules, and `self` is this machine's id. */
  show(start, rules, self) {
    this.#start = start;
    this.#permanent = rules.rules.some((signed) => signed.self && signed.trialSecondsLeft > 0) ? null : rules.version;
    this.#text.readOnly = false;
    const isSplit = rules.rules.filter((signed) => signed.self && signed.entry !== '').length > 1;
    say(this.#merged, isSplit ? 'Several versions apply. This text merges them, and signing it replaces them all.' : '');
    // Through a forwarded port, the pages of different machines have the same origin.
    const key = `weft-rules-draft-${self}`;
    if (key === this.#storageKey) {
      this.#draw();
    } else {
      this.#storageKey = key;
      this.#recall();
    }
  }

  /** Previews and signs an earlier version; a trial returns only as a trial. The draft stays as it is. */
  async restore(version, title, wasTrial = false) {
    const seen = this.#start.version;
    let earlier;
    try {
      earlier = await read(`/v1/rules/draft?restore=${encodeURIComponent(version)}`);
      await review(title, wasTrial ? `Try for ${words.span(TRIAL_SECONDS)}` : 'Restore', {
        ...signing({ text: earlier.text, base: earlier.version, trialSeconds: wasTrial ? TRIAL_SECONDS : null }),
        async render({ rules }) {
          const { lines } = await read(`/v1/rules/diff?${new URLSearchParams({ from: rules.version, to: earlier.restores })}`);
          return [rules.version === seen ? '' : paragraph('The rules have changed since this page showed them.', 'note'), ...outcome(rules), diff(lines),
            rules.version === seen ? '' : consent('Replace the changes that were made meanwhile.')];
        },
        done: () => report(wasTrial ? 'The trial has begun' : 'The earlier rules are signed again', [], '/v1/enforcement'),
      });
    } catch (error) {
      const step = openSheet(title);
      step.complain(error);
      // Those rules may name a machine that has gone since.
      if (error.field === 'text') step.offer(this.#draft ? 'Edit them in place of my draft' : 'Edit them', () => this.#adopt(earlier));
    }
  }

  get #content() {
    return this.#draft ?? { ...this.#start, base: this.#start.version };
  }

  #recall() {
    try {
      this.#draft = JSON.parse(localStorage.getItem(this.#storageKey));
    } catch {
      this.#draft = null;
    }
    this.#draw();
  }

  #keep(draft) {
    this.#draft = draft;
    try {
      if (draft === null) localStorage.removeItem(this.#storageKey);
      else localStorage.setItem(this.#storageKey, JSON.stringify(draft));
    } catch {
      // Storage is switched off or full, so the draft lasts as long as the page.
    }
    this.#draw();
  }

  #discard() {
    openSheet('Discard my draft', paragraph('What you have typed will be lost. The rules in force stay as they are.')).offer('Discard', () => {
      this.#keep(null);
      closeSheet();
    }, 'primary danger');
  }

  /** Makes a text from the agent the draft. */
  #adopt({ text, version }) {
    closeSheet();
    this.#keep({ text, base: version });
    this.#text.focus();
  }

  #draw() {
    const { text, base } = this.#content;
    if (this.#text.value !== text) this.#text.value = text;
    redraw(this.#lines, text, () => text.split('\n').map((line) => el('div', '', line)));
    redraw(this.#unsigned, this.#draft, () => (this.#draft ? [paragraph("Your draft is still here. You can go on with it in an admin's session.", 'note'), pasteable(text)] : []));
    this.#merged.hidden = base !== this.#start.version;
    this.#discarder.disabled = this.#draft === null;
    clearTimeout(this.#timer);
    if (base !== null && role() !== 'none') this.#timer = setTimeout(() => this.#check(text, base), CHECK_AFTER_MILLIS);
  }

  async #check(text, base) {
    const timer = this.#timer;
    const answer = await send('POST', '/v1/rules/check?faults=true', { text, base }).catch((error) => ({ faults: [{ line: 0, message: error.message }] }));
    if (timer !== this.#timer) return;
    const { faults, broken = [], changed, stale, refusal, version } = answer;
    const isValid = faults.length === 0;
    // Its trial was kept, here or in a terminal.
    if (this.#draft?.wasTried && isValid && !changed && version === this.#permanent) {
      this.#keep(null);
      return;
    }
    // Even untouched, the text may be worth signing: it joins the versions that owners signed at the same time.
    const isIdle = isValid && this.#draft === null && (!changed || this.#permanent === null);
    const isOnTrial = this.#draft?.wasTried && this.#permanent === null;
    const marked = isIdle ? [] : [...faults, ...broken];
    [...this.#lines.children].forEach((row, place) => row.classList.toggle('fault', marked.some(({ line }) => line === place + 1)));
    this.#trier.disabled = isIdle || faults.some(({ line }) => line > 0);
    this.#signer.disabled = this.#trier.disabled || Boolean(refusal);
    this.#text.ariaInvalid = `${!isValid}`;
    // A check that finds faults says nothing about staleness, and the merge may be what mends them.
    const isBehind = isValid ? stale : base !== this.#start.version && this.#permanent !== null;
    const why = isIdle ? '' : refusal ? FROM_TRIAL : isBehind ? OVERTAKEN : '';
    redraw(this.#overtaken, why, () => [why && this.#mergeOffer(why)]);
    this.#verdict.replaceChildren(...marked.map(({ line, message }) =>
      el('p', 'problem', line > 0 ? button('plain', () => this.#select(line), `Line ${line}:`) : '', ' ', ...withCommands(message))),
    ...(isValid && !isIdle && !isOnTrial ? effects(answer) : []));
  }

  #mergeOffer(why) {
    return el('div', 'overtaken', paragraph(why), button('primary', async () => {
      const { text, base } = this.#content;
      try {
        const merged = await send('POST', '/v1/rules/merge', { text, base });
        // What was typed meanwhile must not be lost.
        if (text === this.#content.text) this.#adopt(merged);
      } catch (error) {
        openSheet('Merge').complain(error);
      }
    }, 'Merge'));
  }

  #select(line) {
    const lines = this.#text.value.split('\n');
    const end = lines.slice(0, line).join('\n').length;
    this.#text.focus();
    this.#text.setSelectionRange(end - lines[line - 1].length, end);
  }

  #sign(trialSeconds) {
    const { text, base } = this.#content;
    const title = trialSeconds ? `Try these rules for ${words.span(trialSeconds)}` : 'Sign these rules';
    const lapse = 'Unless you keep them, the earlier rules return by themselves, even on a machine that you can no longer reach.';
    review(title, trialSeconds ? 'Start the trial' : 'Sign', {
      ...signing({ text, base, trialSeconds }),
      render: ({ rules: answer }) => [answer.stale ? this.#mergeOffer(OVERTAKEN) : '', ...outcome(answer), trialSeconds ? paragraph(lapse, 'soft') : '',
        answer.stale ? consent('Do not merge: replace the changes that were made since I began.') : ''],
      done: ({ version }) => {
        if (!trialSeconds) this.#start = { text, version };
        // A tried draft keeps its base, because those rules return if the trial lapses. Another tab may have edited on.
        if (text === this.#content.text) this.#keep(trialSeconds ? { text, base, wasTried: true } : null);
        report(trialSeconds ? 'The trial has begun' : 'The rules are signed',
          trialSeconds ? [paragraph('Check that you still reach what you need. Then choose "Keep these rules" at the top of this page.')] : [], '/v1/enforcement');
      },
    }).catch((error) => openSheet(title).complain(error));
  }
}
