// The agent's findings. Where a task can be done on this page, a link leads there.

import { isOnMesh, server } from './access.js';
import { button, byId, el } from './dom.js';
import { PHONE, redraw } from './parts.js';
import { withCommands } from './sheet.js';
import { linkTo } from './tabs.js';
import * as words from './words.js';

/** More are there when somebody asks. */
const MAX_SHOWN = 3;

/** By code: the view on which it is mended, and the link's label. */
const ON_PAGE = {
  'route-unapproved': ['routes', 'Review the offer'],
  'rules-ineffective': ['rules', 'Open the rules'],
  'expectation-broken': ['rules', 'Open the rules'],
  'name-reserved': ['names', 'Open the names'],
};

export const needsAction = ({ severity }) => severity === 'error' || severity === 'warning';
/** A cause says what follows from it, so only a way around it is another task. */
const isTask = (finding) => (needsAction(finding) || finding.code in ON_PAGE) && (!finding.follows || finding.commands.length > 0);
const kindOf = (finding) => (finding.severity === 'error' || finding.code === 'interface-broken' ? 'broken' : isTask(finding) ? 'doubt' : 'minor');

/** In a tab of its own, so that the page goes on. */
function entryOf({ code }) {
  const link = el('a', '', 'Read about it in the manual');
  link.href = `/manual/4-troubleshoot/troubleshooting.html#${encodeURIComponent(code)}`;
  link.target = '_blank';
  return link;
}

const stepOf = ({ purpose, machine, command }) =>
  el('p', '', `${purpose ? `${purpose}, run` : 'Run'} on ${machine || server.name}: `, el('code', '', `sudo ${command}`));

function notice(finding, open) {
  const [view, label] = ON_PAGE[finding.code] ?? [];
  return el('li', `notice ${kindOf(finding)}`,
    el('details', '',
      el('summary', '', isOnMesh ? `${server.name} reports: ` : '', ...withCommands(finding.evidence), ' ', el('span', 'soft', `[${finding.code}]`)),
      el('p', '', ...withCommands(`${finding.cause} ${finding.remedy}`), ' ', entryOf(finding)),
      ...finding.commands.map(stepOf)),
    view && linkTo(view, label),
    finding.id && button('plain', () => open(finding.id), `Show ${finding.name}`));
}

function list(box, findings, maxShown, open) {
  redraw(box, [findings, maxShown], () => {
    const items = findings.map((finding) => notice(finding, open));
    const rest = items.splice(maxShown);
    return [...items, rest.length > 0
      && el('li', 'rest', el('details', '', el('summary', '', words.count(rest.length, 'more finding')), el('ul', 'notices', ...rest)))];
  });
}

/** What there is to do stands above the machines, and the rest below them. Each opens to its cause and remedy; `open(id)` shows a member's details. */
export function showFindings(findings, open) {
  list(byId('notices'), findings.filter(isTask), PHONE.matches ? 1 : MAX_SHOWN, open);
  list(byId('minor-notices'), findings.filter((finding) => !isTask(finding)), MAX_SHOWN, open);
}
