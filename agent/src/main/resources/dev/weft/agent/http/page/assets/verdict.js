// The first thing to read: whether anything is wrong, and with whom.

import { button, byId, el, isolated, say } from './dom.js';
import { needsAction } from './findings.js';
import * as words from './words.js';

const MAX_NAMED = 8;

const STANDINGS = {
  joining: 'This machine has not joined yet.',
  left: 'This machine has left the network.',
  revoked: 'This machine was revoked.',
};

/** What is wrong with the mesh, the worst first. */
function troubles(members) {
  return members.map((member) => ({ member, ...words.concern(member) }))
    .filter(({ level }) => level === 'bad' || level === 'doubt')
    .sort((a, b) => (a.level < b.level ? -1 : a.level > b.level ? 1 : words.byName(a.member, b.member)));
}

/** `open(id)` explains a member; `status` is that of this machine, and null when the members are those of the past. */
export function showVerdict(members, status, open) {
  const standing = status?.node.standing ?? null;
  const problems = status?.findings.filter((finding) => needsAction(finding) && !finding.follows) ?? [];
  const here = members.filter((member) => !words.isGone(member));
  const wrong = troubles(here);
  const isPast = standing === null;
  const known = isPast || standing === 'member';
  const headline = !known ? STANDINGS[standing] ?? standing
    : wrong.length === 0 && problems.length > 0 ? `${words.count(problems.length, 'problem')} found`
    : wrong.length === 0 ? (isPast ? 'No problems at that time' : 'No problems')
      : `${wrong.length} of ${words.count(here.length, 'member')} ${isPast ? 'had problems' : wrong.length === 1 ? 'has a problem' : 'have problems'}`;
  byId('verdict').className = `verdict ${known ? wrong[0]?.level ?? (problems.length > 0 ? 'doubt' : 'fine') : 'doubt'}`;
  say(byId('headline'), headline);
  say(byId('facts'), known ? tally(here) : '');
  const named = known ? wrong.slice(0, MAX_NAMED) : [];
  const list = byId('named');
  const text = JSON.stringify(named.map(({ member, why }) => [member.id, member.name, why, words.spell(member)])) + wrong.length;
  if (list.dataset.shown !== text) {
    list.dataset.shown = text;
    list.replaceChildren(
      ...named.map(({ member, level, why }) => el('li', '',
        button(`who ${level}`, () => open(member.id), isolated(member.name), ' ', el('span', 'why', why + words.spell(member))))),
      ...(named.length < wrong.length && known ? [el('li', 'more', `and ${wrong.length - named.length} more`)] : []));
  }
  return known ? wrong.length || problems.length : 0;
}

/** Both facts counted: `12 members: 11 online, 1 offline · tunnels from here: 10 direct`. */
function tally(here) {
  const of = (values) => {
    const counts = new Map();
    for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
    return [...counts].sort((a, b) => b[1] - a[1]).map(([value, number]) => `${number} ${value}`).join(', ');
  };
  const tunnels = here.filter((member) => member.tunnel).map(({ tunnel }) => (tunnel.state === 'none' ? 'missing' : words.tunnelLabel(tunnel.state).toLowerCase()));
  return `${words.count(here.length, 'member')}: ${of(here.map((member) => words.label(member).toLowerCase()))}`
    + (tunnels.length > 0 ? ` · tunnels from here: ${of(tunnels)}` : '');
}

/** What the other side of a partition saw at the time; members that the same others missed share a line. */
export function showDisputes(members) {
  const lines = new Map();
  for (const { name, dispute } of members.filter((member) => member.dispute).sort(words.byName)) {
    const line = JSON.stringify([dispute.by, dispute.status]);
    lines.set(line, { ...dispute, names: [...(lines.get(line)?.names ?? []), name] });
  }
  const box = byId('disputes');
  const sentences = [...lines.values()].map(({ by, status, names }) =>
    `${by} saw ${words.some(names)} as ${words.statusLabel(status).toLowerCase()}.`);
  box.hidden = sentences.length === 0;
  if (box.dataset.shown === sentences.join()) return;
  box.dataset.shown = sentences.join();
  box.replaceChildren(el('h2', '', 'Other members saw it differently'),
    ...sentences.slice(0, MAX_NAMED).map((sentence) => el('p', '', isolated(sentence))),
    el('p', 'soft', 'They were out of contact with this machine, so it learned this only later. The table shows what it knew then.'));
}

/** Without news from the agent, the last verdict may no longer hold. */
export function showNoVerdict() {
  byId('verdict').className = 'verdict doubt';
  say(byId('headline'), 'The agent is not responding');
}
