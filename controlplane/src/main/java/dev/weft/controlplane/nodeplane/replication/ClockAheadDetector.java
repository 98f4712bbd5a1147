package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.Outbox;

/**
 * Detects that this node's entries are dated in the future because its clock was once ahead, and publishes the offset
 * for peers to subtract. A clock that is now behind looks the same locally, so the times of peers' entries are checked
 * too.
 */
public final class ClockAheadDetector {
    /** A smaller offset disappears by itself before it causes confusion. */
    static final long MIN_AHEAD_MILLIS = 3_600_000;

    public static final long PERIOD_MILLIS = 60_000;

    /** The clock of a machine that has just started is often set a moment later. */
    private static final int MIN_CHECKS = 2;

    private final CoreClock clock;
    private final Ledger ledger;
    private final OwnFeed ownFeed;
    private final EntryIntake intake;
    private final Outbox outbox;
    private long nextAt = Long.MAX_VALUE;
    private int checks;

    public ClockAheadDetector(CoreClock clock, Ledger ledger, OwnFeed ownFeed, EntryIntake intake, Outbox outbox) {
        this.clock = clock;
        this.ledger = ledger;
        this.ownFeed = ownFeed;
        this.intake = intake;
        this.outbox = outbox;
    }

    public void start() {
        nextAt = clock.millis() + PERIOD_MILLIS;
    }

    public void stop() {
        nextAt = Long.MAX_VALUE;
    }

    public long nextWakeMillis() {
        return nextAt;
    }

    public void wake(long now) {
        if (now < nextAt) {
            return;
        }
        nextAt = now + PERIOD_MILLIS;
        long wallMillis = clock.wallMillis();
        long ahead = ownFeed.aheadMillis(wallMillis);
        boolean isWrong = ahead - ledger.times().aheadMillis(ownFeed.self()) > MIN_AHEAD_MILLIS;
        checks = isWrong && isConfirmed(wallMillis) ? checks + 1 : 0;
        if (checks >= MIN_CHECKS) {
            checks = 0;
            outbox.log("clock.was-ahead", "seconds", ahead / 1_000);
            intake.publish(new ClockWasAhead(ahead));
        }
    }

    /** Whether most other authors have no entry dated later than this clock. */
    private boolean isConfirmed(long wallMillis) {
        FeedSet feeds = ledger.feeds();
        EntryTimes times = ledger.times();
        long latest = wallMillis + HybridTime.MAX_AHEAD_MILLIS;
        int sum = 0;
        for (NodeId author : feeds.authors()) {
            if (!author.equals(ownFeed.self())) {
                sum += feeds.head(author)
                        .map(head -> times.at(head).toEpochMilli() > latest ? -1 : 1)
                        .orElse(0);
            }
        }
        return sum >= 0;
    }
}
