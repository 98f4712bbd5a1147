package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryKinds;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.inquiry.Activity.Line;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A page of ledger entries, ordered by time.
 *
 * @param total how many entries match the filter, across all pages
 * @param items the entries on this page
 * @param next the last entry of this page if more follow; the next page begins {@link Query#after} it
 * @param earlier the first entry of this page if more precede it; their page ends {@link Query#before} it
 * @param reports what the coordinator said in the time that this page covers
 */
public record LedgerPage(
        int total,
        List<Item> items,
        @Nullable EntryRef next,
        @Nullable EntryRef earlier,
        List<CoordinatorReports.Report> reports) {
    public static final int DEFAULT_LIMIT = 100;
    public static final int MAX_LIMIT = 1_000;

    /**
     * Selects entries; a null or empty condition matches everything.
     *
     * @param author only entries by this node
     * @param kind only entries of this kind
     * @param about only entries by or about the member, guest or host of this name
     * @param topics only entries with one of these
     * @param since not earlier than this
     * @param until not later than this
     * @param withRoutine whether to include what agents write by themselves while all is well
     * @param withCutOff whether to include the entries of void nodes, and those beyond the cut of a revocation
     */
    public record Filter(
            @Nullable NodeId author,
            @Nullable Integer kind,
            @Nullable String about,
            Set<EntryTopic> topics,
            @Nullable Instant since,
            @Nullable Instant until,
            boolean withRoutine,
            boolean withCutOff) {
        private boolean fits(CoordinatorReports.Report report, Activity activity) {
            return author == null
                    && kind == null
                    && (topics.isEmpty() || topics.contains(EntryTopic.AVAILABILITY))
                    && (since == null || !report.time().isBefore(since))
                    && (until == null || !report.time().isAfter(until))
                    && (about == null || activity.nodesCalled(about).contains(report.member()));
        }

        private boolean fits(Line line, Activity activity) {
            Entry entry = line.entry();
            return (author == null || author.equals(entry.author()))
                    && (kind == null || kind == entry.kind())
                    && (topics.isEmpty()
                            || !Collections.disjoint(topics, line.happening().topics()))
                    && (since == null || !activity.times().at(entry).isBefore(since))
                    && (until == null || activity.times().isUntil(entry, until))
                    && (withRoutine || !line.happening().isRoutine())
                    && (withCutOff || !activity.isCutOff(line));
        }
    }

    /**
     * Selects a page of the matching entries.
     *
     * @param after later in order than this entry
     * @param before earlier in order than this entry
     * @param newest whether to return the last matches instead of the first
     * @param limit the maximum number of entries
     */
    public record Query(
            Filter filter,
            @Nullable EntryRef after,
            @Nullable EntryRef before,
            boolean newest,
            int limit) {
        public Query {
            if (limit < 1 || limit > MAX_LIMIT) {
                throw new IllegalArgumentException("a page has 1 to " + MAX_LIMIT + " entries, not " + limit);
            }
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
     * @param fact the name of its {@code Topic}, if it states a fact that this version knows
     * @param isRoutine see {@link Filter#withRoutine}
     * @param counts false if the ledger disregards it; the text then says why
     */
    public record Item(
            EntryRef entry,
            Instant time,
            String authorName,
            String kind,
            String text,
            @Nullable String fact,
            List<EntryTopic> topics,
            boolean isRoutine,
            boolean counts) {}

    /** A query names something that the ledger does not hold. */
    public static final class NotHeldException extends IllegalArgumentException {
        private final String part;

        NotHeldException(String part, String message) {
            super(message);
            this.part = part;
        }

        /** {@code about}, {@code after} or {@code before} */
        public String part() {
            return part;
        }
    }

    /**
     * The page that matches the query.
     *
     * @throws NotHeldException for an unknown name or entry
     */
    public static LedgerPage of(LedgerCopy ledger, Query query) {
        return of(ledger, query, Map.of());
    }

    /** The same, with the coordinator's reports in these accounts. */
    public static LedgerPage of(LedgerCopy ledger, Query query, Map<NodeId, Account> accounts) {
        Activity activity = new Activity(ledger);
        List<Line> lines = activity.lines();
        Filter filter = query.filter;
        Predicate<Line> about = filter.about == null ? line -> true : activity.about(filter.about);
        int[] fitting = IntStream.range(0, lines.size())
                .filter(place -> filter.fits(lines.get(place), activity) && about.test(lines.get(place)))
                .toArray();
        int first = query.after == null ? 0 : countBelow(fitting, placeOf(query.after, "after", lines) + 1);
        int end = query.before == null ? fitting.length : countBelow(fitting, placeOf(query.before, "before", lines));
        int from = query.newest || query.before != null ? Math.max(first, end - query.limit) : first;
        int to = Math.min(end, from + query.limit);
        List<Item> items = IntStream.range(from, to)
                .mapToObj(index -> item(lines.get(fitting[index]), activity))
                .toList();
        Instant after = from == 0
                ? Instant.MIN
                : activity.times().at(lines.get(fitting[from - 1]).entry());
        Instant until = to == fitting.length
                ? Instant.MAX
                : items.isEmpty() ? Instant.MIN : items.getLast().time();
        return new LedgerPage(
                fitting.length,
                items,
                items.isEmpty() || to == fitting.length ? null : items.getLast().entry(),
                items.isEmpty() || from == 0 ? null : items.get(0).entry(),
                CoordinatorReports.in(accounts)
                        .filter(report -> report.time().isAfter(after)
                                && !report.time().isAfter(until)
                                && filter.fits(report, activity))
                        .toList());
    }

    static Item item(Line line, Activity activity) {
        Entry entry = line.entry();
        Event.Stated fact = line.fact();
        return new Item(
                entry.ref(),
                activity.times().at(entry),
                activity.nameOf(entry.author()),
                EntryKinds.word(entry.kind()),
                activity.text(line),
                fact == null || FactKind.of(fact) == FactKind.UNKNOWN ? null : fact.topic(),
                line.happening().topics().stream().sorted().toList(),
                line.happening().isRoutine(),
                line.objection() == null);
    }

    private static int placeOf(EntryRef entry, String part, List<Line> lines) {
        return IntStream.range(0, lines.size())
                .filter(place -> lines.get(place).entry().ref().equals(entry))
                .findFirst()
                .orElseThrow(() -> new NotHeldException(part, "there is no entry " + entry + " here"));
    }

    private static int countBelow(int[] places, int place) {
        return (int) IntStream.of(places).filter(each -> each < place).count();
    }
}
