// The view of routes and exits. What waits for an owner stands first.

import { server } from './access.js';
import { locked } from './admin.js';
import { el } from './dom.js';
import { action, heading, notes, redraw, table } from './parts.js';
import { mountRendezvous } from './rendezvous.js';
import { paragraph } from './sheet.js';
import { decision, reviewAtOnce } from './signing.js';
import * as words from './words.js';

/** What an approved offer means for the machine that serves the page. */
const STATES = {
  carrying: 'In use',
  standby: 'Stands by',
  available: 'Available',
  pending: 'Not in use',
  blocked: 'Blocked',
  unreachable: 'Unreachable',
  own: 'Carries it',
  local: 'Unused: it is in that network',
  declined: 'Unused: declined',
};

const isExit = (route) => route.range === 'exit';
const subject = (route) => `${isExit(route) ? 'the exit' : route.range} of ${route.router.name}`;
const request = (route) => ({ range: route.range, node: route.router.id });

function destination(route) {
  const term = route.lan ? `stands for ${route.lan}` : route.masquerade ? '' : 'site to site';
  return [isExit(route) ? 'The internet (exit)' : route.range, ' ', el('span', 'tag', term)];
}

/** A route works only as long as the tunnel to its router does. */
function state(route, members) {
  const router = members.find((member) => member.id === route.router.id);
  const { why } = router && !router.self ? words.concern(router) : { why: '' };
  const isWell = !['blocked', 'unreachable'].includes(route.state) && why === '';
  return el('span', isWell ? `mark ${['carrying', 'own'].includes(route.state) ? 'alive' : ''}` : 'mark dead',
    (STATES[route.state] ?? route.state) + (why === '' ? '' : `; router: ${why}`));
}

const approve = (route) => reviewAtOnce(`Approve ${subject(route)}`, 'Approve', decision('POST', '/v1/routes/approve', request(route)));
const withdraw = (route) => reviewAtOnce(`Withdraw ${subject(route)}`, 'Withdraw', decision('POST', '/v1/routes/remove', request(route)));

function offers(waiting) {
  return waiting.length === 0 ? [] : [
    heading('Waiting for approval', 'An offer has no effect until an owner approves it. Its router can read the traffic.', locked('owner', 'Approve')),
    table(['Leads to', 'Offered by', ''], waiting.map((route) => [destination(route), route.router.name,
      action('owner', 'Approve', subject(route), () => approve(route), 'primary')])),
  ];
}

function approved(routes, members) {
  return routes.length === 0 ? el('p', 'empty', 'No route or exit is approved.')
    : table(['Leads to', 'Router', `State on ${server.name}`, 'Approved by', ''], routes.map((route) => [
      destination(route), route.router.name, state(route, members), route.approvedBy.name,
      action('owner', 'Withdraw', subject(route), () => withdraw(route), 'quiet refused')]));
}

export function mount(root) {
  const [waitingBox, routesBox] = ['waiting', 'routes'].map((id) => Object.assign(el('div'), { id }));
  root.append(waitingBox,
    el('section', 'part', heading('Routes and exits', 'The networks behind members, and the members through which others can reach the internet.'), routesBox,
      paragraph("A machine makes its own offers. There, run 'sudo weft route add 192.168.1.0/24' or 'sudo weft exit offer', and the offer appears here.", 'soft')));
  const showRendezvous = mountRendezvous(root);
  return ({ members, routes: { routes, notes: texts, remarks } }) => {
    const waiting = routes.filter((route) => !route.approvedBy);
    const rest = routes.filter((route) => route.approvedBy);
    redraw(waitingBox, waiting, () => offers(waiting));
    redraw(routesBox, [rest, texts, rest.map((route) => state(route, members).textContent)], () => [approved(rest, members), ...notes(texts, remarks)]);
    return showRendezvous();
  };
}
