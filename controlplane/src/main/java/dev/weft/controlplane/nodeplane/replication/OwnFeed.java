package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes and signs this node's entries, appending each to its feed.
 *
 * <p>This node's own entries may arrive from outside after it has already written new ones, if it was restored from a
 * backup or cloned and then ran alone. They arrive in batches, and an entry appended to one batch would contradict the
 * next. So until none has arrived for a while, the node continues from the entry it last wrote itself, which causes one
 * fork instead of several.
 */
public final class OwnFeed {
    /** The part of the hourly and per-checkpoint entry limits that is reserved for starts and user commands. */
    static final int RESERVED = 1_000;

    private static final long HOUR_MILLIS = 3_600_000;

    /** The feed is settled once none of this node's entries has arrived from outside for this long. */
    public static final long SETTLED_MILLIS = 1_000;

    private final Crypto crypto;
    private final IdentityKeys keys;
    private final PublicKey32 publicKey;
    private final NodeId self;
    private final Ledger ledger;
    private long lastTime;
    /** The last entry written in this run. */
    private @Nullable Entry lastWritten;

    private long lastWrittenAt = Long.MIN_VALUE / 2;
    private long cameFromOutsideAt = Long.MIN_VALUE / 2;

    public OwnFeed(Crypto crypto, IdentityKeys keys, Ledger ledger) {
        this.crypto = crypto;
        this.keys = keys;
        this.publicKey = crypto.signingPublicKey(keys.signing());
        this.self = NodeId.of(publicKey);
        this.ledger = ledger;
    }

    NodeId self() {
        return self;
    }

    /** Whether this run wrote the feed's last entry. Of two runs that hold the same entries, at most one did. */
    boolean wroteHead() {
        return lastWritten != null && ledger.feeds().head(self).equals(Optional.of(lastWritten));
    }

    /** How long ago this run wrote its last entry; 0 if the clock has since been set back. */
    long idleMillis(long wallMillis) {
        return Math.max(0, wallMillis - lastWrittenAt);
    }

    /** Observes an entry's time, so that the next entry written is later. */
    public void witness(Entry entry, long wallMillis) {
        lastTime = HybridTime.witness(lastTime, entry.time(), wallMillis);
        if (entry.author().equals(self)) {
            cameFromOutside(wallMillis);
        }
    }

    /** Records the arrival of one of this node's entries that it did not write in this run. */
    public void cameFromOutside(long wallMillis) {
        cameFromOutsideAt = wallMillis;
    }

    /** The number of the next entry; it may be lower than that of the feed's last entry. */
    public long nextSequence(long wallMillis) {
        return base(wallMillis).map(base -> base.sequence() + 1).orElse(1L);
    }

    /** Whether none of this node's entries has arrived from outside lately. The clock may have been set back. */
    private boolean isSettled(long wallMillis) {
        return Math.abs(wallMillis - cameFromOutsideAt) >= SETTLED_MILLIS;
    }

    private Optional<Entry> base(long wallMillis) {
        boolean settled = isSettled(wallMillis);
        Entry last = lastWritten;
        // An entry placed before the other run's checkpoint would not count.
        boolean goesOn = !settled
                && last != null
                && isEnd(last)
                && last.sequence() >= ledger.feeds().base(self);
        return goesOn ? Optional.ofNullable(last) : ledger.feeds().head(self);
    }

    private boolean isEnd(Entry entry) {
        List<Entry> around = ledger.feeds().range(self, entry.sequence(), entry.sequence() + 1);
        return around.contains(entry) && around.stream().noneMatch(next -> next.follows(entry));
    }

    /**
     * Whether a non-urgent entry may be written now. A node that wrote more than peers accept without a checkpoint
     * could write nothing at all, not even that it is alive.
     */
    boolean hasRoom(long wallMillis) {
        long longAgo = nextSequence(wallMillis) - (LedgerLimits.MAX_ENTRIES_PER_HOUR - RESERVED);
        long next = HybridTime.next(lastTime, datedMillis(wallMillis));
        boolean isHourFull = ledger.feeds()
                .get(new EntryRef(self, longAgo))
                .filter(old -> next - old.time() < HybridTime.of(HOUR_MILLIS))
                .isPresent();
        long sinceCheckpoint = nextSequence(wallMillis) - ledger.feeds().base(self);
        return !isHourFull
                && sinceCheckpoint <= LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT - RESERVED
                && ledger.feeds().heldCount(self) < ledger.limits().entriesPerAuthor() * 24L / 25;
    }

    /** How far the time of the next entry will be ahead of the clock. */
    long aheadMillis(long wallMillis) {
        return HybridTime.wallMillis(nextTime(base(wallMillis).orElse(null), wallMillis)) - wallMillis;
    }

    private long nextTime(@Nullable Entry head, long wallMillis) {
        long after = head == null ? lastTime : Math.max(lastTime, head.time());
        return HybridTime.next(after, datedMillis(wallMillis));
    }

    /** Adds the clock offset that this node has published, since peers subtract it. */
    private long datedMillis(long wallMillis) {
        return wallMillis + ledger.times().aheadMillis(self);
    }

    /** Writes the next entry of this node's feed and adds it to the ledger; the caller stores it. */
    public Entry write(Event event, long wallMillis) {
        Entry head = base(wallMillis).orElse(null);
        lastTime = nextTime(head, wallMillis);
        Entry entry = Entry.sign(
                crypto,
                keys.signing(),
                publicKey,
                head == null ? 1 : head.sequence() + 1,
                head == null ? Entry.noPrevious() : head.hash(),
                lastTime,
                EventCodec.kind(event),
                EventCodec.encode(event));
        Verdict verdict = ledger.offer(entry);
        if (!verdict.isTaken()) {
            if (ledger.feeds().heldCount(self) >= ledger.limits().entriesPerAuthor()) {
                throw new ControlPlaneException("this machine has written as many lasting entries as members accept,"
                        + " so nothing was signed. 'weft replace' on another owner lets it join anew");
            }
            throw new IllegalStateException("own entry of kind " + entry.kind() + " not accepted: " + verdict.word());
        }
        lastWritten = entry;
        lastWrittenAt = wallMillis;
        return entry;
    }
}
