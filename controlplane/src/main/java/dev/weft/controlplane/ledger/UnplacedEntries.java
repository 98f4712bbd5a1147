package dev.weft.controlplane.ledger;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Recent entries that did not fit into their feed. One side of a fork in pruned history proves nothing and cannot be
 * placed; once the other side arrives, the two prove the fork.
 */
final class UnplacedEntries {
    /** Limit per author; the entries that prove a fork are sent consecutively. */
    static final int MAX_PER_AUTHOR = FeedSet.MAX_BRANCHES;

    static final int MAX_AUTHORS = 256;

    private final Map<NodeId, SequencedSet<Entry>> byAuthor = new LruMap<>(MAX_AUTHORS);

    /** Remembers the entry for a while; the caller that later retrieves it checks its signature. */
    void remember(Entry entry) {
        SequencedSet<Entry> last = byAuthor.computeIfAbsent(entry.author(), author -> new LinkedHashSet<>());
        last.add(entry);
        if (last.size() > MAX_PER_AUTHOR) {
            last.removeFirst();
        }
    }

    /** Forgets an entry that its author did not sign. */
    void forget(Entry forged) {
        byAuthor.getOrDefault(forged.author(), new LinkedHashSet<>()).remove(forged);
    }

    /**
     * The entries that prove a fork together with this one: either one that claims the same position, or so many with
     * the same number, whatever their predecessors, that the author has forked too often.
     *
     * @param held the entries with that number that are in the feed
     */
    List<Entry> of(Entry entry, List<Entry> held) {
        List<Entry> same = byAuthor.getOrDefault(entry.author(), new LinkedHashSet<>()).stream()
                .filter(other -> other.sequence() == entry.sequence() && !other.equals(entry) && !held.contains(other))
                .toList();
        return same.stream()
                .filter(entry::hasSamePrevious)
                .findFirst()
                .map(List::of)
                .orElse(held.size() + same.size() < FeedSet.MAX_BRANCHES ? List.of() : same);
    }
}
