package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Looks up member names for use in messages. */
final class Names {
    private static final int MAX_NAMED = 3;

    private Names() {}

    /** {@code node2, node5 and 7 others}. */
    static String of(FeedSet feeds, Collection<NodeId> nodes) {
        String named =
                nodes.stream().limit(MAX_NAMED).map(node -> of(feeds, node)).collect(Collectors.joining(", "));
        return nodes.size() <= MAX_NAMED
                ? named
                : named + " and " + (nodes.size() - MAX_NAMED) + (nodes.size() == MAX_NAMED + 1 ? " other" : " others");
    }

    private static String of(FeedSet feeds, NodeId node) {
        List<Entry> entries = feeds.counting(node);
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (EventCodec.decode(entries.get(i)) instanceof Event.Announced announced) {
                return announced.name();
            }
        }
        return node.shortText();
    }
}
