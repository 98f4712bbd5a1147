// How this browser reaches the agent: on the same machine, or through the mesh. Either way it needs a session.

import { Session } from './session.js';

export const session = new Session('weft-console', 'X-Weft-Console');

/** A page at a loopback address is this machine's, or comes through an ssh forward. */
export const isOnMesh = !/^(localhost|127(\.\d+){3}|\[::1\])$/.test(location.hostname);

/** The machine that serves the page. To somebody at a phone or behind an ssh forward, "here" is another. */
export const server = { name: 'this machine', role: '' };

/** Marks that machine among the members. */
export const SELF = isOnMesh ? 'serves this page' : 'this machine';

/** @returns {Record<string, string>} */
export const headersToRead = () => (session.token === null ? {} : { Authorization: `Bearer ${session.token}` });

/** Why nothing comes back. Once its session has ended, a device finds the port closed. */
export const SILENCE = isOnMesh
  ? "the machine does not answer; this device's tunnel may be off, or its session has ended"
  : 'the agent is not responding';
