package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.protocol.Bodies.After;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compare;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compared;
import dev.weft.controlplane.coordinator.protocol.Bodies.Feed;
import dev.weft.controlplane.coordinator.protocol.Bodies.Wanted;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Bucket;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The differences between the coordinator's entries and this machine's.
 *
 * @param wanted feeds in which this machine lacks entries, by author, with the coordinator's digest of each
 * @param lacking feeds in which the coordinator lacks entries, with the local digest of each
 * @param after for each of those feeds, the number after which the coordinator lacks entries
 */
record Differences(Map<NodeId, Want> wanted, Map<NodeId, Long> lacking, Map<NodeId, Long> after) {
    /** Any further entries of a feed are sent in the next round. */
    private static final int MAX_ENTRIES_PER_FEED = 1_000;

    /** The wanted part of one feed. */
    record Want(long after, long digest) {}

    static Compare question(FeedSet feeds) {
        HexFormat hex = HexFormat.of();
        return new Compare(Arrays.stream(feeds.digests().childDigests(Bucket.ALL))
                .mapToObj(hex::toHexDigits)
                .toList());
    }

    /** The head of a feed at the coordinator. */
    private record Head(long number, long digest) {
        static final Head NONE = new Head(0, 0);
    }

    /** Compares the local entries with the coordinator's response. */
    static Differences read(LocalEntries local, Compared theirs) throws MalformedException {
        Map<NodeId, Head> heads = new TreeMap<>();
        List<Bucket> parts = new ArrayList<>();
        try {
            for (Feed feed : theirs.feeds()) {
                heads.put(
                        NodeId.parse(feed.node()),
                        new Head(feed.number(), HexFormat.fromHexDigitsToLong(feed.digest())));
            }
            for (int index : theirs.parts()) {
                parts.add(Bucket.ALL.child(Objects.checkIndex(index, Bucket.CHILDREN)));
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new MalformedException("an invalid comparison: " + e.getMessage(), e);
        }
        return local.read(feeds -> of(feeds, heads, parts));
    }

    private static Differences of(FeedSet feeds, Map<NodeId, Head> heads, List<Bucket> parts) {
        Differences found = new Differences(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        heads.forEach((author, head) -> found.add(feeds, author, head));
        for (Bucket part : parts) {
            for (NodeId author : feeds.authors(part.first(), part.last())) {
                if (!heads.containsKey(author)) {
                    found.add(feeds, author, Head.NONE);
                }
            }
        }
        return found;
    }

    private void add(FeedSet feeds, NodeId author, Head there) {
        long number = there.number();
        long digest = there.digest();
        long ownNumber = feeds.rank(author);
        long ownDigest = feeds.digestOf(author);
        if (digest == ownDigest) {
            return;
        }
        // With equal numbers, each side may have entries that the other lacks, so the whole feed is exchanged.
        if (number >= ownNumber) {
            wanted.put(author, new Want(number == ownNumber ? 0 : ownNumber, digest));
        }
        if (ownNumber >= number) {
            lacking.put(author, ownDigest);
            after.put(author, number == ownNumber ? 0 : number);
        }
    }

    /** Builds a request for the wanted entries that have not arrived yet. */
    Wanted request() {
        List<After> feeds = new ArrayList<>();
        wanted.forEach((author, want) -> feeds.add(new After(author.toString(), want.after())));
        return new Wanted(feeds);
    }

    /** Records that some of the wanted entries have arrived. */
    void arrived(List<Entry> entries) {
        for (Entry entry : entries) {
            wanted.computeIfPresent(
                    entry.author(),
                    (author, want) -> new Want(Math.max(want.after(), entry.sequence()), want.digest()));
        }
    }

    /** Returns the entries that the coordinator lacks, in dependency order. */
    List<Entry> lackingEntries(FeedSet feeds) {
        List<Entry> first = new ArrayList<>();
        List<Entry> further = new ArrayList<>();
        for (Map.Entry<NodeId, Long> each : after.entrySet()) {
            further.addAll(feeds.forkedUpTo(each.getKey(), each.getValue(), MAX_ENTRIES_PER_FEED));
            for (Entry entry : feeds.after(each.getKey(), each.getValue(), MAX_ENTRIES_PER_FEED)) {
                (entry.sequence() == 1 ? first : further).add(entry);
            }
        }
        first.sort(Comparator.comparingLong(Entry::time).thenComparing(Entry::ref));
        first.addAll(further);
        return first;
    }
}
