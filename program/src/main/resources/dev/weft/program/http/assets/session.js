// Talks to a program that wants a token with each request, and takes that out of the page's address.

const TOKEN_SHAPE = /^[A-Za-z0-9_-]{8,200}$/;

/** The program answered, and said no. `field` names the part of the request that it objects to, if any. */
export class Refused extends Error {
  constructor(status, detail, field) {
    super(detail);
    this.status = status;
    this.field = field;
  }
}

export class Session {
  #name;
  #header;
  #fallback = null;

  /** `name` is what the token is kept as; `header` is sent with whatever changes something. */
  constructor(name, header) {
    this.#name = name;
    this.#header = header;
  }

  /**
   * Takes the token out of the address bar, if it is there. It stands behind the "#", which a browser sends to nobody,
   * and it is kept for this origin alone: a cookie would go to every port of this machine.
   */
  takeToken() {
    const token = decodeURIComponent(location.hash.slice(1));
    if (!TOKEN_SHAPE.test(token)) return false;
    this.keep(token);
    history.replaceState(null, '', location.pathname + location.search);
    return true;
  }

  /** Null forgets the token. */
  keep(token) {
    try {
      if (token === null) localStorage.removeItem(this.#name);
      else localStorage.setItem(this.#name, token);
    } catch {
      this.#fallback = token; // storage is switched off: it lasts as long as the page
    }
  }

  /** Null when this browser has none. */
  get token() {
    try {
      return localStorage.getItem(this.#name) ?? this.#fallback;
    } catch {
      return this.#fallback;
    }
  }

  /** A request; its answer is not read yet. */
  async request(method, path, { body, headers = {}, signal } = {}) {
    const all = { Authorization: `Bearer ${this.token}`, ...headers };
    if (method !== 'GET') {
      all[this.#header] = '1';
      all['Content-Type'] = 'application/json';
    }
    const answer = await fetch(path, {
      method,
      headers: all,
      body: body === undefined ? undefined : JSON.stringify(body),
      signal,
      cache: 'no-store',
      credentials: 'omit',
    });
    if (!answer.ok) throw await refusal(answer);
    return answer;
  }
}

async function refusal(answer) {
  try {
    const told = await answer.json();
    return new Refused(answer.status, told.detail ?? told.title ?? answer.statusText, told.field);
  } catch {
    return new Refused(answer.status, answer.statusText || `answer ${answer.status}`);
  }
}
