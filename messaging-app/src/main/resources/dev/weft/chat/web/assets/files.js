// Files that messages offer: what they are, how far they have come, and who has them.

import * as api from './api.js';
import { button, defused, el, isolated } from './dom.js';
import { names } from './words.js';

const LINK = /\n?\[[^[\]]{1,200}\]\(weft-file:[0-9a-f]{64}\/\d{1,15}\)/g;
const PICTURE = /\.(png|jpe?g|gif|webp)$/i;
/** Larger pictures are shown only when somebody opens them. */
const MOST_PREVIEW_BYTES = 20_000_000;
const UNITS = ['bytes', 'kB', 'MB', 'GB', 'TB'];

/** A text without the links of its files: these are shown below it. */
export function wordsOf(text) {
  return text.replace(LINK, '').trimEnd();
}

/** What a message says, as plain text: its words and the names of its files. */
export function summary(item) {
  const text = wordsOf(item.replyTo?.answer ?? item.text ?? '');
  return defused([text, ...(item.files ?? []).map((file) => file.name)].filter(Boolean).join('\n'));
}

export function size(bytes) {
  let amount = bytes;
  let unit = 0;
  while (amount >= 999.5 && unit < UNITS.length - 1) {
    amount /= 1_000;
    unit += 1;
  }
  return `${unit === 0 || amount >= 9.95 ? Math.round(amount) : amount.toFixed(1)} ${UNITS[unit]}`;
}

/** Elements for all files of a message; `want(hash)` when one is to come, `drop(hash)` when it is to go from this machine. */
export function files(item, { want, drop }) {
  return (item.files ?? []).map((file) => one({ ...file, name: defused(file.name) }, item.author?.self === true, want, drop));
}

function one(file, own, want, drop) {
  const isPicture = file.state === 'here' && PICTURE.test(file.name) && file.size <= MOST_PREVIEW_BYTES;
  const text = el('span', 'label', isolated(file.name, 'name'), el('span', 'state', state(file, own)));
  const type = el('span', 'type', (/\.([a-z0-9]{1,4})$/i.exec(file.name)?.[1] ?? 'file').toUpperCase());
  type.ariaHidden = 'true';
  const row = el('div', `file ${file.state}`, type, text, ...actions(file, want, own ? null : drop));
  if (file.state === 'coming') {
    const bar = el('progress', '');
    bar.max = file.size;
    bar.value = file.here;
    bar.ariaLabel = `${file.name} is downloading`;
    row.append(bar);
  }
  return isPicture ? el('div', 'picture', preview(file, row), row) : row;
}

function state(file, own) {
  const percent = Math.floor((100 * file.here) / Math.max(1, file.size));
  const words = {
    here: '', coming: `downloading, ${percent}%`, waiting: `${file.here > 0 ? `interrupted at ${percent}%, ` : ''}waiting for a machine that has it`, offered: 'not downloaded', removed: 'removed here', failed: file.problem,
  }[file.state] ?? file.state;
  const holders = own ? holding(file) : '';
  return [size(file.size), words, holders].filter(Boolean).join(' · ');
}

/** As with messages: who says to have it, whole and checked. */
function holding({ storedBy, of }) {
  if (of === 0) return '';
  if (storedBy.length === 0) return 'not downloaded by anyone yet';
  if (storedBy.length >= of) return `downloaded by ${of === 1 ? storedBy[0] : 'everyone'}`;
  return `downloaded by ${storedBy.length} of ${of}: ${names(storedBy, 2)}`;
}

function actions(file, want, drop) {
  if (file.state !== 'here' || !drop) return [action(file, want)];
  const remove = button('plain', () => drop(file.hash), '✕');
  remove.title = 'Remove from this machine';
  remove.ariaLabel = `Remove ${file.name} from this machine`;
  return [action(file, want), remove];
}

function action(file, want) {
  if (file.state === 'here') {
    const save = el('a', 'choice', 'Save');
    save.download = file.name;
    void api.fileAddress(file).then((address) => { save.href = address; });
    return save;
  }
  if (file.state === 'coming') return null;
  return button('choice', () => want(file.hash), ['offered', 'removed'].includes(file.state) ? 'Download' : 'Retry');
}

/** It has its height before it is there, so that nothing moves when it comes. */
function preview(file, row) {
  const image = el('img', '');
  image.alt = file.name;
  image.decoding = 'async';
  const link = el('a', 'preview', image);
  link.target = '_blank';
  link.rel = 'noopener';
  // Its name says that it is a picture, and it is none.
  image.addEventListener('error', () => link.replaceWith(''));
  void api.fileAddress(file).then((address) => {
    link.href = address;
    image.src = address;
  });
  row.classList.add('below');
  return link;
}
