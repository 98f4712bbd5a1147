package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryKinds;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of ledger entries, ordered by time.
 *
 * @param total how many entries match the query, across all pages
 * @param items the entries on this page
 * @param next the last entry of this page if more follow; the next page begins {@link Query#after} it
 */
public record LedgerPage(
        int total, List<Item> items, @Nullable EntryRef next) {
    public static final int DEFAULT_LIMIT = 100;
    public static final int MAX_LIMIT = 1_000;

    /**
     * Selects entries; a null filter matches everything.
     *
     * @param author only entries by this node
     * @param kind only entries of this kind
     * @param at not later than this
     * @param after later in order than this entry
     * @param newest whether to return the last matches instead of the first
     * @param limit the maximum number of entries
     */
    public record Query(
            @Nullable NodeId author,
            @Nullable Integer kind,
            @Nullable Instant at,
            @Nullable EntryRef after,
            boolean newest,
            int limit) {
        public Query {
            if (limit < 1 || limit > MAX_LIMIT) {
                throw new IllegalArgumentException("a page has 1 to " + MAX_LIMIT + " entries, not " + limit);
            }
        }

        private boolean fits(Entry entry, EntryTimes times) {
            return (author == null || author.equals(entry.author()))
                    && (kind == null || kind == entry.kind())
                    && (at == null || times.isUntil(entry, at));
        }
    }

    /**
     * One entry.
     *
     * @param entry its reference
     * @param time see {@link EntryTimes}
     * @param authorName the author's current name
     * @param kind see {@link EntryKinds}
     * @param text a human-readable sentence whose subject, the author, is omitted
     */
    public record Item(EntryRef entry, Instant time, String authorName, String kind, String text) {}

    /**
     * The page that matches the query.
     *
     * @throws IllegalArgumentException when {@link Query#after} is not held
     */
    public static LedgerPage of(LedgerCopy ledger, Query query) {
        EntryTimes times = EntryTimes.of(ledger.entries());
        Comparator<Entry> order = times.order();
        List<Entry> fitting = ledger.entries().stream()
                .filter(entry -> query.fits(entry, times))
                .sorted(order)
                .toList();
        int from =
                query.newest ? Math.max(0, fitting.size() - query.limit) : begin(ledger, fitting, query.after, order);
        int to = Math.min(fitting.size(), from + query.limit);
        EntryText text = new EntryText(ledger::nameOf);
        List<Item> items = fitting.subList(from, to).stream()
                .map(entry -> new Item(
                        entry.ref(),
                        times.at(entry),
                        ledger.nameOf(entry.author()),
                        EntryKinds.word(entry.kind()),
                        text.of(EventCodec.decode(entry))))
                .toList();
        return new LedgerPage(
                fitting.size(), items, to < fitting.size() ? fitting.get(to - 1).ref() : null);
    }

    private static int begin(
            LedgerCopy ledger, List<Entry> fitting, @Nullable EntryRef after, Comparator<Entry> order) {
        if (after == null) {
            return 0;
        }
        Entry last = ledger.entries().stream()
                .filter(entry -> entry.ref().equals(after))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no entry " + after + " here"));
        return (int) fitting.stream()
                .takeWhile(entry -> order.compare(entry, last) <= 0)
                .count();
    }

    /** The entries not later than a time, the oldest first. */
    static List<Entry> until(LedgerCopy ledger, Instant at) {
        EntryTimes times = EntryTimes.of(ledger.entries());
        return ledger.entries().stream()
                .filter(entry -> times.isUntil(entry, at))
                .sorted(times.order())
                .toList();
    }
}
