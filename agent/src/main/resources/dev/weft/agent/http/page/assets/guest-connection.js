// Whether a guest can connect and has connected: the choice of its gateway, its state, and the wait for its first handshake.

import { el } from './dom.js';
import { choice } from './fields.js';
import { read } from './live.js';
import { paragraph } from './sheet.js';
import { poll } from './signing.js';
import * as words from './words.js';

/**
 * @typedef {{id: string, name: string, self: boolean, online: boolean, reachable: ?boolean, evidence: string}} Candidate
 * @typedef {{name: string, publicKey: string, state: string, gateway: {id: string, name: string}, connected: ?boolean, latestHandshake: ?string}} Guest
 */

/** Scanning the code takes about that long. */
const ADVICE_AFTER_MILLIS = 30_000;

/**
 * The choice of a gateway, which says what is known about the chosen one.
 *
 * @param {Candidate[]} ranked the most suitable first
 * @param {string} [present] the id of the guest's gateway
 */
export function gatewayField(ranked, present) {
  const chosen = ranked.find(({ id }) => id === present) ?? ranked[0];
  const options = ranked.map(({ id, name, online }) => [id, online ? name : `${name} (offline)`]);
  const field = choice('gateway', 'Gateway', options, present ?? ranked.find(({ self }) => self)?.id ?? '');
  field.control.value = chosen?.id;
  const hint = Object.assign(el('span'), { id: 'gateway-hint', role: 'status' });
  const explain = (/** @type {string} */ id) => {
    const gateway = ranked.find((one) => one.id === id);
    if (!gateway) return;
    const isClosed = gateway.reachable === false;
    const isAlone = !ranked.some(({ reachable }) => reachable);
    const passedOver = ranked.find((one) => one.self && one.reachable === false && one !== gateway);
    hint.className = isClosed || !gateway.online ? 'note' : 'soft';
    hint.textContent = [
      gateway.online ? '' : `${gateway.name} is offline, and has to run to take the device.`,
      `${gateway.name} ${gateway.evidence}${isClosed ? ', so the device cannot connect from outside that network' : ''}.`,
      passedOver ? `${passedOver.name} ${passedOver.evidence}.` : '',
      isClosed && isAlone ? 'No member is known to be reachable from outside.' : '',
      "The gateway can read all of the device's traffic.",
    ].join(' ');
  };
  field.addEventListener('change', () => explain(field.control.value));
  explain(chosen?.id);
  field.append(hint);
  return field;
}

/** @type {Record<string, string>} */
const LAPSES = {
  expired: 'Expired',
  outdated: 'Gateway has moved',
  orphaned: 'Gateway is gone',
  stranded: 'Gateway lost its key',
};

/**
 * The label of a guest, and the class that gives that its colour and shape. An expiry was intended.
 *
 * @param {Guest} guest
 * @param {{id: string}[]} members
 */
export function guestStatus({ connected, latestHandshake, state, gateway }, members) {
  if (state !== 'valid') return { text: LAPSES[state] ?? state, mark: state === 'expired' ? 'unknown' : 'suspect' };
  if (members.some((member) => member.id === gateway.id && words.mark(member) === 'dead')) {
    return { text: 'Gateway offline', mark: 'dead' };
  }
  if (connected) return { text: 'Connected', mark: 'alive' };
  if (connected === null) return { text: 'Not reported', mark: 'unknown' };
  return { text: latestHandshake === 'never' ? 'Not seen yet' : 'Not connected', mark: 'unknown' };
}

/** @param {Guest} guest */
export const lastSeen = ({ latestHandshake }) =>
  latestHandshake === null || latestHandshake === 'never' ? '' : words.time(latestHandshake);

/**
 * Says when the guest has connected, or what to check, for as long as the step is shown.
 *
 * @param {{guest: Guest, configuration: string}} added
 * @param {(status: HTMLElement) => object} open shows the element, and returns its step
 */
export function awaitConnection({ guest, configuration }, open) {
  const status = Object.assign(el('div'), { id: 'connection', role: 'status' });
  const waiting = `Waiting for ${guest.name} to connect … You can close this once it has the configuration.`;
  status.append(paragraph(waiting, 'waiting'));
  const gateway = guest.gateway.name;
  const endpoint = /^Endpoint = (\S+)/m.exec(configuration)?.[1];
  const start = Date.now();
  let shown = '';
  poll(open(status), async () => {
    /** @type {{guests: Guest[]}} */
    const { guests } = await read('/v1/guests');
    const now = guests.find(({ publicKey }) => publicKey === guest.publicKey);
    if (!now) {
      status.replaceChildren(paragraph(`${guest.name} was renewed or removed meanwhile.`, 'problem'));
    } else if (now.connected) {
      status.replaceChildren(paragraph(`${guest.name} is connected.`, 'good'));
    } else if (Date.now() - start > ADVICE_AFTER_MILLIS) {
      const advice =
        now.connected === null
          ? `${gateway} does not say whether it is connected. There, 'sudo weft guest' shows it.`
          : `If the tunnel is switched on in the app, its UDP packets to ${endpoint} do not reach ${gateway}. Open that port in the router or the provider's firewall, and run 'sudo weft doctor --fix' on ${gateway}.`;
      if (advice !== shown) status.replaceChildren(paragraph(waiting, 'waiting'), paragraph(advice, 'note'));
      shown = advice;
    }
    return !now || now.connected;
  });
}
