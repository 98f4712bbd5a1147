package dev.weft.agent.announcement;

import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Snapshot;
import java.util.ArrayDeque;
import java.util.Deque;

/** Keeps the members informed of this machine's {@link ForwardingFaults}. */
final class FaultStatements {
    /** A firewall that changes all the time must not use up the entries that a member may write. */
    static final int MAX_PER_HOUR = 60;

    private static final long HOUR_SECONDS = 3_600;

    private final Deque<Long> statedAtSeconds = new ArrayDeque<>();

    /** States the faults if they differ from what the members know. */
    void update(ControlPlane controlPlane, ForwardingFaults faults, long nowSeconds) {
        Snapshot snapshot = controlPlane.snapshot();
        if (mayState(ForwardingFaults.statedBy(snapshot.self(), snapshot.view()), faults, nowSeconds)) {
            Statements.state(
                    controlPlane,
                    ForwardingFaults.TOPIC,
                    ForwardingFaults.KEY,
                    faults.equals(ForwardingFaults.NONE) ? null : faults);
        }
    }

    /** Beyond the limit, faults are still added, but none is withdrawn. */
    boolean mayState(ForwardingFaults stated, ForwardingFaults faults, long nowSeconds) {
        statedAtSeconds.removeIf(at -> Math.abs(nowSeconds - at) >= HOUR_SECONDS);
        if (faults.equals(stated)) {
            return false;
        } else if (statedAtSeconds.size() >= MAX_PER_HOUR) {
            return faults.causes().entrySet().containsAll(stated.causes().entrySet());
        }
        statedAtSeconds.add(nowSeconds);
        return true;
    }
}
