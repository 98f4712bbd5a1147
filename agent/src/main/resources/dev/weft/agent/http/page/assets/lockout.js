// Tells a device that rules on trial have cut it off, and what became of them. A phone may reload the page meanwhile, so that is stored.

import { isOnMesh } from './access.js';
import { byId } from './dom.js';
import { openSheet, paragraph } from './sheet.js';
import * as words from './words.js';

/**
 * @typedef {{rules: {text: string, trialSecondsLeft: number}[]}} Rules
 * @typedef {{until: number, before: ?string,  wasCut?: boolean}} Trial
 */

const KEY = 'weft-trial';

/** @type {?Trial} */
let trial = null;
/** The text of the rules when none were last seen on trial. @type {?string} */
let permanent = null;
/** @type {?{isShown: boolean, close: () => void}} */
let notice = null;

try {
  trial = JSON.parse(localStorage.getItem(KEY) ?? 'null');
} catch {
  // Storage is switched off.
}

/** @param {?Trial} next */
function keep(next) {
  trial = next;
  try {
    localStorage.setItem(KEY, JSON.stringify(next));
  } catch {
    // It lasts as long as the page.
  }
}

/**
 * Signs rules. If they are on trial, their answer may be the last one for a while, or never come.
 *
 * @param {?number} trialSeconds
 * @param {() => Promise<Rules>} sign
 */
export async function watchingTrial(trialSeconds, sign) {
  if (!isOnMesh || !trialSeconds) return sign();
  const earlier = trial;
  keep({ until: Date.now() + trialSeconds * 1_000, before: permanent });
  try {
    const answer = await sign();
    noteRules(answer);
    return answer;
  } catch (error) {
    if (error instanceof Error && 'status' in error) keep(earlier);
    throw error;
  }
}

/** @param {Rules} answer */
export function noteRules({ rules }) {
  if (!isOnMesh) return;
  if (notice?.isShown) notice.close();
  const secondsLeft = Math.max(0, ...rules.map(({ trialSecondsLeft }) => trialSecondsLeft));
  if (secondsLeft > 0) {
    keep({ until: Date.now() + secondsLeft * 1_000, before: trial?.before ?? permanent });
    return;
  }
  permanent = JSON.stringify(rules.map(({ text }) => text));
  if (trial?.wasCut) {
    const hasLapsed = trial.before === permanent;
    openSheet(
      hasLapsed ? 'The trial has lapsed' : 'The trial is over',
      paragraph('This device could not reach the machine while the rules were on trial.'),
      paragraph(
        hasLapsed
          ? 'They were not kept, so the earlier rules are back.'
          : 'The rules have changed since. Their history is under Rules.',
      ),
      paragraph(
        `To try yours again, add a line that lets this device reach port ${location.port} of the machine.`,
        'soft',
      ),
    );
  }
  // The earlier rules prove nothing: that answer may have been on its way when the trial began.
  if (trial !== null && (trial.wasCut || trial.before !== permanent || Date.now() > trial.until)) keep(null);
}

/** The machine does not answer, or refuses this device. */
export function noteSilence() {
  if (trial === null || Date.now() > trial.until || notice?.isShown) return;
  // Once it was closed, the notice returns only in place of a step that is waiting for the machine.
  if (trial.wasCut && !byId('sheet')?.hasAttribute('open')) return;
  keep({ ...trial, wasCut: true });
  notice = openSheet(
    'This device is cut off',
    paragraph('The machine has stopped answering, most likely because the rules on trial keep this device out.'),
    paragraph(
      `You need do nothing. They lapse at ${words.time(trial.until).slice(11)}, and this page then comes back.`,
    ),
  );
}
