package dev.weft.controlplane.feed;

import dev.weft.controlplane.feed.FeedRules.Release;
import dev.weft.controlplane.feed.FeedRules.Weight;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
 *   named by that checkpoint, or by the old ones          yes
 *   permanent or not expired, by its {@link Weight}        yes
 *   the newest {@link Weight#LATEST}                      yes
 *   contradicts another one that is held                  yes
 *   else                                                  no: the author has released it
 * </pre>
 */
final class Extent {
    private static final Release NOTHING = new Release(Set.of(), false, 0, 0);

    private final NavigableMap<Long, List<Entry>> held;
    private final FeedRules rules;
    private final Cut cut;
    /** The entries named by the cut; null if the cut is only a number, or some of them are not held. */
    private final @Nullable Set<Entry> named;

    private final @Nullable Entry base;
    private final Release release;
    private final OldCheckpoints old;
    private final boolean isTrusted;
    /** The number beyond which no decision lasts, because the author has too many. */
    private final long lastDecision;

    private final @Nullable Entry latest;

    private Extent(Extent same, NavigableMap<Long, List<Entry>> held, FeedRules rules, @Nullable Entry latest) {
        this.held = held;
        this.rules = rules;
        this.cut = same.cut;
        this.named = same.named;
        this.base = same.base;
        this.release = same.release;
        this.old = same.old;
        this.isTrusted = same.isTrusted;
        this.lastDecision = same.lastDecision;
        this.latest = latest;
    }

    /**
     * Scans all held entries.
     *
     * @param held entries by number; those with the same number in {@link Feed#ORDER}
     */
    Extent(NavigableMap<Long, List<Entry>> held, FeedRules rules, Cut cut) {
        this.held = held;
        this.rules = rules;
        this.cut = cut;
        named = cut.named(held).orElse(null);
        isTrusted = rules.isTrusted(held.getOrDefault(1L, List.of()));
        base = newest(cut.last(), entry -> rules.release(entry).isPresent());
        release = base == null ? NOTHING : rules.release(base).orElseThrow();
        old = OldCheckpoints.of(held, rules, newest(base(), entry -> OldCheckpoints.isOne(entry, rules)));
        latest = newest(last(), entry -> weightOf(entry) == Weight.LATEST);
        lastDecision = isTrusted || base == null
                ? Long.MAX_VALUE
                : Feed.select(held, entry -> weightOf(entry) == Weight.DECISION && !old.follow(entry)).stream()
                        .skip(rules.maxDecisions())
                        .mapToLong(beyond -> beyond.sequence() - 1)
                        .findFirst()
                        .orElse(Long.MAX_VALUE);
    }

    Weight weightOf(Entry entry) {
        return rules.weightOf(entry, isTrusted);
    }

    private @Nullable Entry newest(long upTo, Predicate<Entry> wanted) {
        for (List<Entry> same : held.headMap(upTo, true).descendingMap().values()) {
            for (int i = same.size() - 1; i >= 0; i--) {
                if (mayCount(same.get(i)) && wanted.test(same.get(i))) {
                    return same.get(i);
                }
            }
        }
        return null;
    }

    /**
     * The last number that counts without a newer checkpoint. An exact cut is exempt, because the entries it names may
     * predate the limit.
     */
    private long last() {
        long from = base();
        return !cut.isExact() && cut.last() - from > rules.reach() ? from + rules.reach() : cut.last();
    }

    /** Returns the extent after adding an entry that is later than all others and releases none of them. */
    Extent with(Entry last) {
        return weightOf(last) == Weight.LATEST ? new Extent(this, held, rules, last) : this;
    }

    /** The same extent for a copy of the held entries. */
    Extent over(NavigableMap<Long, List<Entry>> copy, FeedRules itsRules) {
        return new Extent(this, copy, itsRules, latest);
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
                ? entry.sequence() <= last() && (alwaysCounts(entry) || isLatest(entry) || isContested(entry))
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
        return isTooFar(entry.sequence()) && rules.release(entry).isEmpty();
    }

    boolean isTooFar(long sequence) {
        return sequence > last() && sequence <= cut.last();
    }

    /** Whether it counts whichever other entries are held. */
    boolean alwaysCounts(Entry entry) {
        return entry.sequence() == 1
                || entry.sequence() > base()
                || base == null
                || old.kept().contains(entry.sequence())
                || isPermanent(entry)
                || (!release.isOld() && release.kept().contains(entry.sequence()) && !old.follow(entry))
                || (weightOf(entry) == Weight.EXPIRING
                        && !old.follow(entry)
                        && rules.expiry(entry) >= release.expiredBefore())
                || (Feed.ORDER.compare(entry, base) >= 0 && rules.release(entry).isPresent())
                || old.isNewest(entry, rules)
                || cut.isOlder(entry);
    }

    private boolean isPermanent(Entry entry) {
        Weight weight = weightOf(entry);
        return weight == Weight.FINAL
                || (weight == Weight.DECISION
                        && (old.follow(entry)
                                ? old.kept().contains(entry.sequence())
                                : entry.sequence() <= lastDecision));
    }

    /** Whether adding the entry among the others changes nothing about those. */
    boolean standsApart(Entry entry) {
        return isTrusted && entry.sequence() < base() && isPermanent(entry);
    }

    boolean isTrusted() {
        return isTrusted;
    }

    /** How many permanent entries are held below that number. */
    long lasting(long below) {
        return Feed.select(held.headMap(below, false), this::isPermanent).size();
    }

    private boolean isLatest(Entry entry) {
        return latest != null && entry.equals(latest);
    }

    private boolean isLater(Entry entry) {
        return weightOf(entry) == Weight.LATEST && (latest == null || Feed.ORDER.compare(entry, latest) > 0);
    }

    /** Whether entries are missing that the newest checkpoint says are there. */
    boolean hasHoles() {
        return release.isOld() ? lacksOldKept() : base != null && lasting(base()) < release.lasting();
    }

    boolean lacksOldKept() {
        return !held.keySet().containsAll(old.kept());
    }

    /** See {@link OldCheckpoints#links}. */
    List<Entry> oldCheckpoints() {
        return old.links();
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
