package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.KeptEntries.Kept;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans an author's checkpoints, and finds those that it has written. */
public final class Checkpoints {
    /**
     * How long after an invite expires a node may still turn out to have joined with it in time, through other members.
     * If the issuer has been revoked by then, an invite missing from its feed counts as issued after the cut.
     */
    public static final long LATE_INVITEE_GRACE_MILLIS = Duration.ofDays(7).toMillis();

    private Checkpoints() {}

    /**
     * The checkpoints that the author would write now, in order. The writer adds to each after the first the number of
     * the one before it.
     */
    public static List<Checkpoint> parts(Ledger ledger, NodeId author, long wallMillis) {
        List<Kept> ranked = KeptEntries.of(ledger, author, wallMillis);
        if (ranked.size() <= ledger.limits().checkpointPlaces()) {
            return List.of(new Checkpoint(numbers(ranked)));
        }
        List<FeedSet.Link> links = linksToBuildOn(ranked, ledger.feeds().links(author), ledger.limits());
        List<List<Long>> parts = new CheckpointChain(ranked, links, ledger.limits()).extend();
        if (!links.isEmpty()) {
            Stream<Long> link = Stream.of(links.get(0).checkpoint().sequence());
            parts.set(
                    0,
                    Stream.concat(parts.get(0).stream(), link)
                            .distinct()
                            .sorted()
                            .toList());
        }
        return parts.stream().map(Checkpoint::new).toList();
    }

    /**
     * Leaves out the newest links if one checkpoint can take their place, since a short chain is fetched sooner. A full
     * chain must not get shorter: readers would then follow it to links that it has already released.
     */
    private static List<FeedSet.Link> linksToBuildOn(List<Kept> ranked, List<FeedSet.Link> links, Limits limits) {
        for (int replaced = links.size() == FeedSet.MAX_LINKS ? 1 : links.size() - 1; replaced > 0; replaced--) {
            List<FeedSet.Link> older = links.subList(replaced, links.size());
            if (new CheckpointChain(ranked, older, limits).needsOnlyOne()) {
                return older;
            }
        }
        return links;
    }

    /** Whether an entry of this kind takes up {@link #room}. */
    public static boolean takesRoom(int kind) {
        return KeptEntries.Rank.of(kind).isEssential();
    }

    /** How many further decisions the author may write before it needs a checkpoint; none if this is not positive. */
    public static int room(Ledger ledger, NodeId author, long wallMillis) {
        return new CheckpointChain(
                        KeptEntries.of(ledger, author, wallMillis),
                        ledger.feeds().links(author),
                        ledger.limits())
                .room();
    }

    private static List<Long> numbers(List<Kept> entries) {
        return entries.stream().map(Kept::number).sorted().toList();
    }

    /** How many decisions, unused invites first, the next checkpoint has to release for want of places. */
    public static int overflow(Ledger ledger, NodeId author, long wallMillis) {
        int capacity = new CheckpointChain(List.of(), List.of(), ledger.limits()).capacity();
        return ledger.feeds().size(author) <= capacity
                ? 0
                : Math.max(0, essential(ledger, author, wallMillis) - capacity);
    }

    /** How many of the author's decisions count only while its checkpoints name them. */
    public static int essential(Ledger ledger, NodeId author, long wallMillis) {
        return (int) KeptEntries.of(ledger, author, wallMillis).stream()
                .filter(Kept::isEssential)
                .count();
    }

    /** The number of the author's newest checkpoint; 0 when there is none. */
    public static long newest(FeedSet feeds, NodeId author) {
        long base = feeds.base(author);
        return base == 1 ? 0 : base;
    }

    /** The author's newest checkpoint that was written before that time. */
    static Optional<Entry> newestOld(FeedSet feeds, EntryTimes times, NodeId author, long beforeMillis) {
        List<Entry> entries = feeds.range(author, 2, Long.MAX_VALUE);
        for (int i = entries.size() - 1; i >= 0; i--) {
            Entry entry = entries.get(i);

            if (entry.kind() == EventCodec.CHECKPOINT
                    && times.at(entry).toEpochMilli() < beforeMillis
                    && EventCodec.decode(entry) instanceof Checkpoint) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }
}
