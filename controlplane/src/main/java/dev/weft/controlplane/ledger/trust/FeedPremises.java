package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The feeds as one settlement of {@link Ownership} reads them. It notes the answers that any entry could change, a few
 * for each cut of an owner, because checking them takes far less than settling again.
 */
final class FeedPremises {
    private final FeedSet feeds;
    private final Map<Part, Boolean> whole = new HashMap<>();
    private final Map<Part, Boolean> fullOfForks = new HashMap<>();
    private final Map<NodeId, Optional<Entry>> firsts = new HashMap<>();

    private record Part(NodeId author, Cut cut) {}

    FeedPremises(FeedSet feeds) {
        this.feeds = feeds;
    }

    /** An exact cut goes by its number until all that it names is held, and by those names from then on. */
    boolean mayCount(Entry entry, Cut cut) {
        if (cut.isExact()) {
            whole.computeIfAbsent(new Part(entry.author(), cut), this::isWhole);
        }
        return feeds.mayCount(entry, cut);
    }

    boolean isFullOfForks(NodeId author, long upTo) {
        return fullOfForks.computeIfAbsent(new Part(author, Cut.at(upTo)), this::hasTooManyForks);
    }

    Optional<Entry> first(NodeId author) {
        return firsts.computeIfAbsent(author, feeds::first);
    }

    boolean stillHold() {
        return whole.entrySet().stream().allMatch(noted -> noted.getValue() == isWhole(noted.getKey()))
                && fullOfForks.entrySet().stream()
                        .allMatch(noted -> noted.getValue() == hasTooManyForks(noted.getKey()))
                && firsts.entrySet().stream().allMatch(noted -> noted.getValue().equals(feeds.first(noted.getKey())));
    }

    private boolean isWhole(Part part) {
        return feeds.isWhole(part.author(), part.cut());
    }

    private boolean hasTooManyForks(Part part) {
        return feeds.isFullOfForks(part.author(), part.cut().last());
    }

    void clear() {
        whole.clear();
        fullOfForks.clear();
        firsts.clear();
    }
}
