package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event;

/** Where a node's decisions go: into its feed, or into a {@link Draft}. */
public interface FeedWriter {
    /** Appends an entry to the node's feed. */
    Entry publish(Event event);
}
