package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tracks the feeds sent to or offered by the coordinator, to detect exchanges that have no effect. It is no accident if
 * a feed's digest is unchanged after {@link #MAX_EXCHANGES} exchanges: a side that was merely restored from an old copy
 * accepts the entries the first time.
 */
final class FruitlessExchanges {
    static final int MAX_EXCHANGES = 3;

    private static final int MAX_FEEDS = 20_000;

    private final Map<NodeId, Exchanged> byFeed = new HashMap<>();

    private record Exchanged(long digest, int times) {}

    /** Records an apparently successful exchange of the feed. */
    void exchanged(NodeId feed, long digest) {
        Exchanged before = byFeed.get(feed);
        int times = before != null && before.digest() == digest ? before.times() : 0;
        if (before != null || byFeed.size() < MAX_FEEDS) {
            byFeed.put(feed, new Exchanged(digest, times + 1));
        }
    }

    /** Returns the authors whose feeds still differ after {@link #MAX_EXCHANGES} exchanges. */
    SortedSet<NodeId> stillDiffering(Map<NodeId, Long> stillDifferent) {
        TreeSet<NodeId> stillDiffering = new TreeSet<>();
        stillDifferent.forEach((feed, digest) -> {
            Exchanged exchanged = byFeed.get(feed);
            if (exchanged != null && exchanged.digest() == digest && exchanged.times() >= MAX_EXCHANGES) {
                stillDiffering.add(feed);
            }
        });
        return stillDiffering;
    }

    void clear() {
        byFeed.clear();
    }
}
