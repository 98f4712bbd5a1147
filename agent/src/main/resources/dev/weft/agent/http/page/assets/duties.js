// What a member does for the others: as a router, an exit, a relay or the gateway of guests.

/**
 * @typedef {{range: string, lan: ?string, state: string, router: {id: string}, approvedBy: ?object}} Route
 * @typedef {{name: string, gateway: {id: string}}} Guest
 * @typedef {{marks: string[], networks: string[], exit: string[], guests: string[]}} Duties
 */

const RELAY = 'weft-relay';

/** @type {Duties} */
export const NO_DUTIES = { marks: [], networks: [], exit: [], guests: [] };

/** @param {Route} route */
const isExit = ({ range }) => range === 'exit';

/** @param {Route} route */
function standing({ approvedBy, state }) {
  if (!approvedBy) return 'awaits approval';
  return state === 'blocked' ? 'blocked' : '';
}

/** @param {Route} route */
function network(route) {
  const terms = [route.lan && `stands for ${route.lan}`, standing(route)].filter(Boolean);
  return terms.length > 0 ? `${route.range} (${terms.join(', ')})` : route.range;
}

/**
 * An offer earns no mark before it is approved, since it has no effect until then.
 *
 * @param {{id: string, services: {name: string}[]}} member
 * @param {Route[]} routes
 * @param {Guest[]} guests
 * @returns {Duties}
 */
export function duties({ id, services }, routes, guests) {
  const offers = routes.filter(({ router }) => router.id === id);
  const networks = offers.filter((route) => !isExit(route));
  const exits = offers.filter(isExit);
  const own = guests.filter(({ gateway }) => gateway.id === id);
  const has = {
    router: networks.some(({ approvedBy }) => approvedBy),
    exit: exits.some(({ approvedBy }) => approvedBy),
    relay: services.some(({ name }) => name === RELAY),
    gateway: own.length > 0,
  };
  return {
    marks: Object.entries(has).flatMap(([mark, isSo]) => (isSo ? [mark] : [])),
    networks: networks.map(network),
    exit: exits.map((route) => (standing(route) ? `The internet (${standing(route)})` : 'The internet')),
    guests: own.map(({ name }) => name),
  };
}
