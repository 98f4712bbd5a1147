// The conversation in front of the reader: loading, scrolling, and what counts as read.

import * as api from './api.js';
import { Conversation, belongs } from './conversation.js';
import { button, isolated, paced } from './dom.js';
import { count, isTalk } from './words.js';

const PAGE_ITEMS = 60;
/** Of what was read already, so much stands above the first new one. */
const BEFORE_NEW_ITEMS = 20;
/** So near to an end of what is loaded, the next page is fetched. */
const NEAR_PIXELS = 1_200;
/** What comes in above waits until the reader does not scroll any more: it would take the movement away. */
const CALM_MILLIS = 120;
/** Before everything that a conversation has. */
const BEGINNING = '0'.repeat(64);
const AT_BOTTOM_PIXELS = 40;
/** What comes faster is drawn together: to draw takes longer than a message does on its way. */
export const DRAW_PAUSE_MILLIS = 100;
/** Messages that come in one breath are marked as read together. */
const READ_PAUSE_MILLIS = 300;

export class Reader {
  #log;
  #newest;
  #problem;
  #timeline;
  #failed;
  #conversation = null;
  #firstNew = null;
  #loading = 0;
  #missed = 0;
  #waiting = [];
  #readUpTo = null;
  /** Who answers from amid new messages leaves those after this one unseen, until it comes back to it; else null. */
  #leftAt = null;
  #readTimer = null;
  /** Whether the newest items are what the reader looks at. */
  #atBottom = true;
  #scrollTop = 0;
  #scrolledAt = 0;
  /** While something is being loaded there is nothing to draw yet. */
  #drawSoon = paced(DRAW_PAUSE_MILLIS, () => this.#loading === 0 && this.#draw());

