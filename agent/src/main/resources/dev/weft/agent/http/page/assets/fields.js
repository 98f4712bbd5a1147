// The fields of forms. Each is a label around its control.

import { el } from './dom.js';

const labelled = (label, control, hint) => el('label', 'entry', el('span', '', label), control, hint && el('span', 'soft', hint));

/** @param {Partial<HTMLInputElement>} [properties] */
export function textField(name, label, hint = '', properties = {}) {
  return labelled(label, Object.assign(el('input'), { name, defaultValue: properties.value ?? '', autocomplete: 'off', autocapitalize: 'off', spellcheck: false }, properties), hint);
}

/** `options` are pairs of a value and its label. `usual` is what the agent takes if the request does not say. */
export function choice(name, label, options, usual = options[0]?.[0], hint = '') {
  const select = el('select', '', ...options.map(([value, text]) => new Option(text, value, value === usual, value === usual)));
  return labelled(label, Object.assign(select, { name }), hint);
}

export function checkbox(name, label, defaultChecked = false) {
  return el('label', 'tick', Object.assign(el('input'), { name, type: 'checkbox', defaultChecked }), label);
}

/** A box that has to be ticked, so that neither habit nor a double click signs. */
export const consent = (label) => el('label', 'tick', Object.assign(el('input'), { type: 'checkbox', required: true }), label);

export const tagsField = (tags = [], hint = 'Words by which the access rules can name it, such as: servers, backup') => textField('tags', 'Tags', hint, { value: tags.join(', ') });

const LISTS = ['tags', 'addresses', 'servers', 'anchors', 'bootstrap'];

function valueOf({ name, type, checked, value }) {
  if (type === 'checkbox') return checked;
  if (type === 'datetime-local') return new Date(value).toISOString();
  if (type === 'number' || name.endsWith('Seconds')) return Number(value);
  return LISTS.includes(name) ? value.split(/[\s,;]+/).filter(Boolean) : value.trim();
}

function isChanged(control) {
  if (control.type === 'checkbox') return control.checked !== control.defaultChecked;
  return control.selectedOptions ? control.selectedOptions[0]?.defaultSelected === false : control.value !== control.defaultValue;
}

/** The request that a form makes: what is required, and what the user has changed. The agent has the defaults, as it has for a command. */
export const requestOf = (form) => Object.fromEntries([...form.elements]
  .filter((control) => control.name && (control.required || isChanged(control))).map((control) => [control.name, valueOf(control)]));

/** Fields that few need, folded away. */
export const moreOptions = (...fields) => el('details', 'options', el('summary', '', 'More options'), ...fields);
