// What is unread in a conversation, and which of it lies outside the view.

/**
 * The daemon's report on a conversation. `firstUnread` and `firstMention` are orders.
 * @typedef {{unread?: number, mentions?: number, firstUnread?: string, firstMention?: string}} News
 * @typedef {{order: string, unread?: boolean, mentionsYou?: boolean, addition?: boolean, continues?: string}} Item
 * @typedef {{items: Item[], moreOlder: boolean, moreNewer: boolean}} Loaded
 */

/** Of a message that is taller than this share of the view, that much has to be in it. */
const SHOWN_SHARE = 1 / 3;
const TOLERANCE_PIXELS = 8;

/**
 * Several conversations as one.
 * @param {(News | undefined)[]} parts
 * @returns {News & {unread: number, mentions: number}}
 */
export function together(parts) {
  return {
    unread: parts.reduce((sum, part) => sum + (part?.unread ?? 0), 0),
    mentions: parts.reduce((sum, part) => sum + (part?.mentions ?? 0), 0),
    firstUnread: parts.map((part) => part?.firstUnread).sort()[0],
    firstMention: parts.map((part) => part?.firstMention).sort()[0],
  };
}

/**
 * The items that the reader can see.
 * @param {HTMLElement} log
 * @returns {HTMLElement[]}
 */
export function inView(log) {
  const view = log.getBoundingClientRect();
  return [.../** @type {NodeListOf<HTMLElement>} */ (log.querySelectorAll('.item'))].filter((item) => {
    const { top, bottom, height } = item.getBoundingClientRect();
    const shown = Math.min(bottom, view.bottom) - Math.max(top, view.top);
    return shown > 0 && shown >= Math.min(height, view.height * SHOWN_SHARE) - TOLERANCE_PIXELS;
  });
}

/**
 * The orders of the first unread message and the first unread mention above the view, and the counts below it.
 * Where items are loaded they decide, because the daemon's report follows them with a delay.
 * @param {Loaded} loaded
 * @param {News} news
 * @param {string} top the order of the first item in view
 * @param {string} bottom that of the last
 */
export function outOfView({ items, moreOlder, moreNewer }, news, top, bottom) {
  const unread = items.filter((item) => item.unread && !item.addition);
  /** @type {(reported: string | undefined, among: Item[]) => string | undefined} */
  const first = (reported, among) =>
    moreOlder && reported && reported < items[0].order ? reported : among.find((item) => item.order < top)?.order;
  const calls = unread.filter((item) => item.mentionsYou);
  const above = { first: first(news.firstUnread, unread), mention: first(news.firstMention, calls) };
  if (moreNewer) {
    // The report does not tell how many are on either side.
    const below = { count: above.first ? 0 : (news.unread ?? 0), mentions: above.mention ? 0 : (news.mentions ?? 0) };
    return { above, below };
  }
  /** @type {(among: Item[]) => number} */
  const texts = (among) => among.filter((item) => item.order > bottom && !item.continues).length;
  return { above, below: { count: texts(unread), mentions: texts(calls) } };
}
