package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.routing.Offer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The entries that a starting node has signed before anybody could tell it how far its feed goes. Its disk may be an
 * old copy, and they would then fork the feed. So they count here, but do not leave this machine, and can still be
 * dropped.
 */
public final class UnsentEntries {
    /** For {@link #after} while nothing is held back. */
    public static final long NONE = Long.MAX_VALUE;

    private static final Set<Integer> ROUTINE_KINDS = Set.of(
            EventCodec.ANNOUNCED,
            EventCodec.SUSPECTED,
            EventCodec.DEAD,
            EventCodec.OUTAGE,
            EventCodec.CLOCK_WAS_AHEAD,
            EventCodec.SUPERSEDING);

    private final Ledger ledger;
    private long after = NONE;

    UnsentEntries(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Whether an agent finds out again what the entry says. A decision must never be dropped. */
    public static boolean isRoutine(Entry entry) {
        return ROUTINE_KINDS.contains(entry.kind())
                || (EventCodec.decode(entry) instanceof Event.Stated fact
                        && !fact.byOwners()
                        && !fact.topic().equals(Offer.OFFERED.name()));
    }

    /** Holds back what is signed from now on, and the routine entries after that number at the end of the feed. */
    public void holdAfter(long sequence) {
        // Entries beyond a revocation's cut were sent too, and a recovery may make them count again.
        after = Math.min(sequence, ledger.feeds().heldSequence(ledger.self()));
        after = entries().stream()
                .filter(entry -> !isRoutine(entry))
                .mapToLong(Entry::sequence)
                .max()
                .orElse(after);
    }

    /** Ends the hold, and returns what it has kept back. */
    public List<Entry> release() {
        List<Entry> released = entries();
        after = NONE;
        return released;
    }

    public boolean isHolding() {
        return after != NONE;
    }

    /** The number after which entries are held back. */
    public long after() {
        return after;
    }

    public boolean isEmpty() {
        return after >= ledger.feeds().headSequence(ledger.self());
    }

    public List<Entry> entries() {
        return isEmpty() ? List.of() : ledger.feeds().range(ledger.self(), after + 1, Long.MAX_VALUE);
    }

    /** Whether it is this node's, and has a number that is held back. */
    public boolean covers(Entry entry) {
        return entry.sequence() > after && entry.author().equals(ledger.self());
    }

    /** The number of this node's last entry that others may know of. */
    public long sentHead() {
        return Math.min(after, ledger.feeds().headSequence(ledger.self()));
    }

    /** The feeds as others may see them. */
    public FeedSet sentFeeds() {
        return isEmpty() ? ledger.feeds() : ledger.feeds().upTo(ledger.self(), after);
    }

    Packet leaveOutOf(Packet packet) {
        if (isEmpty() || packet.entries().isEmpty()) {
            return packet;
        }
        Set<ByteBuffer> unsent =
                entries().stream().map(entry -> ByteBuffer.wrap(entry.wire())).collect(Collectors.toSet());
        return new Packet(
                packet.message(),
                packet.entries().stream()
                        .filter(wire -> !unsent.contains(ByteBuffer.wrap(wire)))
                        .toList());
    }
}
