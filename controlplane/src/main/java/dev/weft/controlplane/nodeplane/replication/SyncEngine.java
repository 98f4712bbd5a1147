package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.feed.Bucket;
import dev.weft.controlplane.feed.DigestTree;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.delivery.GossipQueue;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Buckets;
import dev.weft.controlplane.nodeplane.wire.Message.Have;
import dev.weft.controlplane.nodeplane.wire.Message.Head;
import dev.weft.controlplane.nodeplane.wire.Message.Heads;
import dev.weft.controlplane.nodeplane.wire.Message.Range;
import dev.weft.controlplane.nodeplane.wire.Message.SyncEntries;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The protocol by which two nodes reconcile their ledgers. A node that sees a different digest sends its heads or, if
 * they do not fit into one datagram, its bucket digests; the peer descends into the buckets that differ until the heads
 * fit. The only state kept between requests is where to resume: any response may be lost or duplicated, and the next
 * request finds what is still missing. Responses are bounded in size, and each resumes where the last one ended, so
 * that nothing is starved.
 */
public final class SyncEngine {
    /** Maximum follow-up requests to one bucket request. */
    static final int MAX_QUESTIONS = 8;

    /** Maximum authors reported to a peer at a time as having more entries. */
    static final int MAX_AHEAD = 4 * Heads.MAX_HEADS;

    private static final int MESSAGE_BYTES = 40;

    /** A lower bound on the size of an entry: its signature alone takes 64 bytes. */
    private static final int MIN_ENTRY_BYTES = 64;

    private static final int MAX_ENTRIES_IN_PACKET = SealedDatagrams.MAX_PACKET_BYTES / MIN_ENTRY_BYTES;
    private static final int ENTRY_BUDGET = SealedDatagrams.MAX_PACKET_BYTES - MESSAGE_BYTES;

    private final int windowPackets;
    private final FeedSet feeds;
    private NodeId nextAhead = Bucket.ALL.first();
    private int nextBucket;

    public SyncEngine(CoreConfig config, FeedSet feeds) {
        this.windowPackets = Math.min(config.syncWindowPackets(), SyncEntries.MAX_PACKETS);
        this.feeds = feeds;
    }

    /** The digest of all held entries. */
    long digest() {
        return feeds.digest();
    }

    /** The request that asks a peer for the entries missing here. */
    Message question() {
        DigestTree tree = feeds.digests();
        return tree.size() <= Heads.MAX_HEADS ? heads(Bucket.ALL.first(), Bucket.ALL.last()) : buckets(Bucket.ALL);
    }

    private Buckets buckets(Bucket bucket) {
        return new Buckets(
                bucket,
                Arrays.stream(feeds.digests().childDigests(bucket)).boxed().toList());
    }

    private Heads heads(NodeId from, NodeId to) {
        return new Heads(
                from, to, feeds.authors(from, to).stream().map(this::head).toList());
    }

    private Head head(NodeId author) {
        return new Head(author, feeds.rank(author), feeds.digests().contribution(author));
    }

