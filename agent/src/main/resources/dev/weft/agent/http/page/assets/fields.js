// The fields of forms. Each is a label around its control.

import { el } from './dom.js';

const labelled = (label, control, hint) => el('label', 'entry', el('span', '', label), control, hint && el('span', 'soft', hint));

/** `properties` are those of the input element. */
export function textField(name, label, hint = '', properties = {}) {
  return labelled(label, Object.assign(el('input'), { name, autocomplete: 'off', autocapitalize: 'off', spellcheck: false }, properties), hint);
}

/** `options` are pairs of a value and its label. */
export function choice(name, label, options, chosen = options[0]?.[0], hint = '') {
  const select = el('select', '', ...options.map(([value, text]) => new Option(text, value, false, value === chosen)));
  return labelled(label, Object.assign(select, { name }), hint);
}

export function checkbox(name, label, checked = false) {
  return el('label', 'tick', Object.assign(el('input'), { name, type: 'checkbox', checked }), label);
}

/** A box that has to be ticked, so that neither habit nor a double click signs. */
export const consent = (label) => el('label', 'tick', Object.assign(el('input'), { type: 'checkbox', required: true }), label);

export const tagsField = (tags = [], hint = 'Words by which the access rules can name it, such as: servers, backup') => textField('tags', 'Tags', hint, { value: tags.join(', ') });

/** The items of a field that holds a list. */
export const items = (text = '') => text.split(/[\s,;]+/).filter(Boolean);

/** Fields that few need, folded away. */
export const moreOptions = (...fields) => el('details', 'options', el('summary', '', 'More options'), ...fields);
