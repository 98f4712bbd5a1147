package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.coordinator.protocol.Session;
import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.TokenBucket;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The coordinator's record of a registered machine. */
public final class Machine {
    final NodeId id;
    /** The number of its newest registration, so that an older one is not mistaken for a new one. */
    long registration;

    public Session session;
    /** The key that seals updates in this run; derived when the first update is sent. */
    byte @Nullable [] updateKey;
    /** The counter of its newest report. */
    long counter;
    /** Where its newest report came from; null until it has reported in this run. */
    @Nullable
    InetSocketAddress address;
    /** When it last reported, in the adjusted time of {@link Heartbeats}. */
    long heardAt;

    /** Whether it was alive before a long silence of all, so that it needs no time to find a new coordinator. */
    boolean wasAlive;

    /** When it last reported, by the wall clock; for display. */
    public long heardWallMillis;

    /** Rate-limits its reports and requests. */
    final TokenBucket allowance;

    public Heard heard = Heard.NOTHING;
    /** The number of updates believed to be in transit to it. */
    int inFlight;

    /** The digest of its entries as of its last report. */
    long digest;

    /**
     * The counter of the last update with statuses or entries. Empty ones do not count: on a long line, one of them can
     * be in transit at every report, and a loss would never be noticed.
     */
    long newsCounter;

    long sentAt;

    /** The log position sent so far; the machine's next report confirms what has arrived. */
    long entries;

    long statuses;

    /** A machine needs one per second, or a few dozen while it catches up. */
    private static final int PER_SECOND = 20;

    private static final int AT_ONCE = 100;

    Machine(Session session, long registration, long now) {
        this.allowance = new TokenBucket(PER_SECOND, AT_ONCE);
        this.id = session.node();
        this.session = session;
        this.registration = registration;
        this.heardAt = now;
    }

    void begin(Session next, long number) {
        session = next;
        registration = number;
        updateKey = null;
        counter = 0;
        address = null;
        inFlight = 0;
        newsCounter = 0;
        entries = 0;
        statuses = 0;
    }
}
