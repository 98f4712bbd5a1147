package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.CoordinatorState.Phase;
import dev.weft.controlplane.coordinator.protocol.Update.Notice;
import dev.weft.controlplane.time.Moment;
import java.time.Instant;

/** Summarizes what is known about the coordinator as one state and a message. */
final class CoordinatorStateTracker {
    /** The coordinator counts as away after this many unanswered heartbeats. */
    private static final int MAX_MISSED = 3;

    private static final long DEFAULT_HEARTBEAT_MILLIS = 1_000;

    private final CoordinatorAddress coordinator;
    private CoordinatorState state;
    private boolean everHeard;
    /** The time of the last update or registration. */
    private long answeredAt;

    private boolean isOnlyRegistered;
    /** The time of the last update. A registration brings no statuses, so it makes nothing fresh. */
    private long heardAt;

    private long patienceMillis;
    private long heardWallMillis;
    private Notice notice = Notice.NONE;
    /** Why the coordinator cannot be used, according to the last registration. */
    private Phase failure = Phase.CONNECTING;

    private String failureText;
    private boolean isEqual;
    private boolean wasEqual;
    private long differentSince;

    /** A state for other threads. It goes stale by the clock, even if the core's thread never runs again. */
    record Expiring(CoordinatorState state, long heardAt, long patienceMillis, CoordinatorAddress coordinator) {
        CoordinatorState at(Moment now) {
            if (!state.isHeard() || silentMillis(now, heardAt, state.asOf().toEpochMilli()) <= patienceMillis) {
                return state;
            }
            return new CoordinatorState(
                    Phase.AWAY,
                    state.asOf().plusMillis(patienceMillis),
                    state.asOf(),
                    "nothing new from " + coordinator);
        }
    }

    CoordinatorStateTracker(CoordinatorAddress coordinator, Moment now) {
        this.coordinator = coordinator;
        this.failureText = "connecting to " + coordinator;
        this.state = new CoordinatorState(
                Phase.CONNECTING, Instant.ofEpochMilli(now.wallMillis()), Instant.EPOCH, failureText);
    }

    /** Only the wall clock goes on while the machine sleeps. */
    private static long silentMillis(Moment now, long heardAt, long heardWallMillis) {
        return Math.max(now.millis() - heardAt, now.wallMillis() - heardWallMillis);
    }

    CoordinatorState state() {
        return state;
    }

    Expiring expiring() {
        return new Expiring(state, heardAt, patienceMillis, coordinator);
    }

    boolean isHeard() {
        return everHeard;
    }

    /** Whether both sides have ever held the same entries. */
    boolean wasEqual() {
        return wasEqual;
    }

    /**
     * Records an update from the coordinator.
     *
     * @return whether it was away before
     */
    boolean heard(Moment now, Notice says) {
        boolean wasAway = !state.isHeard();
        everHeard = true;
        isOnlyRegistered = false;
        answeredAt = now.millis();
        heardAt = now.millis();
        heardWallMillis = now.wallMillis();
        notice = says;
        failureText = "";
        return wasAway;
    }

    void registered(Moment now) {
        if (!isOnlyRegistered) {
            answeredAt = now.millis();
        }
        isOnlyRegistered = true;
        failure = Phase.AWAY;
        failureText = "";
    }

    void failed(Phase phase, String text) {
        isOnlyRegistered = false;
        failure = phase;
        failureText = text;
    }

    void equal(boolean equal, Moment now) {
        if (isEqual && !equal) {
            differentSince = now.millis();
        }
        isEqual = equal;
        wasEqual |= equal;
    }

    /** Recomputes the state. */
    void update(Moment now, long heartbeatMillis, EntryExchange entryExchange) {
        patienceMillis = MAX_MISSED * (heartbeatMillis == 0 ? DEFAULT_HEARTBEAT_MILLIS : heartbeatMillis);
        boolean isSilent = !everHeard || silentMillis(now, heardAt, heardWallMillis) > patienceMillis;
        if (isSilent) {
            boolean isFatal = failure == Phase.DISTRUSTED || failure == Phase.REFUSED;
            Phase phase = isFatal && !failureText.isEmpty() ? failure : everHeard ? Phase.AWAY : Phase.CONNECTING;
            set(phase, silentText(now.millis() - answeredAt > patienceMillis), now);
        } else if (!entryExchange.doubt().isEmpty()) {
            set(Phase.DISTRUSTED, entryExchange.doubt(), now);
        } else if (notice == Notice.CANNOT_STORE) {
            set(Phase.CATCHING_UP, coordinator + " cannot store anything: is its disk full?", now);
        } else if (isEqual || (wasEqual && now.millis() - differentSince < 2 * ClientCore.DIFFERENT_MILLIS)) {
            set(Phase.IN_STEP, "", now);
        } else {
            set(Phase.CATCHING_UP, entryExchange.progress(), now);
        }
    }

    private String silentText(boolean isLong) {
        if (!failureText.isEmpty()) {
            return failureText;
        }
        if (isOnlyRegistered && isLong) {
            return coordinator + " answers over HTTPS, but not over UDP: is UDP port " + coordinator.port()
                    + " open on its side?";
        }
        return isOnlyRegistered ? "registered with " + coordinator : coordinator + " does not answer";
    }

    private void set(Phase phase, String text, Moment now) {
        Instant since = phase == state.phase() ? state.since() : Instant.ofEpochMilli(now.wallMillis());
        Instant asOf = everHeard ? Instant.ofEpochMilli(heardWallMillis) : Instant.EPOCH;
        state = new CoordinatorState(phase, since, asOf, text);
    }
}