    /**
     * Requests for the parts of the bucket that differ: their heads if those fit into a datagram, otherwise their
     * sub-buckets.
     */
    List<Message> compare(Buckets theirs) {
        long[] own = feeds.digests().childDigests(theirs.bucket());
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < Bucket.CHILDREN; i++) {
            int index = (nextBucket + i) % Bucket.CHILDREN;
            if (own[index] == theirs.digests().get(index)) {
                continue;
            }
            Part last = parts.isEmpty() ? null : parts.getLast();
            if (last != null && index > last.to && last.upTo(index).size(feeds.digests()) <= Heads.MAX_HEADS) {
                parts.set(parts.size() - 1, last.upTo(index));
            } else if (parts.size() < MAX_QUESTIONS) {
                parts.add(new Part(theirs.bucket(), index, index));
            } else {
                nextBucket = index;
                break;
            }
        }
        return parts.stream().map(this::question).toList();
    }

    private Message question(Part part) {
        return part.size(feeds.digests()) <= Heads.MAX_HEADS
                ? heads(part.first().first(), part.last().last())
                : buckets(part.first());
    }

    /** Neighbouring parts of a bucket. */
    private record Part(Bucket bucket, int from, int to) {
        Part upTo(int index) {
            return new Part(bucket, from, index);
        }

        Bucket first() {
            return bucket.child(from);
        }

        Bucket last() {
            return bucket.child(to);
        }

        int size(DigestTree tree) {
            int size = 0;
            for (int i = from; i <= to; i++) {
                size += tree.size(bucket.child(i));
            }
            return size;
        }
    }

    /** The heads for which the sender has entries that are missing here. */
    List<Head> missing(List<Head> theirs) {
        return theirs.stream()
                .filter(head -> isAhead(head, head(head.author())))
                .toList();
    }

    private static boolean isAhead(Head head, @Nullable Head other) {
        return other == null
                || head.sequence() > other.sequence()
                || (head.sequence() == other.sequence() && head.digest() != other.digest());
    }

    /**
     * The entries that the sender of these heads lacks, if they fit into {@code packets} datagrams; otherwise heads, so
     * that it can pull at its own pace.
     */
    List<Packet> beyond(Heads theirs, int packets) {
        Map<NodeId, Head> known = new HashMap<>();
        theirs.heads().forEach(head -> known.put(head.author(), head));
        List<Head> ahead = new ArrayList<>();
        for (NodeId author : rotated(theirs.from(), theirs.to())) {
            Head own = head(author);
            if (isAhead(own, known.get(author))) {
                if (ahead.size() == MAX_AHEAD) {
                    nextAhead = author;
                    return have(ahead);
                }
                ahead.add(own);
            }
        }
        return ahead.isEmpty() ? List.of() : entriesOrHeads(ahead, known, Math.min(packets, windowPackets));
    }

    private List<Packet> entriesOrHeads(List<Head> ahead, Map<NodeId, Head> known, int packets) {
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (Head own : ahead) {
            Head other = known.get(own.author());
            long after = other == null || other.sequence() == own.sequence() ? 0 : other.sequence();
            int limit = packets * MAX_ENTRIES_IN_PACKET + 1;
            for (Entry entry : feeds.after(own.author(), after, limit)) {
                bytes += entry.wireLength();
                entries.add(entry);
            }
            if (bytes > (long) packets * ENTRY_BUDGET) {
                return have(ahead);
            }
        }
        List<Packet> answer = packets(0, inOrderOfTime(entries));
        return answer.size() <= packets ? answer : have(ahead);
    }

    /** The authors between two ids, starting where the last list ended. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private List<NodeId> rotated(NodeId from, NodeId to) {
        if (nextAhead.compareTo(from) <= 0 || nextAhead.compareTo(to) > 0) {
            return List.copyOf(feeds.authors(from, to));
        }
        List<NodeId> authors = new ArrayList<>(feeds.authors(nextAhead, to));
        feeds.authors(from, nextAhead).stream()
                .filter(author -> !author.equals(nextAhead))
                .forEach(authors::add);
        return authors;
    }

    private static List<Packet> have(List<Head> heads) {
        List<Packet> pages = new ArrayList<>();
        for (int from = 0; from < heads.size(); from += Heads.MAX_HEADS) {
            List<Head> page = heads.subList(from, Math.min(heads.size(), from + Heads.MAX_HEADS));
            pages.add(Packet.of(new Have(page), List.of()));
        }
        return pages;
    }

    /**
     * The requested entries, as many as fit. Authors are interleaved, so that a lost datagram holds up few entries. The
     * first entries of feeds come first, in time order, since an admission is useless before its inviter's.
     *
     * @param packets the maximum number of datagrams
     */
    public List<Packet> answer(Want want, int packets) {
        int window = Math.min(packets, windowPackets);
        List<Entry> first = new ArrayList<>();
        List<Entry> further = new ArrayList<>();
        long bytes = 0;
        List<List<Entry>> wanted = want.ranges().stream()
                .map(range -> wanted(range, window * MAX_ENTRIES_IN_PACKET))
                .toList();
        boolean found = true;
        for (int pass = 0; found && bytes < (long) window * ENTRY_BUDGET; pass++) {
            found = false;
            for (List<Entry> entries : wanted) {
                if (pass < entries.size()) {
                    found = true;
                    Entry entry = entries.get(pass);
                    bytes += entry.wireLength();
                    (entry.sequence() == 1 ? first : further).add(entry);
                }
            }
        }
        first.sort(Comparator.comparingLong(Entry::time).thenComparing(Entry::ref));
        first.addAll(further);
        List<List<Entry>> packed = GossipQueue.pack(first, ENTRY_BUDGET);
        return packets(want.question(), packed.subList(0, Math.min(packed.size(), window)));
    }

    /** For a pruned feed, includes the base, which may be newer than the peer knows. */
    private List<Entry> wanted(Range range, int limit) {
        long last = Math.max(range.upTo(), feeds.base(range.author()));
        return feeds.after(range.author(), range.after(), limit).stream()
                .filter(entry -> entry.sequence() <= last)
                .toList();
    }

    /** An empty response. */
    List<Packet> nothing() {
        return packets(0, List.of());
    }

    /** Returns at least one packet, so that the requester does not wait for entries that do not exist. */
    private List<Packet> packets(long question, List<List<Entry>> packed) {
        int of = Math.max(1, packed.size());
        List<Packet> packets = new ArrayList<>();
        for (int i = 0; i < of; i++) {
            packets.add(Packet.of(
                    new SyncEntries(question, i + 1, of, feeds.digest()),
                    packed.isEmpty() ? List.of() : packed.get(i)));
        }
        return packets;
    }

    /** An entry and the latest time in its feed up to that entry. */
    private record Dated(Entry entry, long latest) {
        static final Comparator<Dated> ORDER =
                Comparator.comparingLong(Dated::latest).thenComparing(dated -> dated.entry.ref());
    }

    /**
     * Sorts by time, so that each entry follows those it builds on. A feed keeps its own order even if its times go
     * back.
     *
     * @param entries in feed order for each author
     */
    private static List<List<Entry>> inOrderOfTime(List<Entry> entries) {
        Map<NodeId, Long> latest = new HashMap<>();
        List<Entry> ordered = entries.stream()
                .map(entry -> new Dated(entry, latest.merge(entry.author(), entry.time(), Math::max)))
                .sorted(Dated.ORDER)
                .map(Dated::entry)
                .toList();
        return GossipQueue.pack(ordered, ENTRY_BUDGET);
    }
}
