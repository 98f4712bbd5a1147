package dev.weft.controlplane.feed;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The point at which a feed ends. With only a number, anyone holding the author's key could write different entries up
 * to it. An exact cut therefore names the entries that count: a chain, identified by its last entry, whose hash covers
 * all its predecessors, and each {@code older} entry that the chain no longer reaches because the author has released
 * the entries in between.
 *
 * @param last number of the last entry that counts
 * @param hash first 8 bytes of that entry's hash
 * @param first number of the chain's first entry; 0 if the cut specifies only {@code last}
 * @param older first 8 bytes of the hash of each entry that counts before the chain, except the feed's first entry
 */
public record Cut(long last, long hash, long first, List<Long> older) {
    /** The number of {@code older} hashes that fit in one entry. */
    public static final int MAX_OLDER = 100;

    /** The maximum number of entries that a cut spans. */
    public static final int MAX_PARTS = 24;

    /** Everything counts. */
    public static final Cut NONE = at(Long.MAX_VALUE);

    /** Everything up to that number counts. */
    public static Cut at(long last) {
        return new Cut(last, 0, 0, List.of());
    }

    /**
     * Returns the exact cut under which only the given entries count.
     *
     * @param counting in {@link Feed#ORDER}, not empty
     * @param toName selects among the entries before the chain, the most important first
     */
    static Cut of(List<Entry> counting, UnaryOperator<List<Entry>> toName) {
        long last = counting.getLast().sequence();
        // A clone or a key thief wrote its entry later than the genuine one.
        Entry end = counting.stream()
                .filter(entry -> entry.sequence() == last)
                .min(Comparator.comparingLong(Entry::time))
                .orElseThrow();
        Entry first = end;
        for (int i = counting.size() - 1; i >= 0; i--) {
            first = first.follows(counting.get(i)) ? counting.get(i) : first;
        }
        long from = first.sequence();
        List<Entry> before = counting.stream()
                .filter(entry -> entry.sequence() > 1 && entry.sequence() < from)
                .toList();
        return new Cut(
                last,
                end.shortHash(),
                from,
                toName.apply(before).stream()
                        .limit((long) MAX_PARTS * MAX_OLDER)
                        .map(Entry::shortHash)
                        .toList());
    }

    /** How many entries must at least be held for the cut to name them all. */
    long minEntries() {
        return isExact() ? older.size() + last - first + 1 : Long.MAX_VALUE;
    }

    /** Whether the cut names the entries that count. */
    public boolean isExact() {
        return first > 0;
    }

    /** Whether the cut names the entry in {@code older}. */
    boolean isOlder(Entry entry) {
        return entry.sequence() < first && older.contains(entry.shortHash());
    }

    /** Returns the entries that the cut names; empty while any of them is missing. */
    Optional<Set<Entry>> named(NavigableMap<Long, List<Entry>> held) {
        if (!isExact()) {
            return Optional.empty();
        }
        Entry at = held.getOrDefault(last, List.of()).stream()
                .filter(entry -> entry.shortHash() == hash)
                .findFirst()
                .orElse(null);
        Set<Entry> named = new HashSet<>(held.getOrDefault(1L, List.of()));
        while (at != null && at.sequence() > first) {
            named.add(at);
            at = before(at, held);
        }
        if (at == null) {
            return Optional.empty();
        }
        named.add(at);
        Set<Long> missing = new HashSet<>(older);
        held.headMap(first, false)
                .values()
                .forEach(same -> same.stream()
                        .filter(entry -> missing.remove(entry.shortHash()))
                        .forEach(named::add));
        return missing.isEmpty() ? Optional.of(named) : Optional.empty();
    }

    private static @Nullable Entry before(Entry entry, NavigableMap<Long, List<Entry>> held) {
        for (Entry earlier : held.getOrDefault(entry.sequence() - 1, List.of())) {
            if (entry.follows(earlier)) {
                return earlier;
            }
        }
        return null;
    }
}
