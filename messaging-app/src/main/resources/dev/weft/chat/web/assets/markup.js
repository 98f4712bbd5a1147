// The little markup that people write in chats: code, quotes, links, bold and italics. Its parts become elements with text
// in them; no text is ever parsed as HTML.

import { el } from './dom.js';

const FENCE = /^ {0,3}```[\w+#.-]*\s*$/;
const FENCE_END = /^ {0,3}```\s*$/;
const QUOTE = /^ {0,3}> ?/;
/** These reverse letters, which can disguise a link or a command. Right-to-left text does not need them. */
const OVERRIDES = /[\u202d\u202e]/g;
const WORD = '\\p{L}\\p{N}';
/** A letter of a script that puts no space around a name. */
export const UNSPACED = '[\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}ー\\p{sc=Hangul}\\p{sc=Thai}\\p{sc=Lao}\\p{sc=Khmer}\\p{sc=Myanmar}]';
const POSSIBLE_END = new RegExp(`(?=${UNSPACED})|(?<=${UNSPACED})(?!-)|$`, 'gu');

/** What stands within a line; the first that fits counts. Signs next to a slash belong to a path. */
const INLINE = new RegExp([
  '(?<!`)(?<ticks>`+)(?!`)(?<code>.*?[^`])\\k<ticks>(?!`)',
  '\\[(?<label>[^\\[\\]\\n]{1,300})\\]\\((?<target>https?:\\/\\/[^\\s<>()]+(?:\\([^\\s<>()]*\\)[^\\s<>()]*)*)\\)',
  '(?<url>https?:\\/\\/[^\\s<>"]+)',
  `(?:(?<![${WORD}_@./:-])@|(?<=${UNSPACED})@(?![\\w-]+\\.\\w))(?<name>[${WORD}](?:[${WORD}-]*[${WORD}])?)`,
  `(?<![${WORD}*/])\\*\\*(?=[^\\s*])(?<strong>.*?[^\\s*])\\*\\*(?![${WORD}*/])`,
  `(?<![${WORD}*/])\\*(?=[^\\s*])(?<em>[^*\\n]*?[^\\s*])\\*(?![${WORD}*/])`,
  `(?<![${WORD}_/])_(?=[^\\s_])(?<under>.*?[^\\s_])_(?![${WORD}_/])`,
  '~~(?=[^\\s~])(?<gone>.*?[^\\s~])~~',
].join('|'), 'gu');

/** Whether a text ends within a block of code, so that the next part of a long text goes on in it. */
export function endsInCode(text, inCode = false) {
  return text.split('\n').reduce((is, line) => (is ? !FENCE_END.test(line) : FENCE.test(line)), inCode);
}

/** What shows a text; `mentions` are the names that it calls, in lower case. */
export function rich(text, { mentions = [], mentionsYou = false, inCode = false } = {}) {
  const nodes = [];
  const calls = { mentions, mentionsYou };
  for (const { kind, lines } of blocks(text.replace(OVERRIDES, '\ufffd').split('\n'), inCode)) {
    const content = lines.join('\n');
    if (kind === 'code') nodes.push(el('pre', '', el('code', '', content)));
    else if (kind === 'quote') nodes.push(el('blockquote', '', ...inline(content, calls)));
    else nodes.push(...inline(content, calls));
  }
  return nodes;
}

function blocks(lines, inCode) {
  const found = [];
  let current = inCode ? begin('code') : null;
  function begin(kind) {
    current = { kind, lines: [] };
    found.push(current);
    return current;
  }
  for (const line of lines) {
    if (current?.kind === 'code') {
      if (FENCE_END.test(line)) current = null;
      else current.lines.push(line);
    } else if (FENCE.test(line)) {
      begin('code');
    } else {
      const kind = QUOTE.test(line) ? 'quote' : 'words';
      if (current?.kind !== kind) begin(kind);
      current.lines.push(kind === 'quote' ? line.replace(QUOTE, '') : line);
    }
  }
  return found;
}

function inline(text, calls) {
  const nodes = [];
  let done = 0;
  for (const found of text.matchAll(INLINE)) {
    const { length, node } = element(found, calls);
    nodes.push(text.slice(done, found.index), node);
    done = found.index + length;
  }
  nodes.push(text.slice(done));
  return nodes.filter((node) => node !== '');
}

function element(found, calls) {
  const { code, label, target, url, name, strong, em, under, gone } = found.groups;
  const whole = { length: found[0].length };
  if (code !== undefined) return { ...whole, node: el('code', '', code) };
  if (target !== undefined) return { ...whole, node: link(target, label) };
  if (url !== undefined) {
    const address = withoutEnd(url);
    return { length: address.length, node: link(address) };
  }
  if (name !== undefined) {
    const called = [...name.matchAll(POSSIBLE_END)].map((end) => name.slice(0, end.index)).filter((start) => calls.mentions.includes(start.toLowerCase())).pop();
    if (!called) return { ...whole, node: found[0] };
    return { length: called.length + 1, node: el('span', `mention${calls.mentionsYou ? ' you' : ''}`, `@${called}`) };
  }
  if (strong !== undefined) return { ...whole, node: el('strong', '', ...inline(strong, calls)) };
  if (gone !== undefined) return { ...whole, node: el('s', '', ...inline(gone, calls)) };
  return { ...whole, node: el('em', '', ...inline(em ?? under, calls)) };
}

/** What ends a sentence does not belong to the address in it; a bracket does when it was opened there. */
function withoutEnd(url) {
  let end = url.replace(/[.,;:!?'*_~]+$/, '');
  while (end.endsWith(')') && end.split(')').length > end.split('(').length) end = end.slice(0, -1).replace(/[.,;:!?'*_~]+$/, '');
  return end;
}

/** Where a link leads is always to be seen: a name for it could lie. */
function link(target, label) {
  let address;
  try {
    address = new URL(target);
  } catch {
    return label ? `[${label}](${target})` : target;
  }
  const anchor = el('a', '', label ?? target);
  anchor.href = address.href;
  anchor.target = '_blank';
  anchor.rel = 'noopener noreferrer';
  anchor.title = address.href;
  return label && label !== target ? el('span', '', anchor, el('span', 'host', ` (${address.host})`)) : anchor;
}
