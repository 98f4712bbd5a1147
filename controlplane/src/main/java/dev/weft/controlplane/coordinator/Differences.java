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
import dev.weft.controlplane.ledger.event.EventCodec;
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
 * @param digests those of both sides, for each feed that differs
 */
record Differences(
        Map<NodeId, Want> wanted, Map<NodeId, Long> lacking, Map<NodeId, Long> after, Map<NodeId, List<Long>> digests) {
    static final Differences NONE = new Differences(Map.of(), Map.of(), Map.of(), Map.of());

    /** The wanted part of one feed. */
    record Want(long after, long digest, boolean mayBeForked) {
        /** An answer may end between two entries with the same number. */
        Want past(long number) {
            return new Want(Math.max(after, mayBeForked ? number - 1 : number), digest, mayBeForked);
        }
    }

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

    /** Compares the local entries with the coordinator's response, in the round after this one. */
    Differences next(LocalEntries local, Compared theirs) throws MalformedException {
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

    private Differences of(FeedSet feeds, Map<NodeId, Head> heads, List<Bucket> parts) {
        Differences found = new Differences(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        heads.forEach((author, head) -> found.add(feeds, author, head, this));
        for (Bucket part : parts) {
            for (NodeId author : feeds.authors(part.first(), part.last())) {
                if (!heads.containsKey(author)) {
                    found.add(feeds, author, Head.NONE, this);
                }
            }
        }
        return found;
    }

    private void add(FeedSet feeds, NodeId author, Head there, Differences before) {
        long number = there.number();
        long digest = there.digest();
        long ownNumber = feeds.rank(author);
        long ownDigest = feeds.digestOf(author);
        if (digest == ownDigest) {
            return;
        }
        digests.put(author, List.of(ownDigest, digest));
        // With equal numbers, each side may have entries that the other lacks, so the whole feed is exchanged. So it is
        // if the last round has changed nothing, because the two hold different branches of a fork.
        boolean isWhole = number == ownNumber || List.of(ownDigest, digest).equals(before.digests.get(author));
        long shared = isWhole ? 0 : Math.min(number, ownNumber);
        if (number >= ownNumber) {
            wanted.put(author, new Want(shared, digest, isWhole));
        }
        if (ownNumber >= number) {
            lacking.put(author, ownDigest);
            after.put(author, shared);
        }
    }

    /** Builds a request for the wanted entries that have not arrived yet. */
    Wanted request() {
        List<After> feeds = new ArrayList<>();
        wanted.forEach((author, want) -> feeds.add(new After(author.toString(), want.after())));
        return new Wanted(feeds);
    }

    /** Records that some of the wanted entries have arrived. A checkpoint comes ahead of its turn. */
    void arrived(List<Entry> entries) {
        entries.stream()
                .filter(entry -> !EventCodec.isCheckpoint(entry))
                .forEach(entry -> wanted.computeIfPresent(entry.author(), (_, want) -> want.past(entry.sequence())));
    }

    /** Returns the entries that the coordinator lacks, in dependency order. */
    List<Entry> lackingEntries(FeedSet feeds) {
        List<Entry> first = new ArrayList<>();
        List<Entry> further = new ArrayList<>();
        for (Map.Entry<NodeId, Long> each : after.entrySet()) {
            for (Entry entry : feeds.after(each.getKey(), each.getValue(), Integer.MAX_VALUE)) {
                (entry.sequence() == 1 ? first : further).add(entry);
            }
        }
        first.sort(Comparator.comparingLong(Entry::time).thenComparing(Entry::ref));
        first.addAll(further);
        return first;
    }
}
