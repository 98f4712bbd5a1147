// What was done, what the nodes found and wrote, and who believed it: each line below what it follows from.

import { byId, el, isolated } from './dom.js';

const MAX_LINES = 600;

export class Story {
  #lines = [];

  add(news) {
    if (news.length === 0) return;
    this.#lines = [...this.#lines, ...news].sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : a.number - b.number))
      .slice(-MAX_LINES);
    // The newest deed stands on top, and what follows from it below.
    byId('story').replaceChildren(...chapters(this.#lines).reverse().map(chapter));
  }
}

/** Each deed with all that came after it, up to the next one. */
function chapters(lines) {
  const all = [];
  for (const line of lines) {
    if (line.kind === 'deed' || all.length === 0) all.push({ deed: line.kind === 'deed' ? line : null, begun: line.time, found: [] });
    if (line.kind !== 'deed') all.at(-1).found.push(line);
  }
  return all;
}

function chapter({ deed, begun, found }) {
  const written = new Map(found.filter((line) => line.entry).map((line) => [line.entry, { line, heard: [] }]));
  const told = [];
  for (const line of found) {
    const cause = written.get(line.cause);
    if (line.entry) {
      const own = written.get(line.entry);
      if (own.line === line) told.push(own);
    } else if (cause && cause.line.time <= line.time) {
      if (cause.line.node !== line.node) cause.heard.push(line);
    } else {
      told.push({ line, heard: [] });
    }
  }
  return el('li', 'chapter', el('h3', '', el('time', '', clock(begun)), ' ', deed ? deed.text : 'The lab starts'),
    el('ol', '', ...together(told).map((one) => step(one, begun))));
}

/** Nodes that find the same, without anything written in between, stand in one line. */
function together(told) {
  const all = [];
  for (const one of told) {
    const before = all.at(-1);
    if (before && one.heard.length === 0 && before.heard.length === 0 && !one.line.entry && !before.line.entry
      && before.line.text === one.line.text) before.nodes.push(one.line.node);
    else all.push({ ...one, nodes: [one.line.node] });
  }
  return all;
}

function step({ line, nodes, heard }, begun) {
  const effects = new Map();
  for (const one of heard) effects.set(one.text, [...(effects.get(one.text) ?? []), one]);
  return el('li', line.kind, el('span', 'after', after(begun, line.time)), el('p', '', who(nodes), ' ', isolated(said(nodes, line.text))),
    effects.size === 0 ? null : el('ul', '', ...[...effects].map(([text, those]) => el('li', those[0].kind,
      who(those.map((one) => one.node)), ' ', isolated(said(those, text)), ' ', el('span', 'soft', after(line.time, those.at(-1).time))))));
}

/** A sentence begins with its verb: `sees …`, and `see …` of several. */
const said = (nodes, text) => (nodes.length > 1 ? text.replace(/^([a-z]+)s /, '$1 ') : text);
const who = (nodes) => el('strong', '', [...new Set(nodes)].join(', '));
const clock = (time) => new Date(time).toLocaleTimeString('en-GB');

function after(begun, time) {
  const millis = Math.max(0, Date.parse(time) - Date.parse(begun));
  return millis < 1_000 ? `+${millis} ms` : `+${(millis / 1_000).toFixed(1)} s`;
}
