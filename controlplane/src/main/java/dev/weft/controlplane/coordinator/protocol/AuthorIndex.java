package dev.weft.controlplane.coordinator.protocol;

import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * The authors of a set of feeds, sorted by id. If two sides hold the same entries, a 3-byte place (index) can replace a
 * 16-byte id, which matters when thousands of machines each receive thousands of statuses.
 */
public final class AuthorIndex {
    private NodeId[] authors = new NodeId[0];
    private long digest;

    /** Follows the feeds. That takes time only if they have changed since the last call. */
    public AuthorIndex update(FeedSet feeds) {
        if (digest != feeds.digest() || authors.length != feeds.authors().size()) {
            authors = feeds.authors().toArray(new NodeId[0]);
            digest = feeds.digest();
        }
        return this;
    }

    /** Empty when the node has written nothing. */
    public OptionalInt of(NodeId node) {
        int place = Arrays.binarySearch(authors, node);
        return place < 0 ? OptionalInt.empty() : OptionalInt.of(place);
    }

    public int size() {
        return authors.length;
    }

    /** Returns the author at the given place, which must be less than {@link #size}. */
    public NodeId at(int place) {
        return authors[place];
    }
}
