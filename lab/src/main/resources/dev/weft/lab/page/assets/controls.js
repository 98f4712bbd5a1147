// The buttons that break and mend things. Each is for the nodes that are ticked in the table.

import { button, byId, el } from './dom.js';

const DELAY_MILLIS = 300;
const LOSS_PERCENT = 30;
/** The kinds of `weft lab nat`. */
export const UPLINKS = {
  public: 'no NAT', 'one-to-one': 'one-to-one NAT', 'port-forward': 'port forward', easy: 'easy NAT', accepting: 'accepting NAT',
  symmetric: 'symmetric NAT',
  double: 'double NAT', 'no-udp': 'UDP blocked', 'ipv6-only': 'IPv6 only', 'dual-stack': 'IPv4 and IPv6',
};

export class Controls {
  #uplink = el('select');
  #buttons;
  #busy = false;
  #seen = null;
  #chosen = [];

  /** `act(kind, amount, uplink)` returns when it is done. */
  constructor(act) {
    const some = (nodes) => nodes.length > 0;
    const runs = (node) => ['running', 'silent'].includes(node.agent);
    const slower = (nodes) => nodes.every((node) => node.delayMillis > 0);
    const lossy = (nodes) => nodes.every((node) => node.lossPercent > 0);
    this.#buttons = [
      { kind: 'cut', title: () => 'Cut off', fits: (nodes, all) => some(nodes) && nodes.length < all.length },
      { kind: 'kill', title: () => 'Kill', fits: (nodes) => nodes.some(runs) },
      { kind: 'stop', title: () => 'Stop', fits: (nodes) => nodes.some(runs) },
      { kind: 'start', title: () => 'Start', fits: (nodes) => nodes.some((node) => node.agent === 'ended') },
      { kind: 'leave', title: () => 'Leave', fits: (nodes) => nodes.some(runs), isWanted: () => this.#mayLeave() },
      { kind: 'join', title: () => 'Join', fits: (nodes) => nodes.some((node) => node.agent === 'left') },
      {
        kind: 'delay', fits: some, amount: (nodes) => (slower(nodes) ? 0 : DELAY_MILLIS),
        title: (nodes) => (some(nodes) && slower(nodes) ? 'Remove delay' : `Add ${DELAY_MILLIS} ms delay`),
      },
      {
        kind: 'loss', fits: some, amount: (nodes) => (lossy(nodes) ? 0 : LOSS_PERCENT),
        title: (nodes) => (some(nodes) && lossy(nodes) ? 'Remove packet loss' : `Drop ${LOSS_PERCENT}% of packets`),
      },
      { kind: 'heal', title: () => 'Heal the network', fits: (nodes, all, seen) => seen.faults !== '' },
      { kind: 'nat', title: () => 'Connect with:', fits: some, uplink: () => this.#uplink.value },
    ].map((one) => ({ ...one, element: button(`quiet ${one.kind}`, (event) => this.#press(one, event.currentTarget, act)) }));
    this.#uplink.id = 'uplink';
    this.#uplink.setAttribute('aria-label', 'Kind of connection');
    this.#uplink.append(...Object.entries(UPLINKS).map(([kind, title]) => new Option(title, kind)));
    this.#uplink.value = 'symmetric';
    byId('controls').append(el('span', 'for'), ...this.#buttons.map((one) => one.element), this.#uplink);
  }

  show(seen, chosen) {
    this.#seen = seen;
    this.#chosen = seen.nodes.filter((node) => chosen.includes(node.number));
    const names = this.#chosen.map((node) => node.name).join(', ');
    byId('controls').querySelector('.for').textContent = names === '' ? 'Select nodes, then choose what happens to them.' : `${names}:`;
    for (const { element, title, fits } of this.#buttons) {
      element.textContent = title(this.#chosen);
      element.disabled = this.#busy || !fits(this.#chosen, seen.nodes, seen);
    }
  }

  #mayLeave() {
    const admins = this.#seen.nodes.flatMap((node) => node.sees ?? []).filter(({ admin }) => admin);
    return admins.length === 0 || admins.some(({ name }) => !this.#chosen.some((node) => node.name === name))
      || confirm('No other node may invite, so no node can join this lab afterwards. Leave all the same?');
  }

  async #press({ kind, amount, uplink, isWanted = () => true }, element, act) {
    if (!isWanted()) return;
    this.#busy = true;
    this.show(this.#seen, this.#chosen.map((node) => node.number));
    element.classList.add('busy');
    try {
      await act(kind, amount?.(this.#chosen), uplink?.());
    } finally {
      this.#busy = false;
      element.classList.remove('busy');
      this.show(this.#seen, this.#chosen.map((node) => node.number));
      element.focus({ preventScroll: true });
    }
  }
}
