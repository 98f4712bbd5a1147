// The page's views, one at a time. A view is built when it is first shown, and gets news only while it is visible.

import { byId, el, say } from './dom.js';
import { moveTo, place } from './place.js';

const HOME = 'machines';

/** A link to a view; `Tabs` follows it without loading the page again. */
export function linkTo(view, ...children) {
  const link = el('a', '', ...children);
  link.href = view === HOME ? '/' : `/?view=${view}`;
  link.dataset.view = view;
  return link;
}

export class Tabs {
  #views;
  #context;
  #moved;
  #links = {};
  #shows = {};
  #current = HOME;
  #news = null;

  /** `views` has a title and a `mount(root, context)` for each name; that returns the view's `show(news)`. `moved()` follows each new address. */
  constructor(views, context, moved) {
    this.#moved = moved;
    this.#views = views;
    this.#context = context;
    for (const [name, { title }] of Object.entries(views)) {
      this.#links[name] = linkTo(name, title, el('span', 'badge'));
      if (name !== HOME) byId('main').append(Object.assign(el('div'), { id: `view-${name}` }));
    }
    byId('tabs').append(...Object.values(this.#links));
    document.addEventListener('click', (event) => {
      const link = event.target.closest('a[data-view]');
      if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      this.open(link.dataset.view);
    });
    addEventListener('popstate', () => this.#follow());
    this.#follow();
  }

  open(view) {
    history.pushState(null, '', location.href);
    moveTo({ view: view === HOME ? null : view });
    this.#follow();
  }

  show(news) {
    this.#news = news;
    const name = this.#current;
    this.#shows[name] ??= this.#views[name].mount(byId(`view-${name}`), this.#context);
    // The bar says so if the agent does not answer, and the next news tries again.
    Promise.resolve(this.#shows[name](news)).catch((error) => console.warn(error.message));
  }

  /** Shows on a tab that something there needs attention; an empty text says that nothing does. */
  mark(name, text, title) {
    const badge = this.#links[name].querySelector('.badge');
    say(badge, text);
    badge.title = title;
  }

  #follow() {
    this.#current = Object.hasOwn(this.#views, place().view) ? place().view : HOME;
    byId('app').dataset.view = this.#current;
    for (const [name, link] of Object.entries(this.#links)) {
      link.ariaCurrent = name === this.#current ? 'page' : null;
      byId(`view-${name}`).hidden = name !== this.#current;
    }
    if (this.#news !== null) this.show(this.#news);
    this.#moved();
  }
}
