package dev.weft.agent.plane;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import java.util.List;
import java.util.Optional;

/**
 * Queries and switches an agent's control plane, on request or on an admin's order. Calls may come from any thread and
 * may take seconds.
 */
public interface PlaneControl {
    PlaneJson state();

    /** The coordinator that leads this machine, if one does. */
    Optional<CoordinatorAddress> coordinator();

    /** Compares the requested plane with the current one, without changing anything. */
    PlaneCheckJson check(PlaneRequestJson request);

    /** Returns when the other plane leads, or throws and leaves the old one in place. */
    PlaneJson use(PlaneRequestJson request);

    /** What this machine has seen under all planes, the oldest first. */
    List<JournalLine> journal();

    /** Exports all members as a file signed by this machine. */
    String export();

    /** Follows an admin's order in a changed view, if there is one, without blocking. */
    void follow(Snapshot snapshot);

    /** Sets the action to run when another plane takes the lead, before the previous one stops. */
    void onChange(Runnable action);

    /** Follows no further order. */
    void stopFollowing();
}
