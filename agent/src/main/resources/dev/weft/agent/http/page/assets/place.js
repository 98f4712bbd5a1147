// What is shown stands in the page's address, so that it can be sent to somebody else and outlives a reload.

/** `view`: which tab is open; `member`: whose state is explained; `at`: the moment that is shown; `since`: the one it is compared with. */
export function place() {
  const query = new URLSearchParams(location.search);
  return { view: query.get('view'), member: query.get('member'), at: query.get('at'), since: query.get('since') };
}

export function moveTo(changes) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries({ ...place(), ...changes })) {
    if (value) query.set(name, value);
  }
  // Colons may stand in a query, and a time is easier to read with them.
  const text = query.toString().replaceAll('%3A', ':');
  history.replaceState(null, '', text ? `/?${text}` : '/');
}
