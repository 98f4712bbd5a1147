// The conversation in front of the reader: loading, scrolling, and what counts as read.

import * as api from './api.js';
import { Conversation, belongs } from './conversation.js';
import { button, isolated, paced, say } from './dom.js';
import { inView, outOfView } from './unread.js';
import { count } from './words.js';

const PAGE_ITEMS = 60;
/** So near to an end of what is loaded, the next page is fetched. */
const NEAR_PIXELS = 1_200;
/** What comes in above waits until the reader does not scroll any more: it would take the movement away. */
const CALM_MILLIS = 120;
/** Before everything that a conversation has. */
const BEGINNING = '0'.repeat(64);
const AT_BOTTOM_PIXELS = 40;
/** What comes faster is drawn together: to draw takes longer than a message does on its way. */
export const DRAW_PAUSE_MILLIS = 100;
/** How often the page looks which messages are in view. */
const READ_PAUSE_MILLIS = 300;
/** The most ids that the daemon takes at once. */
const MAX_SHOWN = 500;

export class Reader {
  #log;
  #parts;
  #timeline;
  #failed;
  #pointed;
  #conversation = null;
  #firstNew = null;
  #loading = 0;
  /** The daemon's report on what is unread here. */
  #news = {};
  /** The first unread message and the first mention above the view. */
  #above = {};
  #waiting = [];
  #readTimer = null;
  /** Whether the newest items are what the reader looks at. */
  #atBottom = true;
  #scrollTop = 0;
  #scrolledAt = 0;
  /** While something is being loaded there is nothing to draw yet. */
  #drawSoon = paced(DRAW_PAUSE_MILLIS, () => this.#loading === 0 && this.#draw());