  constructor({ log, newest, problem, timeline, failed }) {
    this.#log = log;
    this.#newest = newest;
    this.#problem = problem;
    this.#timeline = timeline;
    this.#failed = failed;
    log.addEventListener('scroll', () => this.#scrolled(), { passive: true });
    newest.addEventListener('click', () => {
      this.#leftAt = null;
      void this.toNewest();
    });
    new ResizeObserver(() => this.#atBottom && this.#toBottom()).observe(log);
    addEventListener('focus', () => this.#maybeRead());
    document.addEventListener('visibilitychange', () => this.#maybeRead());
  }

  /** Whether somebody has the newest of this conversation in front of them. */
  get isRead() {
    return this.#atBottom && this.#isLooking;
  }

  get #isLooking() {
    return document.visibilityState === 'visible' && document.hasFocus() && this.#log.offsetParent !== null;
  }

  get whose() {
    return this.#conversation?.whose ?? null;
  }

  /** Shows a conversation where its reader left it: at the first of `unread` new messages, else at its newest. */
  async show(whose, unread = 0) {
    const conversation = this.#begin(whose);
    this.#missed = unread;
    await this.#load(async () => {
      let page = await api.conversation({ with: whose, limit: PAGE_ITEMS });
      const first = page.firstUnread ?? null;
      if (unread > 0 && first !== null && page.more && first < page.items[0].order) {
        const before = await api.conversation({ with: whose, before: first, limit: BEFORE_NEW_ITEMS });
        const after = before.items.at(-1)?.order ?? BEGINNING;
        page = await api.conversation({ with: whose, after, limit: PAGE_ITEMS });
        conversation.moreNewer = page.more;
        page = { items: [...before.items, ...page.items], more: before.more };
      }
      if (conversation !== this.#conversation) return;
      conversation.add(page.items);
      conversation.moreOlder = page.more;
      this.#firstNew = first;
      this.#atBottom = !conversation.moreNewer;
    });
    if (conversation !== this.#conversation) return;
    this.#draw();
    this.#toFirstNew();
    this.#scrolled();
    this.#maybeRead();
  }

  /** Everything is read anew, and the reader stays where it is. */
  async again() {
    const top = this.#firstVisible();
    const item = top && this.#conversation.get(top.dataset.id);
    if (this.#atBottom || !item) await this.show(this.#conversation.whose, this.#missed);
    else await this.showAt(this.#conversation.whose, item, 'start');
  }

  /** Shows the place of one item in its conversation. */
  async showAt(whose, item, block = 'center') {
    const conversation = this.#begin(whose);
    await this.#load(async () => {
      const [before, after] = await Promise.all([
        api.conversation({ with: whose, before: item.order, limit: PAGE_ITEMS / 2 }),
        api.conversation({ with: whose, after: item.order, limit: PAGE_ITEMS / 2 }),
      ]);
      if (conversation !== this.#conversation) return;
      conversation.add([...before.items, item, ...after.items]);
      conversation.moreOlder = before.more;
      conversation.moreNewer = after.more;
      this.#atBottom = false;
    });
    if (conversation !== this.#conversation) return;
    this.#draw();
    const element = this.#timeline.element(item.id);
    element?.scrollIntoView({ block });
    if (block !== 'center') return;
    element?.focus({ preventScroll: true });
    element?.classList.add('pointed');
  }

  /** Something new or changed. */
  item(item) {
    if (this.#loading > 0) {
      this.#waiting.push(() => this.item(item));
      return;
    }
    const conversation = this.#conversation;
    if (!conversation || !belongs(item, conversation.whose)) return;
    const known = conversation.get(item.id) !== undefined;
    const taken = conversation.upsert(item);
    const news = !known && isTalk(item) && !item.addition && !item.author?.self && !item.author?.yours;
    if (news && !this.isRead) {
      this.#missed++;
      // Where the last ones began counts no more once they are read.
      const isFirst = !conversation.items.some((other) => other.unread && other.order < item.order);
      if (taken && isFirst && !conversation.moreNewer && item.unread) this.#firstNew = item.order;
    }
    if (this.#atBottom) conversation.trim();
    this.#drawSoon();
    this.#maybeRead();
  }

  /** Somebody read up to a place, here or in another face; without `with`, in every conversation. */
  read({ upTo, with: whose }) {
    if (this.#loading > 0) {
      this.#waiting.push(() => this.read({ upTo, with: whose }));
      return;
    }
    const conversation = this.#conversation;
    if (!conversation) return;
    // A person's conversation is made up of several others.
    if (whose !== undefined && whose !== conversation.whose && !conversation.items.some((item) => belongs(item, whose))) return;
    const read = conversation.read(upTo, whose);
    const unread = conversation.items.filter((item) => item.unread);
    this.#missed = Math.max(0, this.#missed - read);
    if (!conversation.moreNewer) this.#missed = Math.min(this.#missed, unread.length);
    // Who reads here still wants to see where the new ones began; what was read elsewhere is not new here.
    const isOwn = this.#readUpTo !== null && upTo <= this.#readUpTo;
    if (!isOwn && !this.isRead && this.#firstNew !== null) this.#firstNew = unread[0]?.order ?? null;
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
    if (!this.#atBottom && this.#missed > 0) this.#leftAt ??= this.#lastVisible();
    this.#taken(item);
    await this.toNewest();
  }

  #taken(item) {
    if (this.#loading > 0) this.#waiting.push(() => this.#taken(item));
    else if (!this.#conversation?.get(item.id)) this.item(item);
  }

  async toNewest() {
    this.#missed = 0;
    if (this.#conversation?.moreNewer) {
      await this.show(this.#conversation.whose);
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

  #begin(whose) {
    if (whose !== this.#conversation?.whose) {
      this.#leftAt = null;
      // While the next conversation loads, nobody must reply to a message of the last one.
      this.#timeline.draw([], null);
    }
    this.#conversation = new Conversation(whose);
    this.#firstNew = null;
    this.#missed = 0;
    this.#readUpTo = null;
    return this.#conversation;
  }

  /** While a page is on its way, what the stream tells waits: the page may be older than it. */
  async #load(fetchPage) {
    const conversation = this.#conversation;
    this.#loading++;
    this.#problem.hidden = true;
    try {
      await fetchPage();
    } catch (error) {
      this.#failed(error);
      if (conversation === this.#conversation) {
        const what = conversation.items.length > 0 ? 'more messages' : 'this conversation';
        this.#problem.replaceChildren(isolated(`Could not load ${what}: ${api.reasonOf(error)}. `), button('choice', () => void this.again(), 'Retry'));
        this.#problem.hidden = false;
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
    this.#pill();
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

  /** The place of the last one that is in sight with its end. */
  #lastVisible() {
    const { bottom } = this.#log.getBoundingClientRect();
    const last = [...this.#log.querySelectorAll('.item')].findLast((item) => item.getBoundingClientRect().bottom <= bottom + 1);
    return last?.dataset.order ?? null;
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
    if (this.#leftAt !== null && this.#firstVisible()?.dataset.order <= this.#leftAt) this.#leftAt = null;
    this.#atBottom = fromBottom < (isUpwards ? 1.5 : AT_BOTTOM_PIXELS) && !this.#conversation?.moreNewer;
    this.#maybeRead();
    this.#pill();
    if (this.#loading > 0 || !this.#conversation || !this.#problem.hidden) return;
    if (scrollTop < NEAR_PIXELS && this.#conversation.moreOlder) void this.#older();
    else if (fromBottom < NEAR_PIXELS && this.#conversation.moreNewer) void this.#newer();
  }

  #pill() {
    const news = this.#missed > 0 ? `${count(this.#missed, 'new message')} ↓` : 'Newest ↓';
    if (this.#newest.textContent !== news) this.#newest.textContent = news;
    this.#newest.hidden = this.#atBottom;
  }

  /** Read is what stood in a page that somebody has in front of them, and all before it. */
  #maybeRead() {
    if (!this.#isLooking) return;
    if (this.#atBottom) this.#missed = 0;
    clearTimeout(this.#readTimer);
    this.#readTimer = setTimeout(() => void this.#read(), READ_PAUSE_MILLIS);
  }

  async #read() {
    if (!this.#isLooking) return;
    const { items, whose } = this.#conversation;
    const seen = this.#lastVisible();
    const isSeen = ({ order }) => (this.#leftAt === null || order <= this.#leftAt) && (this.#atBottom || (seen !== null && order <= seen));
    const unread = items.findLast((item) => item.unread && isSeen(item));
    if (!unread || unread.order === this.#readUpTo) return;
    this.#readUpTo = unread.order;
    try {
      await api.markRead(unread.order, whose);
    } catch (error) {
      this.#readUpTo = null;
      this.#failed(error);
    }
  }
}
