package dev.weft.controlplane.feed;

import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of one feed that a store may drop.
 *
 * @param author the feed's author
 * @param base the number from which the feed is complete; 0 to drop the whole feed
 * @param kept the numbers of the older entries to keep; the first entry is kept in any case
 * @param dropped entries to drop whatever their numbers, before any of the same write are added
 */
public record Pruning(NodeId author, long base, Set<Long> kept, List<Entry> dropped) {
    public Pruning {
        kept = Set.copyOf(kept);
        dropped = List.copyOf(dropped);
    }

    public Pruning(NodeId author, long base, Set<Long> kept) {
        this(author, base, kept, List.of());
    }

    /** The same, and these entries go too. */
    public Pruning dropping(List<Entry> more) {
        return new Pruning(
                author,
                base,
                kept,
                Stream.concat(dropped.stream(), more.stream()).toList());
    }

    /** Drops the whole feed. */
    public static Pruning all(NodeId author) {
        return new Pruning(author, 0, Set.of());
    }

    boolean isAll() {
        return base == 0;
    }
}
