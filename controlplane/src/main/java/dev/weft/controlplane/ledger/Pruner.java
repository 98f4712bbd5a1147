package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.trust.Trust;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Drops entries that their authors have released, to keep the ledger bounded. Feeds that were cut are never pruned. */
final class Pruner {
    private static final long SHORTEST_PAST_MILLIS = 600_000;

    private final FeedSet feeds;
    private final Trust trust;
    private final long wallMillis;
    private final EntryTimes times;
    private final Map<NodeId, Pruning> dropped = new TreeMap<>();

    /**
     * Creates a pruner for a single run.
     *
     * @param wallMillis by the {@link dev.weft.controlplane.time.AgeClock}
     */
    Pruner(FeedSet feeds, Trust trust, EntryTimes times, long wallMillis) {
        this.feeds = feeds;
        this.trust = trust;
        this.wallMillis = wallMillis;
        this.times = times;
    }

    /**
     * Drops entries released by checkpoints older than {@code retentionMillis}, and by newer ones while too many
     * entries remain: a flapping host causes thousands of entries an hour.
     *
     * @return the feeds that shrank, and what is left of each
     */
    List<Pruning> prune(long retentionMillis) {
        long kept = retentionMillis;
        drop(kept);
        List.copyOf(feeds.authors()).forEach(this::pruneCrowded);
        while (feeds.entryCount() > LedgerLimits.MAX_PAST_ENTRIES && kept > 0) {
            kept = kept < SHORTEST_PAST_MILLIS ? 0 : kept / 2;
            drop(kept);
        }
        return List.copyOf(dropped.values());
    }

    /**
     * If one author has enough entries to fill memory on its own, drops the older half, as far as the author has
     * released them.
     */
    Optional<Pruning> pruneCrowded(NodeId author) {
        if (feeds.heldCount(author) <= LedgerLimits.MAX_PAST_ENTRIES_PER_AUTHOR
                || feeds.heldCount(author) - feeds.lasting(author) <= LedgerLimits.MAX_PAST_ENTRIES_PER_AUTHOR) {
            return Optional.empty();
        }
        List<Entry> entries = feeds.range(author, 2, Long.MAX_VALUE);
        Entry base = null;
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            base = Checkpoints.isOne(entry) ? entry : base;
            if (base != null && entries.size() - i <= LedgerLimits.MAX_PAST_ENTRIES_PER_AUTHOR / 2) {
                break;
            }
        }
        drop(author, base);
        return Optional.ofNullable(dropped.get(author));
    }

    private void drop(long retentionMillis) {
        for (NodeId author : List.copyOf(feeds.authors())) {
            if (!trust.fate(author).isCut()) {
                feeds.range(author, 2, feeds.base(author)).reversed().stream()
                        .filter(entry -> Checkpoints.isOne(entry)
                                && (retentionMillis == 0
                                        || times.at(entry).toEpochMilli() < wallMillis - retentionMillis))
                        .findFirst()
                        .ifPresent(base -> drop(author, base));
            }
        }
    }

    private void drop(NodeId author, @Nullable Entry base) {
        if (base != null && !trust.fate(author).isCut() && feeds.prune(author, base.sequence())) {
            trust.pruned(author);
            dropped.put(author, feeds.remains(author, base.sequence()));
        }
    }
}
