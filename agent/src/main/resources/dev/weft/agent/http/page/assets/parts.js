// What the views are made of.

import { button, el, isolated } from './dom.js';
import { paragraph } from './sheet.js';
import * as words from './words.js';

export const PHONE = matchMedia('(max-width: 40rem)');

/** Rebuilds a box only when its data has changed, and leaves the focus on the same button. */
export function redraw(box, data, build) {
  const text = JSON.stringify(data);
  if (box.dataset.shown === text) return;
  box.dataset.shown = text;
  const focused = box.contains(document.activeElement) ? document.activeElement.ariaLabel : null;
  box.replaceChildren(...build().filter(Boolean));
  if (focused) [...box.querySelectorAll('button')].find((one) => one.ariaLabel === focused)?.focus({ preventScroll: true });
}

/** A heading with a sentence below it, and its buttons. */
export function heading(title, text, ...buttons) {
  return el('header', 'heading', el('div', '', el('h2', '', title), text && paragraph(text, 'soft')), ...buttons);
}

/** A button for those whose session has at least this role. `subject` tells a screen reader what it acts on. */
export function action(needs, label, subject, act, className = 'quiet') {
  const element = button(`${className} for-${needs}`, act, label);
  element.ariaLabel = `${label} ${subject}`.trim();
  return element;
}

/** The first cell of a row names it. Where there is little room, each row becomes a card that repeats the headings. */
export function table(headings, rows) {
  const head = el('tr', '', ...headings.map((text) => Object.assign(el('th', '', text), { scope: 'col' })));
  return el('table', 'list', el('thead', '', head), el('tbody', '', ...rows.map((cells) => el('tr', '', ...cells.map((content, column) => {
    const cell = el(column === 0 ? 'th' : 'td', '', ...[content].flat().map((part) => (typeof part === 'string' && part ? isolated(part) : part)));
    if (column === 0) cell.scope = 'row';
    cell.dataset.label = headings[column];
    return cell;
  })))));
}

/** Amber means that there is something to do. `remarks` are those of the texts that call for no action. */
export const notes = (texts = [], remarks = []) => texts.map((text) => paragraph(words.sentence(text), remarks.includes(text) ? 'note minor' : 'note'));

/** Notes that would push the rest of a view off a phone's screen. */
export function foldedNotes(texts) {
  return texts.length > 0 && Object.assign(el('details', 'rest', el('summary', '', words.count(texts.length, 'note')), ...notes(texts)), { open: !PHONE.matches });
}
