package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.Bodies;
import dev.weft.controlplane.coordinator.protocol.Bodies.After;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compare;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compared;
import dev.weft.controlplane.coordinator.protocol.Bodies.Entries;
import dev.weft.controlplane.coordinator.protocol.Bodies.Feed;
import dev.weft.controlplane.coordinator.protocol.Bodies.Wanted;
import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.feed.Bucket;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

/** Finds where a machine's entries differ from the coordinator's, and supplies those that the machine lacks. */
final class Comparison {
    /** The limit per feed and request; the next request fetches more. */
    private static final int MAX_ENTRIES_PER_FEED = 200;

    private final FeedSet feeds;

    Comparison(FeedSet feeds) {
        this.feeds = feeds;
    }

    /** The response is built lazily, off the core's thread. */
    Supplier<Compared> compare(Compare theirs, int reporting, boolean bring) throws RefusedException {
        if (theirs.digests().size() != Bucket.CHILDREN) {
            throw new RefusedException(Reason.MALFORMED, "a comparison has " + Bucket.CHILDREN + " digests");
        }
        long[] own = feeds.digests().childDigests(Bucket.ALL);
        List<Integer> parts = new ArrayList<>();
        List<Head> differing = new ArrayList<>();
        for (int i = 0; i < Bucket.CHILDREN; i++) {
            Bucket part = Bucket.ALL.child(i);
            boolean hasRoom = differing.size() + feeds.digests().size(part) <= Bodies.MAX_FEEDS;
            if (own[i] != digest(theirs.digests().get(i)) && hasRoom) {
                parts.add(i);
                feeds.authors(part.first(), part.last())
                        .forEach(author -> differing.add(new Head(author, feeds.rank(author), feeds.digestOf(author))));
            }
        }
        int members = feeds.authors().size();
        long digest = feeds.digest();
        return () -> new Compared(
                HexFormat.of().toHexDigits(digest),
                members,
                reporting,
                bring,
                parts,
                differing.stream().map(Head::feed).toList());
    }

    private record Head(NodeId author, long number, long digest) {
        Feed feed() {
            return new Feed(author.toString(), number, HexFormat.of().toHexDigits(digest));
        }
    }

    private static long digest(String text) throws RefusedException {
        try {
            return HexFormat.fromHexDigitsToLong(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Reason.MALFORMED, "'" + text + "' is not a digest of 16 hexadecimal digits");
        }
    }

    /**
     * Returns the wanted entries. The feeds' first entries come first, sorted by time, so that inviters precede their
     * invitees.
     */
    Entries give(Wanted wanted) throws RefusedException {
        if (wanted.feeds().size() > Bodies.MAX_FEEDS) {
            throw new RefusedException(Reason.TOO_LARGE, "more than " + Bodies.MAX_FEEDS + " feeds at a time");
        }
        List<Entry> first = new ArrayList<>();
        List<Entry> further = new ArrayList<>();
        boolean more = false;
        for (After after : wanted.feeds()) {
            List<Entry> next = feeds.after(node(after.node()), Math.max(0, after.after()), MAX_ENTRIES_PER_FEED);
            next.forEach(entry -> (entry.sequence() == 1 ? first : further).add(entry));
            more |= next.size() == MAX_ENTRIES_PER_FEED;
        }
        first.sort(Comparator.comparingLong(Entry::time).thenComparing(Entry::ref));
        first.addAll(further);
        List<Entry> given = first.subList(0, Math.min(first.size(), Bodies.MAX_ENTRIES));
        return new Entries(given.stream().map(Entry::wire).toList(), more || given.size() < first.size());
    }

    private static NodeId node(String text) throws RefusedException {
        try {
            return NodeId.parse(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Reason.MALFORMED, String.valueOf(e.getMessage()));
        }
    }
}
