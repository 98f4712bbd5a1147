// What each node sees of all members, side by side. What differs from what most nodes see is marked.

import { UPLINKS } from './controls.js';
import { aside, byId, el, isolated, say } from './dom.js';
import * as words from './words.js';

const AGENTS = {
  running: '',
  ended: 'agent not running',
  silent: 'agent not responding',
  left: 'has left the network',
};
/** More members than this are shown without words. */
const MOST_IN_WORDS = 8;

export class Views {
  #chosen = new Set();
  #changed;
  #shown = '';

  /** `changed()` when other nodes are chosen. */
  constructor(changed) {
    this.#changed = changed;
  }

  /** The numbers of the nodes that the next button is for. */
  get chosen() {
    return [...this.#chosen].sort((a, b) => a - b);
  }

  show(seen) {
    const text = JSON.stringify([seen.groups, seen.nodes]);
    if (text === this.#shown) return;
    this.#shown = text;
    const members = membersOf(seen.nodes);
    const usual = new Map(members.map((member) => [member.id, usualStatus(seen.nodes, member.id)]));
    headline(seen, members);
    const table = byId('views');
    table.classList.toggle('dense', members.length > MOST_IN_WORDS);
    const focused = document.activeElement?.id;
    table.tHead.replaceChildren(el('tr', '', head('col', '', 'Node'), ...members.map((member) =>
      head('col', '', isolated(member.name)))));
    for (const body of [...table.tBodies]) body.remove();
    islands(seen).forEach((nodes, place) => table.append(el('tbody', '',
      place === 0 ? null : cut(members.length + 1),
      ...nodes.map((node) => this.#row(node, members, usual)))));
    if (focused) byId(focused)?.focus({ preventScroll: true });
  }

  #row(node, members, usual) {
    const box = el('input');
    box.type = 'checkbox';
    box.id = `choose-${node.number}`;
    box.checked = this.#chosen.has(node.number);
    box.addEventListener('change', () => {
      if (box.checked) this.#chosen.add(node.number);
      else this.#chosen.delete(node.number);
      this.#changed();
    });
    const notes = [AGENTS[node.agent], node.delayMillis > 0 && `${node.delayMillis} ms delay`,
      node.lossPercent > 0 && `${node.lossPercent}% loss`, node.uplink !== 'public' && UPLINKS[node.uplink]].filter(Boolean);
    const name = head('row', `node ${node.agent}`, el('label', '', box, ' ', isolated(node.name),
      notes.length > 0 ? el('span', 'soft', ` ${notes.join(', ')}`) : null));
    return el('tr', node.agent, name, ...members.map((member) => cell(node, member, usual.get(member.id))));
  }
}

function head(scope, className, ...children) {
  const cellOfHead = el('th', className, ...children);
  cellOfHead.scope = scope;
  return cellOfHead;
}

function cut(width) {
  const line = el('td', '', 'partition');
  line.colSpan = width;
  return el('tr', 'cut', line);
}

function cell(node, member, usual) {
  const sight = node.sees?.find((one) => one.id === member.id);
  if (!node.sees) return el('td', 'unseen', aside('not known'));
  if (!sight) return el('td', 'differs', 'unknown');
  const isSelf = sight.tunnel === undefined;
  const differs = sight.shown !== usual;
  const link = isSelf ? 'this node' : sight.relay ? `relayed via ${sight.relay}`
    : sight.tunnel === 'none' ? 'no tunnel' : `tunnel ${sight.tunnel}`;
  const shown = el('td', `${isSelf ? 'self' : ''} ${differs ? 'differs' : ''}`,
    el('span', `mark ${sight.shown}`, el('span', 'word', sight.shown)),
    el('span', `wire ${sight.tunnel ?? ''}`, el('span', 'word', link)), differs ? aside(', unlike most') : null);
  shown.title = `${node.name} sees ${member.name}: ${sight.shown}, ${link}`;
  return shown;
}

/** All that any node knows, in the order of their names. One that has left for all of them gives way to its successor. */
function membersOf(nodes) {
  const sights = nodes.flatMap((node) => node.sees ?? []);
  const present = sights.filter((sight) => sight.status !== 'left');
  const names = new Set(present.map((sight) => sight.name));
  const former = new Map(sights.filter((sight) => !names.has(sight.name)).map((sight) => [sight.name, sight]));
  const members = [...new Map(present.map((sight) => [sight.id, sight])).values(), ...former.values()];
  // A node that left while it was cut off stays a member for the others, beside its successor.
  const running = new Set(sights.filter((sight) => sight.tunnel === undefined).map(({ id }) => id));
  const label = ({ id, name }) => (running.has(id) || members.filter((other) => other.name === name).length === 1 ? name
    : `${name} (${members.some((other) => other.name === name && running.has(other.id)) ? 'former' : id.slice(0, 8)})`);
  return members.map((member) => ({ ...member, name: label(member) })).sort(words.byName);
}

/** What most nodes say of a member; the node itself knows best when they are even. */
function usualStatus(nodes, id) {
  const counts = new Map();
  for (const node of nodes) {
    const sight = node.sees?.find((one) => one.id === id);
    if (sight) counts.set(sight.shown, (counts.get(sight.shown) ?? 0) + (sight.tunnel === undefined ? 1.5 : 1));
  }
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

/** Nodes that a partition keeps together; those that stand in no group are one more. */
function islands(seen) {
  const grouped = new Set(seen.groups.flat());
  const rest = seen.nodes.filter((node) => !grouped.has(node.number));
  return [...seen.groups.map((group) => seen.nodes.filter((node) => group.includes(node.number))), rest]
    .filter((nodes) => nodes.length > 0)
    .sort((a, b) => a[0].number - b[0].number);
}

/**
 * @param {{name: string, shown: string}[]} members as all nodes see them
 * @returns {string}
 */
function agreement(members) {
  return members.filter((sight) => sight.shown !== 'alive')
    .map((sight) => `${sight.name} ${sight.shown === 'left' ? 'has' : 'is'} ${sight.shown}`).join(', ') || 'everyone is alive';
}

function headline(seen, members) {
  const pictures = new Map();
  for (const node of seen.nodes.filter((one) => one.sees)) {
    const picture = members.map((member) => node.sees.find((one) => one.id === member.id)?.shown).join();
    pictures.set(picture, [...(pictures.get(picture) ?? []), node.name]);
  }
  const sides = [...pictures.values()].sort((a, b) => b.length - a.length);
  const isEven = sides[0]?.length === sides[1]?.length;
  const wrong = [...pictures.keys()].some((picture) => /dead|suspect|^,|,,|,$/.test(picture));
  byId('verdict').className = `verdict ${sides.length > 1 ? 'bad' : wrong ? 'doubt' : 'fine'}`;
  say(byId('headline'), sides.length === 0 ? 'No agent is running'
    : sides.length === 1 ? `All nodes agree: ${agreement(members)}`
      : `The nodes disagree: ${sides.length} different views`);
  say(byId('facts'), [sides.length > 1 && `${isEven ? 'The sides' : 'In the minority'}: ${sides.slice(isEven ? 0 : 1).map((names) => names.join(', ')).join('; ')}`,
    seen.faults === '' ? 'No network faults.' : `${seen.faults}.`].filter(Boolean).join(' · '));
}