  /** `pointed()` when `isRead` has changed because of something above the view. */
  constructor({ log, timeline, failed, pointed, ...parts }) {
    this.#log = log;
    this.#parts = parts;
    this.#pointed = pointed;
    this.#timeline = timeline;
    this.#failed = failed;
    log.addEventListener('scroll', () => this.#scrolled(), { passive: true });
    parts.newest.addEventListener('click', () => void this.toNewest());
    parts.earlier.addEventListener('click', () => {
      this.#firstNew = this.#above.mention ?? this.#above.first;
      void this.showAt(this.whose, this.#firstNew, 'new');
    });
    new ResizeObserver(() => {
      if (this.#atBottom) this.#toBottom();
      this.#point();
    }).observe(log);
    addEventListener('focus', () => this.#maybeRead());
    document.addEventListener('visibilitychange', () => this.#maybeRead());
  }

  /** Whether somebody has all that is unread in this conversation in front of them. */
  get isRead() {
    return this.#atBottom && this.#isLooking && !this.#above.first && this.#parts.problem.hidden;
  }

  /** @param {import('./unread.js').News} news */
  report(news) {
    this.#news = news;
    this.#point();
  }

  get #isLooking() {
    return document.visibilityState === 'visible' && document.hasFocus() && this.#log.offsetParent !== null;
  }

  get whose() {
    return this.#conversation?.whose ?? null;
  }

  /** Shows a conversation where its reader left it: at the first unread message, else at its newest. */
  async show(whose) {
    const conversation = await this.#open(whose, async (loaded) => {
      const { firstUnread = null } = await this.#newestPage(loaded);
      if (loaded === this.#conversation) this.#firstNew = firstUnread;
      if (loaded.moreOlder && firstUnread !== null && firstUnread < loaded.oldest) await this.#around(loaded, firstUnread);
    });
    if (!conversation) return;
    this.#toFirstNew();
    this.#scrolled();
  }

  /** Everything is read anew, and the reader stays where it is. */
  async again() {
    const top = this.#firstVisible()?.dataset.order;
    if (!top) await this.show(this.whose);
    else if (this.#atBottom) await this.#showNewest();
    else await this.showAt(this.whose, top, 'start');
  }

  /** Shows a place in a conversation: in the 'center' and pointed at, at the 'start' of the view, or below the 'new' line. */
  async showAt(whose, order, how = 'center') {
    const conversation = await this.#open(whose, (loaded) => this.#around(loaded, order));
    if (!conversation) return;
    const item = conversation.items.find((one) => one.order >= order && !one.addition);
    const element = how === 'new' ? this.#timeline.newLine : this.#timeline.element(item?.id);
    element?.scrollIntoView({ block: how === 'start' ? 'start' : 'center' });
    this.#scrolled();
    if (how !== 'center') return;
    element?.focus({ preventScroll: true });
    element?.classList.add('pointed');
  }

  async #showNewest() {
    if (await this.#open(this.whose, (loaded) => this.#newestPage(loaded))) this.#scrolled();
  }

  /** Loads a conversation anew and draws it. Returns null if the reader has gone elsewhere meanwhile. */
  async #open(whose, fill) {
    if (whose !== this.whose) {
      this.#firstNew = null;
      // While the next conversation loads, nobody must reply to a message of the last one.
      this.#timeline.draw([], null);
    }
    const conversation = new Conversation(whose);
    this.#conversation = conversation;
    await this.#load(async () => {
      await fill(conversation);
      if (conversation === this.#conversation) this.#atBottom = !conversation.moreNewer;
    });
    if (conversation !== this.#conversation) return null;
    this.#draw();
    return conversation;
  }

  async #newestPage(conversation) {
    const page = await api.conversation({ with: conversation.whose, limit: PAGE_ITEMS });
    conversation.replace(page.items, page.more, false);
    return page;
  }

  async #around(conversation, order) {
    const { whose } = conversation;
    const before = await api.conversation({ with: whose, before: order, limit: PAGE_ITEMS / 2 });
    const after = await api.conversation({ with: whose, after: before.items.at(-1)?.order ?? BEGINNING, limit: PAGE_ITEMS });
    conversation.replace([...before.items, ...after.items], before.more, after.more);
  }

  /** Something new or changed. */
  item(item) {
    if (this.#loading > 0) {
      this.#waiting.push(() => this.item(item));
      return;
    }
    const conversation = this.#conversation;
    if (!conversation || !belongs(item, conversation.whose)) return;
    const isNew = conversation.get(item.id) === undefined && item.unread && !item.addition;
    // Where the last ones began counts no more once they are read.
    const isFirst = isNew && !conversation.items.some((other) => other.unread && other.order < item.order);
    if (conversation.upsert(item) && isFirst && !this.isRead && !conversation.moreNewer) this.#firstNew = item.order;
    if (this.#atBottom) conversation.trim();
    this.#drawSoon();
  }

  /** Somebody was shown the messages with these `ids`, or marked all `upTo` a place as read; without `with`, everywhere. */
  read(event) {
    if (this.#loading > 0) {
      this.#waiting.push(() => this.read(event));
      return;
    }
    const { ids, upTo, with: whose } = event;
    const isMeant = (item) => (ids ? ids.includes(item.id) : item.order <= upTo && (!whose || belongs(item, whose)));
    if (!this.#conversation?.flag(isMeant, false).length) return;
    // Who reads here still wants to see where the new ones began; what was read elsewhere is not new here.
    if (!this.isRead && this.#firstNew !== null) this.#firstNew = this.#conversation.items.find((item) => item.unread)?.order ?? null;
    this.#draw();
  }

  gone(id) {
    if (this.#loading > 0) {
      this.#waiting.push(() => this.gone(id));
      return;
    }
    this.#conversation?.remove(id);
    this.#draw();
  }

  /** @param {{author: string, below: number}} which of the messages to everyone are no longer kept */
  expired({ author, below }) {
    if (this.#conversation?.items.some((item) => item.author?.chatId === author && item.sequence < below)) void this.again();
  }

  /** An own message as it was when it was taken; what came of it since may have been told already. */
  async sent(item) {
    this.#taken(item);
    await this.toNewest();
  }

  #taken(item) {
    if (this.#loading > 0) this.#waiting.push(() => this.#taken(item));
    else if (!this.#conversation?.get(item.id)) this.item(item);
  }

  async toNewest() {
    if (this.#conversation?.moreNewer) {
      await this.#showNewest();
      return;
    }
    this.#toBottom();
    this.#scrolled();
  }

  /** Moves the focus from message to message. */
  step(by) {
    const items = [...this.#log.querySelectorAll('.item')];
    const place = items.indexOf(document.activeElement?.closest('.item'));
    const next = place < 0 ? items.length - 1 : place + by;
    if (next >= items.length) this.#log.focus();
    else items[Math.max(next, 0)]?.focus();
  }

  /** While a page is on its way, what the stream tells waits: the page may be older than it. */
  async #load(fetchPage) {
    const conversation = this.#conversation;
    this.#loading++;
    this.#parts.problem.hidden = true;
    try {
      await fetchPage();
    } catch (error) {
      this.#failed(error);
      if (conversation === this.#conversation) {
        const what = conversation.items.length > 0 ? 'more messages' : 'this conversation';
        this.#parts.problem.replaceChildren(isolated(`Could not load ${what}: ${api.reasonOf(error)}. `), button('choice', () => void this.again(), 'Retry'));
        this.#parts.problem.hidden = false;
      }
    } finally {
      this.#loading--;
      if (this.#loading === 0) {
        for (const task of this.#waiting.splice(0)) task();
      }
    }
  }

  async #older() {
    const conversation = this.#conversation;
    await this.#load(async () => {
      const page = await api.conversation({ with: conversation.whose, before: conversation.oldest, limit: PAGE_ITEMS });
      await this.#calm();
      conversation.add(page.items);
      conversation.moreOlder = page.more && page.items.length > 0;
    });
    if (conversation !== this.#conversation) return;
    this.#draw();
    // At the very top nobody can scroll on to ask for more.
    this.#scrolled();
  }

  async #calm() {
    while (this.#log.scrollTop > 0 && performance.now() - this.#scrolledAt < CALM_MILLIS) {
      await new Promise((resolve) => { setTimeout(resolve, CALM_MILLIS / 3); });
    }
  }

  async #newer() {
    const conversation = this.#conversation;
    await this.#load(async () => {
      const page = await api.conversation({ with: conversation.whose, after: conversation.newest, limit: PAGE_ITEMS });
      conversation.add(page.items);
      conversation.moreNewer = page.more && page.items.length > 0;
    });
    if (conversation === this.#conversation) this.#draw();
  }

  #draw() {
    if (!this.#conversation) return;
    const anchor = this.#atBottom ? null : this.#firstVisible();
    const was = anchor?.getBoundingClientRect().bottom;
    const { items, oldest, moreOlder } = this.#conversation;
    const isBefore = moreOlder && this.#firstNew !== null && this.#firstNew < oldest;
    this.#timeline.draw(items, isBefore ? null : this.#firstNew);
    if (this.#atBottom) this.#toBottom();
    else if (anchor) {
      // It may have been drawn anew, without the name above it when its author wrote the one before, too.
      const now = this.#timeline.element(anchor.dataset.id) ?? anchor;
      if (now.isConnected) this.#scrollTo(this.#log.scrollTop + now.getBoundingClientRect().bottom - was);
    }
    this.#point();
  }

  /** Where it stands already nothing is set: that would end a movement that is under way. */
  #scrollTo(top) {
    if (Math.abs(top - this.#log.scrollTop) >= 1) this.#log.scrollTop = top;
    this.#scrollTop = this.#log.scrollTop;
  }

  /** When not all new ones fit, reading begins at the first. */
  #toFirstNew() {
    const line = this.#timeline.newLine;
    const fits = this.#atBottom && line?.getBoundingClientRect().top >= this.#log.getBoundingClientRect().top;
    if (!line || fits) return;
    this.#atBottom = false;
    line.scrollIntoView({ block: 'start' });
    this.#scrollTop = this.#log.scrollTop;
  }

  /** What stays where it is when something comes in above. */
  #firstVisible() {
    const top = this.#log.getBoundingClientRect().top;
    const isVisible = (item) => item.getBoundingClientRect().bottom > top;
    // Events are folded together, and drawn anew when there are more of them.
    return [...this.#log.querySelectorAll('.written')].find(isVisible) ?? [...this.#log.querySelectorAll('.item')].find(isVisible) ?? null;
  }

  #toBottom() {
    this.#scrollTo(this.#log.scrollHeight - this.#log.clientHeight);
  }

  #scrolled() {
    const { scrollTop, scrollHeight, clientHeight } = this.#log;
    const fromBottom = scrollHeight - scrollTop - clientHeight;
    const isUpwards = scrollTop < this.#scrollTop;
    if (scrollTop !== this.#scrollTop) this.#scrolledAt = performance.now();
    this.#scrollTop = scrollTop;
    // Whoever goes up, however little, is not taken back down by what comes in.
    this.#atBottom = fromBottom < (isUpwards ? 1.5 : AT_BOTTOM_PIXELS) && !this.#conversation?.moreNewer;
    this.#point();
    if (this.#loading > 0 || !this.#conversation || !this.#parts.problem.hidden) return;
    if (scrollTop < NEAR_PIXELS && this.#conversation.moreOlder) void this.#older();
    else if (fromBottom < NEAR_PIXELS && this.#conversation.moreNewer) void this.#newer();
  }

  /** Points to what is unread above and below the view. */
  #point() {
    if (!this.#conversation || this.#loading > 0) return;
    const { earlier, newest, allRead } = this.#parts;
    const seen = inView(this.#log).map((item) => item.dataset.order);
    const { above, below } = seen.length > 0 ? outOfView(this.#conversation, this.#news, seen[0], seen.at(-1)) : { above: {}, below: {} };
    const wasAbove = Boolean(this.#above.first);
    this.#above = above;
    earlier.hidden = !above.first;
    say(earlier, above.mention ? 'You were mentioned above ↑' : 'Unread messages above ↑', `pill earlier${above.mention ? ' calls' : ''}`);
    const calls = below.mentions > 0 ? `, ${below.mentions} for you` : '';
    newest.hidden = this.#atBottom;
    say(newest, below.count > 0 ? `${count(below.count, 'new message')}${calls} ↓` : 'Newest ↓');
    allRead.hidden = !above.first && !below.count;
    if (wasAbove !== Boolean(above.first)) this.#pointed();
    this.#maybeRead();
  }

  /** Read is what is in view of somebody who has the page in front of them. */
  #maybeRead() {
    if (this.#isLooking) this.#readTimer ??= setTimeout(() => void this.#read(), READ_PAUSE_MILLIS);
  }

  async #read() {
    this.#readTimer = null;
    const conversation = this.#conversation;
    if (!this.#isLooking || !conversation) return;
    const seen = new Set(inView(this.#log).map((item) => item.dataset.id));
    // An addition is shown as a part of another message.
    const ids = conversation.items.filter((item) => item.unread && (item.addition || seen.has(item.id))).map((item) => item.id).slice(0, MAX_SHOWN);
    if (ids.length === 0) return;
    const isMeant = (item) => ids.includes(item.id);
    conversation.flag(isMeant, false);
    try {
      await api.markShown(ids);
    } catch (error) {
      conversation.flag(isMeant, true);
      this.#failed(error);
    }
  }
}
