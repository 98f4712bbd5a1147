package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NodeId;
import java.util.Set;

/**
 * The part of one feed that a store may drop.
 *
 * @param author the feed's author
 * @param base the number from which the feed is complete; 0 to drop the whole feed
 * @param kept the numbers of the older entries to keep; the first entry is kept in any case
 */
public record Pruning(NodeId author, long base, Set<Long> kept) {
    public Pruning {
        kept = Set.copyOf(kept);
    }

    /** Drops the whole feed. */
    public static Pruning all(NodeId author) {
        return new Pruning(author, 0, Set.of());
    }

    boolean isAll() {
        return base == 0;
    }
}
