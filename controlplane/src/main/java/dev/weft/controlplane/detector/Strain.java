package dev.weft.controlplane.detector;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import java.util.Map;

/**
 * Notices overload: many members have lately refuted an accusation of silence, or this node's own timers keep firing
 * late, as those of others on the same host will. Every further accusation would add to that load, since all must
 * verify it, store it and hear it refuted. So the detector then waits longer. A host's refusal is no guess, and is
 * neither counted nor delayed.
 */
final class Strain {
    /** How long a refutation counts. */
    static final long REMEMBERED_MILLIS = 60_000;

    /** A member that takes longer to refute was probably really gone. */
    static final long PROMPT_MILLIS = 20_000;

    static final int MAX_PATIENCE = 8;

    /** One or two unsteady members must not slow down the detection of all others. */
    private static final int MEMBERS_PER_STEP = 2;

    private static final int LATE_PER_STEP_MILLIS = 10;
    private static final int MAX_COUNTED_LATE_MILLIS = 150;
    private static final int WAKES_AVERAGED = 16;

    private static final int MAX_ACCUSED = 1_024;
    private static final int MAX_REFUTED = MAX_PATIENCE * MEMBERS_PER_STEP;

    /** Since when each is accused, and when each refuted. */
    private final Map<NodeId, Long> accused = new LruMap<>(MAX_ACCUSED);

    private final Map<NodeId, Long> refuted = new LruMap<>(MAX_REFUTED);

    private double averageLatenessMillis;

    /** Records that the member is suspected or pronounced dead. */
    void accused(NodeId member, boolean isRefusing, long now) {
        if (isRefusing) {
            accused.remove(member);
        } else {
            accused.putIfAbsent(member, now);
        }
    }

    /** Records how late a timer has fired. One pause counts for little, however long it was. */
    void woke(long lateMillis) {
        averageLatenessMillis +=
                (Math.min(lateMillis, MAX_COUNTED_LATE_MILLIS) - averageLatenessMillis) / WAKES_AVERAGED;
    }

    /**
     * The factor by which this node's own machine is short of CPU: 1 if it is not, and at most {@link #MAX_PATIENCE}.
     */
    int slowness() {
        return Math.min(MAX_PATIENCE, 1 + (int) (averageLatenessMillis / LATE_PER_STEP_MILLIS));
    }

    /** Records that the member is alive. */
    void cleared(NodeId member, long now) {
        Long since = accused.remove(member);
        if (since != null && now - since < PROMPT_MILLIS) {
            refuted.put(member, now);
        }
    }

    /** Forgets an accusation that can no longer be refuted. */
    void forget(NodeId member) {
        accused.remove(member);
    }

    /** The factor by which timeouts grow: 1 in a calm mesh, and at most {@link #MAX_PATIENCE}. */
    int patience(long now) {
        refuted.values().removeIf(at -> now - at >= REMEMBERED_MILLIS);
        return Math.max(slowness(), (refuted.size() + 1) / MEMBERS_PER_STEP);
    }
}
