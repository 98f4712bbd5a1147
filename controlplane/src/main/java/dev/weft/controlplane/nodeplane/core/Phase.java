package dev.weft.controlplane.nodeplane.core;

/** The lifecycle phase of a node; {@link NodeCore} lists what it does in each. */
public enum Phase {
    IDLE,
    RECOVERING,
    RUNNING,
    LEAVING,
    GONE
}
