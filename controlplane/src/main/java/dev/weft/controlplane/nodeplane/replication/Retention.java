package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Checkpoints;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;

/**
 * Keeps the ledger bounded: periodically checkpoints this node's feed, and prunes the entries that others have
 * released.
 */
public final class Retention {
    private static final int MIN_CHECKPOINT_ENTRIES = 20;

    /**
     * After this node has written this many entries, the next check runs immediately: peers accept only a limited
     * number without a checkpoint.
     */
    private static final int MAX_CHECKPOINT_ENTRIES = LedgerLimits.MAX_ENTRIES_SINCE_CHECKPOINT / 4;

    /**
     * The same where a checkpoint has to wait. A node that has not been in step with a member may have been restored
     * from a backup, and would release the facts of its earlier run. A member on version 0.8 cannot follow a feed
     * across a gap.
     */
    private static final int MAX_POSTPONED_ENTRIES = LedgerLimits.MAX_ENTRIES_BESIDE_OLDER;

    private final NodeId self;
    private final CoreClock clock;
    private final RetentionConfig config;
    private final Ledger ledger;
    private final EntryIntake intake;
    private long nextAt = Long.MAX_VALUE;
    private boolean isFeedConfirmed;
    /** The number of this node's last entry at the previous check. */
    private long seen;

    public Retention(NodeId self, CoreClock clock, RetentionConfig config, Ledger ledger, EntryIntake intake) {
        this.self = self;
        this.clock = clock;
        this.config = config;
        this.ledger = ledger;
        this.intake = intake;
    }

    /** Checks immediately; otherwise the feed of a node that always stops within one period would grow forever. */
    public void start() {
        nextAt = clock.millis();
    }

    /** Called once the node knows that it holds its whole feed, as far as anybody can tell it. */
    public void feedConfirmed() {
        isFeedConfirmed = true;
    }

    public void stop() {
        nextAt = Long.MAX_VALUE;
    }

    public long nextWakeMillis() {
        return isCrowded() ? Math.min(nextAt, clock.millis()) : nextAt;
    }

    /**
     * Another machine with this node's key may stay far ahead whatever is written here, which must not trigger another
     * check.
     */
    private boolean isCrowded() {
        long from = Math.max(seen, last());
        long written = ledger.feeds().headSequence(self) - from;
        // A check that had to postpone the checkpoint must not push back the point at which it can wait no longer.
        long latest = last() + MAX_POSTPONED_ENTRIES;
        return nextAt != Long.MAX_VALUE
                && (written >= (from < latest ? latest - from : MAX_POSTPONED_ENTRIES)
                        || (written >= MAX_CHECKPOINT_ENTRIES && mayRelease()));
    }

    /** Entries of an earlier run can arrive at any time, and their newest checkpoint comes first. */
    private boolean mayRelease() {
        return isFeedConfirmed
                && !ledger.feeds().isCatchingUp(self)
                && ledger.records().stream().noneMatch(NodeRecord::needsWholeFeeds);
    }

    /** If another machine has written with this node's key, the newest checkpoint may come from either. */
    private long last() {
        return Checkpoints.newest(ledger.feeds(), self);
    }

    public void wake(long now) {
        if (now < nextAt && !isCrowded()) {
            return;
        }
        nextAt = now + config.periodMillis();
        long head = ledger.feeds().headSequence(self);
        if (head >= last() + (mayRelease() ? checkpointEntries() : MAX_POSTPONED_ENTRIES)) {
            intake.publishCheckpoint();
        }
        seen = head;
        intake.prune(config.retentionMillis());
    }

    /** Lower when there are many authors, since every author's entries since its last checkpoint are held. */
    private long checkpointEntries() {
        int authors = Math.max(1, ledger.feeds().authors().size());
        return Math.min(
                Math.min(MAX_CHECKPOINT_ENTRIES, config.checkpointEntries()),
                Math.max(MIN_CHECKPOINT_ENTRIES, LedgerLimits.MAX_PAST_ENTRIES / 2 / authors));
    }
}
