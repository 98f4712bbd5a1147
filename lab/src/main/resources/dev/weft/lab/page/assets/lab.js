// Puts the lab's page together: asks the lab as long as somebody looks, and gives each part what is for it.

import { Controls } from './controls.js';
import { byId, say } from './dom.js';
import { Refused, Session } from './session.js';
import { Story } from './story.js';
import { Views } from './views.js';

const PAUSE_MILLIS = 400;
/** A large lab takes longer to answer, and is asked less often. */
const PAUSE_FOR_EACH = 4;
const PAUSE_AFTER_FAILURE_MILLIS = 2_000;

const session = new Session('weft-lab-token', 'X-Weft-Lab');
const views = new Views(() => controls.show(seen, views.chosen));
const controls = new Controls(act);
const story = new Story();
let seen = null;
let last = 0;
let timer = 0;
let asking = false;

function show(news) {
  seen = news;
  byId('app').classList.remove('stale');
  say(byId('freshness'), 'Live');
  say(byId('name'), `Weft lab: ${seen.name}`);
  document.title = `Weft lab: ${seen.name}`;
  views.show(seen);
  controls.show(seen, views.chosen);
}

/** Wants something done to the chosen nodes; they are as wanted when it returns. */
async function act(kind, amount, uplink) {
  const nodes = kind === 'heal' ? undefined : views.chosen;
  try {
    const answer = await session.request('POST', '/v1/deeds', { body: { kind, nodes, amount, uplink } });
    show(await answer.json());
    say(byId('refused'), '');
    clearTimeout(timer);
    look();
  } catch (error) {
    say(byId('refused'), error.message);
  }
}

async function look() {
  timer = 0;
  if (document.hidden || asking) return;
  asking = true;
  const begun = performance.now();
  let pause = PAUSE_AFTER_FAILURE_MILLIS;
  try {
    const news = await (await session.request('GET', `/v1/lab?after=${last}`)).json();
    last = news.log.at(-1)?.number ?? last;
    show(news);
    story.add(news.log);
    pause = Math.max(PAUSE_MILLIS, PAUSE_FOR_EACH * (performance.now() - begun));
  } catch (error) {
    stale(error);
  } finally {
    asking = false;
  }
  if (timer === 0) timer = setTimeout(look, pause);
}

function stale(error) {
  byId('app').classList.add('stale');
  const refused = error instanceof Refused;
  say(byId('freshness'), refused ? 'Refused' : 'The lab is not responding');
  const way = refused && error.status === 401 ? "Open the address that 'weft lab page' prints: it contains the token."
    : refused ? error.message : "Is it still up? Check with 'weft lab status'.";
  say(byId('refused'), way);
}

document.addEventListener('visibilitychange', () => {
  clearTimeout(timer);
  look();
});
addEventListener('hashchange', () => {
  if (session.takeToken()) look();
});
session.takeToken();
look();
