// Puts the page together: what the agent tells goes to each part of it.

import { server, session } from './access.js';
import * as activity from './activity.js';
import { resume, showClosed } from './admin.js';
import { Detail, NARROW } from './detail.js';
import { byId, say } from './dom.js';
import { duties } from './duties.js';
import { showFindings } from './findings.js';
import * as guestsView from './guests.js';
import * as invites from './invites.js';
import { laggards } from './laggards.js';
import { follow } from './live.js';
import { noteRules, noteSilence } from './lockout.js';
import * as map from './map.js';
import { MemberTable } from './members.js';
import * as names from './names.js';
import { Overview } from './overview.js';
import { Past } from './past.js';
import { moveTo, place } from './place.js';
import { ReachMatrix } from './reach.js';
import * as routes from './routes.js';
import * as rulesView from './rules.js';
import { Tabs } from './tabs.js';
import { mountTags } from './trust.js';
import { showDisputes, showNoVerdict, showVerdict } from './verdict.js';
import * as words from './words.js';

let members = [];
let guests = [];
let status = null;
let lastNews = null;

/** Those of the moment that is looked at. */
const shown = () => past.view?.members ?? members;

function explain(id) {
  const member = shown().find((one) => one.id === id) ?? members.find((one) => one.id === id);
  if (!member) return;
  // A phone's Back button then closes it.
  if (detail.id === null && place().member === null && NARROW.matches) history.pushState(null, '', location.href);
  detail.open(member, past.view?.at ?? null);
  moveTo({ member: id });
}

const detail = new Detail(() => moveTo({ member: null }));
const table = new MemberTable(explain, () => tabs.open('phones'));
const overview = new Overview(explain);
const reach = new ReachMatrix(explain);
const past = new Past(show, explain);
const showTrial = rulesView.mountTrial(byId('trial'));
const tabs = new Tabs({
  machines: { title: 'Machines', mount: invites.mount },
  map: { title: 'Map', mount: map.mount },
  phones: { title: 'Phones', mount: guestsView.mount },
  tags: { title: 'Tags', mount: mountTags },
  routes: { title: 'Routes', mount: routes.mount },
  names: { title: 'Names', mount: names.mount },
  rules: { title: 'Rules', mount: rulesView.mount },
  activity: { title: 'Activity', mount: activity.mount },
}, { open: explain }, () => status && restore());

function show() {
  const at = past.view?.at ?? null;
  words.lookFrom(at);
  byId('app').classList.toggle('then', at !== null);
  const wrong = showVerdict(shown(), at === null ? status : null, explain);
  showDisputes(shown());
  showFindings(status.findings, explain);
  if (at === null && byId('app').classList.contains('stale')) showNoVerdict();
  table.show(shown(), at === null ? guests : []);
  overview.show(shown());
  reach.show(members);
  past.compare(members);
  const name = status.network.name || 'Weft';
  document.title = at !== null ? `${name} at ${words.time(at)}` : wrong > 0 ? `(${wrong}) ${name}` : name;
  const explained = shown().find((member) => member.id === detail.id);
  if (explained) detail.update(explained, at);
}

/** Shows what the address says. Only the view of the machines has a past. */
async function restore() {
  const { view, at, since, member } = place();
  if (view === null && (at !== null || since !== null)) await past.open(at, since);
  else if (past.view) await past.close();
  if (member === null) detail.close();
  else if (member !== detail.id) explain(member);
}

// Even reading needs the session that the link opens.
await resume();

follow({
  fresh(toldMembers, toldStatus, rules, toldGuests, routes) {
    guests = toldGuests;
    server.name = toldStatus.node.name ?? server.name;
    server.role = toldMembers.find(({ self }) => self)?.role ?? '';
    const lagging = laggards(toldMembers, rules?.unconfirmed ?? []);
    members = toldMembers.map((member) => ({
      ...member,
      version: member.self ? toldStatus.version : words.version(member),
      access: rulesView.access(member, rules),
      duties: duties(member, routes.routes, guests),
      lagging: lagging.has(member.id),
      warnings: toldStatus.warnings.filter((warning) => warning.id === member.id).map((warning) => warning.text),
    }));
    resume();
    status = toldStatus;
    const isFirst = lastNews === null;
    lastNews = new Date();
    byId('app').classList.remove('stale');
    say(byId('freshness'), 'Live');
    say(byId('network'), status.network.name || 'Weft');
    say(byId('node'), `seen from ${server.name}`);
    show();
    tabs.show({ members, status, rules, guests, routes });
    const offers = status.findings.filter(({ code }) => code === 'route-unapproved').length;
    tabs.mark('routes', offers > 0 ? `${offers}` : '', 'Waiting for approval');
    if (rules !== null) {
      showTrial(rules, status.node.id);
      noteRules(rules);
    }
    past.heard(status.ledger.digest);
    if (isFirst) restore();
  },
  stale(error) {
    byId('app').classList.add('stale');
    if (session.token === null) {
      showClosed();
      return;
    }
    say(byId('session'), 'No answer');
    const since = lastNews === null ? '' : ` Last updated ${words.time(lastNews)}.`;
    say(byId('freshness'), `Out of date: ${error.message}.${since}`);
    if (!past.view) showNoVerdict();
    if (error.status === 401) resume();
    else if (error.cause || error.status === 403) noteSilence();
  },
});

addEventListener('keydown', (event) => {
  if (event.key === '/' && byId('query').checkVisibility() && !event.target.closest?.('input, textarea, dialog') && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    byId('query').focus();
  }
});
