package dev.weft.agent;

import dev.weft.agent.plane.PlaneControl;
import dev.weft.controlplane.Snapshot;

/** The control plane operations that the daemon needs beyond those of the leading plane. */
interface Planes extends AutoCloseable {
    PlaneControl control();

    /** A warning for the user about the leading plane; empty when all is well. */
    String trouble();

    /** Accepts a changed view without blocking. */
    void look(Snapshot snapshot);

    /** Sets the action to run when another plane takes the lead, before the previous one stops. */
    void onChange(Runnable announcing);

    @Override
    void close();
}
