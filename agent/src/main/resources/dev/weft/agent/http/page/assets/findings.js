// The agent's findings. Where a task can be done on this page, a link to it stands in the place of the command.

import { isOnMesh, server } from './access.js';
import { button, byId, el } from './dom.js';
import { PHONE, redraw } from './parts.js';
import { withCommands } from './sheet.js';
import { linkTo } from './tabs.js';
import * as words from './words.js';

/** More are there when somebody asks. */
const MAX_SHOWN = 3;
/** The verdict above names these members, each with a button. */
const IN_VERDICT = ['members-dead'];
/** The clause at the end of a finding that names a command. */
const COMMAND = /(;|:|\.) '(sudo )?weft .*$/;

/** By code: the view on which it is mended, the link's label, and the remedy. */
const ON_PAGE = {
  'route-unapproved': ['routes', 'Review the offer', 'An owner approves it under Routes.'],
  'rules-ineffective': ['rules', 'Open the rules', 'Correct and sign the rules under Rules, or upgrade the members that are named.'],
  'expectation-broken': ['rules', 'Open the rules', 'Under Rules, undo the change that broke it, or edit the rules or the expectation.'],
  'name-reserved': ['names', 'Open the names', "Run 'weft config set name NAME' on that member, or remove the name under Names or the guest under Phones. 'weft name remove NAME' frees a former member's name. If the member took the name on purpose, revoke it."],
};

export const needsAction = ({ severity }) => severity === 'error' || severity === 'warning';
const isTask = (finding) => needsAction(finding) || finding.code in ON_PAGE;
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
  const [view, label, remedy = finding.remedy] = ON_PAGE[finding.code] ?? [];
  return el('li', `notice ${kindOf(finding)}`,
    el('details', '',
      el('summary', '', isOnMesh ? `${server.name} reports: ` : '', ...withCommands(view ? finding.evidence.replace(COMMAND, '') : finding.evidence), ' ', el('span', 'soft', `[${finding.code}]`)),
      el('p', '', ...withCommands(`${finding.cause} ${remedy}`), ' ', entryOf(finding)),
      ...(view ? [] : finding.commands.map(stepOf))),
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
  // A cause says what follows from it, so only a way around it is news.
  const shown = findings.filter(({ code, follows, commands }) => !IN_VERDICT.includes(code) && (!follows || commands.length > 0));
  list(byId('notices'), shown.filter(isTask), PHONE.matches ? 1 : MAX_SHOWN, open);
  list(byId('minor-notices'), shown.filter((finding) => !isTask(finding)), MAX_SHOWN, open);
}
