package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.ThrottledLog;

/**
 * Warns when entries signed with this node's key arrive from outside: the machine was cloned or rolled back. They
 * arrive by the dozen for as long as the clone runs, so each is counted but only one a minute is logged.
 */
public final class CloneWarning {
    public static final String NAME = "identity.used-elsewhere";

    private final Outbox outbox;
    private final ThrottledLog throttledLog;

    public CloneWarning(CoreClock clock, Outbox outbox) {
        this.outbox = outbox;
        this.throttledLog = new ThrottledLog(clock);
    }

    public void shownBy(Entry entry, Verdict verdict) {
        outbox.count(NAME);
        if (throttledLog.isDue(NAME)) {
            outbox.warn(NAME, "entry", entry.ref().shortText(), "verdict", verdict.word());
        }
    }
}
