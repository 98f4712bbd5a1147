package dev.weft.controlplane.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of an author's entries count, given the held entries and a cut. Entries that do not count have no
 * effect on the result, so nodes agree whether or not they have pruned them.
 *
 * <pre>
 *   not named by an exact cut, all of which is held       no
 *   named by it                                           yes
 *   beyond the cut                                        no
 *   further after the checkpoint than {@link FeedRules#reach}   no
 *   the first                                             yes
 *   newer than the newest checkpoint up to the cut        yes
 *   named by that checkpoint, or by one that it names     yes
 *   {@link FeedRules.Weight#FINAL}                        yes
 *   the newest {@link FeedRules.Weight#LATEST}            yes
 *   contradicts another one that is held                  yes
 *   else                                                  no: the author has released it
 * </pre>
 */
final class Extent {
    /**
     * The maximum number of linked checkpoints. When one checkpoint cannot list all kept entries, it names the previous
     * one.
     */
    static final int MAX_LINKS = 16;

    private final NavigableMap<Long, List<Entry>> held;
    private final FeedRules rules;
    private final Cut cut;
    /** The entries named by the cut; null if the cut is only a number, or some of them are not held. */
    private final @Nullable Set<Entry> named;

    private final @Nullable Entry base;
    /** The newest checkpoint, and then each that is linked to it. */
    private final List<FeedSet.Link> links;

    private final @Nullable Entry latest;

    private Extent(
            NavigableMap<Long, List<Entry>> held,
            FeedRules rules,
            Cut cut,
            @Nullable Set<Entry> named,
            @Nullable Entry base,
            List<FeedSet.Link> links,
            @Nullable Entry latest) {
        this.held = held;
        this.rules = rules;
        this.cut = cut;
        this.named = named;
        this.base = base;
        this.links = links;
        this.latest = latest;
    }

    /**
     * Computes the extent by scanning all held entries.
     *
     * @param held entries by number; those with the same number in {@link Feed#ORDER}
     */
    static Extent of(NavigableMap<Long, List<Entry>> held, FeedRules rules, Cut cut) {
        Set<Entry> named = cut.named(held).orElse(null);
        Predicate<Entry> mayCount = entry -> named == null || named.contains(entry);
        Entry base = newest(held, cut.last(), entry -> mayCount.test(entry) && isCheckpoint(rules, entry));
        Entry latest = newest(
                held,
                last(rules, cut, base),
                entry -> mayCount.test(entry) && weightOf(entry, held, rules) == FeedRules.Weight.LATEST);
        return new Extent(held, rules, cut, named, base, links(held, rules, base), latest);
    }

    private static FeedRules.Weight weightOf(Entry entry, NavigableMap<Long, List<Entry>> held, FeedRules rules) {
        return rules.weightOf(entry, held.getOrDefault(1L, List.of()));
    }

    private static boolean isCheckpoint(FeedRules rules, Entry entry) {
        return rules.keeps(entry).isPresent();
    }

    private static @Nullable Entry newest(NavigableMap<Long, List<Entry>> held, long upTo, Predicate<Entry> wanted) {
        for (List<Entry> same : held.headMap(upTo, true).descendingMap().values()) {
            for (int i = same.size() - 1; i >= 0; i--) {
                if (wanted.test(same.get(i))) {
                    return same.get(i);
                }
            }
        }
        return null;
    }

    private static List<FeedSet.Link> links(
            NavigableMap<Long, List<Entry>> held, FeedRules rules, @Nullable Entry newest) {
        List<FeedSet.Link> links = new ArrayList<>();
        Entry link = newest;
        while (link != null && links.size() < MAX_LINKS) {
            long before = link.sequence();
            Set<Long> named = rules.keeps(link).orElse(Set.of());
            links.add(new FeedSet.Link(link, named));
            link = named.stream()
                    .filter(number -> number < before)
                    .flatMap(number -> held.getOrDefault(number, List.of()).stream())
                    .filter(entry -> isCheckpoint(rules, entry))
                    .max(Feed.ORDER)
                    .orElse(null);
        }
        return List.copyOf(links);
    }

    /**
     * The last number that counts without a newer checkpoint. An exact cut is exempt, because the entries it names may
     * predate the limit.
     */
    private static long last(FeedRules rules, Cut cut, @Nullable Entry base) {
        long from = base == null ? 1 : base.sequence();
        return !cut.isExact() && cut.last() - from > rules.reach() ? from + rules.reach() : cut.last();
    }

    /** Returns the extent after adding an entry that is later than all others and releases none of them. */
    Extent with(Entry last) {
        boolean isLatest = weightOf(last, held, rules) == FeedRules.Weight.LATEST;
        return isLatest ? new Extent(held, rules, cut, named, base, links, last) : this;
    }

    /** The same extent for a copy of the held entries. */
    Extent over(NavigableMap<Long, List<Entry>> copy, FeedRules itsRules) {
        return new Extent(copy, itsRules, cut, named, base, links, latest);
    }

    /** The number of the newest checkpoint; 1 when there is none. */
    long base() {
        return base == null ? 1 : base.sequence();
    }

    boolean isBase(Entry entry) {
        return base != null && entry.equals(base);
    }

    Optional<Entry> latest() {
        return Optional.ofNullable(latest);
    }

    /** Whether a held entry counts. */
    boolean counts(Entry entry) {
        return named == null
                ? entry.sequence() <= last(rules, cut, base)
                        && (alwaysCounts(entry) || isLatest(entry) || isContested(entry))
                : named.contains(entry);
    }

    /** Whether an entry that is not held would count. */
    boolean wouldCount(Entry entry) {
        return named == null
                && entry.sequence() <= cut.last()
                && !isTooFar(entry)
                && (alwaysCounts(entry)
                        || isContested(entry)
                        || isLater(entry)
                        // The cut may name it although a checkpoint on another branch has released it.
                        || (cut.isExact() && entry.sequence() >= cut.first()));
    }

    /** Whether the entry is so far past the newest checkpoint that it could count only after another checkpoint. */
    boolean isTooFar(Entry entry) {
        return isTooFar(entry.sequence()) && !isCheckpoint(rules, entry);
    }

    boolean isTooFar(long sequence) {
        return sequence > last(rules, cut, base) && sequence <= cut.last();
    }

    private boolean alwaysCounts(Entry entry) {
        return entry.sequence() == 1
                || entry.sequence() > base()
                || base == null
                || entry.equals(base)
                || isKept(entry.sequence())
                || cut.isOlder(entry)
                || rules.isFinal(entry, held.getOrDefault(1L, List.of()))
                || (Feed.ORDER.compare(entry, base) > 0 && rules.keeps(entry).isPresent());
    }

    private boolean isLatest(Entry entry) {
        return latest != null && entry.equals(latest);
    }

    private boolean isLater(Entry entry) {
        return weightOf(entry, held, rules) == FeedRules.Weight.LATEST
                && (latest == null || Feed.ORDER.compare(entry, latest) > 0);
    }

    /** Whether the newest checkpoint keeps that older number, directly or through linked checkpoints. */
    boolean isKept(long sequence) {
        for (FeedSet.Link link : links) {
            if (link.kept().contains(sequence)) {
                return true;
            }
        }
        return false;
    }

    /** Whether every entry that the checkpoints keep is held. */
    boolean holdsAllKept() {
        return links.stream().allMatch(link -> held.keySet().containsAll(link.kept()));
    }

    Set<Long> kept() {
        return links.stream().flatMap(link -> link.kept().stream()).collect(Collectors.toSet());
    }

    List<FeedSet.Link> links() {
        return links;
    }

    /** Whether an exact cut has settled which entries count, regardless of any others. */
    boolean isSettled() {
        return named != null;
    }

    /** Whether the entry could count, meaning that no held entry rules it out. The entry itself need not be held. */
    boolean mayCount(Entry entry) {
        return named == null ? entry.sequence() <= cut.last() : named.contains(entry);
    }

    /**
     * Whether the entry proves a fork because another held entry claims its position. Once the extent is settled, only
     * conflicting first entries do.
     */
    boolean isContested(Entry entry) {
        return (named == null || entry.sequence() == 1) && hasSibling(entry);
    }

    private boolean hasSibling(Entry entry) {
        for (Entry other : held.getOrDefault(entry.sequence(), List.of())) {
            if (!other.equals(entry) && other.hasSamePrevious(entry)) {
                return true;
            }
        }
        return false;
    }

    List<Entry> counting() {
        return Feed.select(held.headMap(cut.last(), true), this::counts);
    }

    /**
     * Whether every entry from the newest checkpoint (or the first entry) up to the cut is held. For an exact cut,
     * whether every named entry is held.
     */
    boolean isWhole() {
        if (cut.isExact()) {
            return named != null;
        }
        long sequence = cut.last();
        List<Entry> at = held.getOrDefault(sequence, List.of());
        while (!at.isEmpty() && sequence > base()) {
            List<Entry> next = at;
            sequence--;
            at = held.getOrDefault(sequence, List.of()).stream()
                    .filter(before -> next.stream().anyMatch(entry -> entry.follows(before)))
                    .toList();
        }
        return !at.isEmpty() && (base == null || cut.last() == sequence || at.contains(base));
    }
}
