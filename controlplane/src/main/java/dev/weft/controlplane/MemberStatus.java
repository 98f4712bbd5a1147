package dev.weft.controlplane;

import java.util.Locale;

/** A node's membership state according to the control plane. The state of its tunnel is separate. */
public enum MemberStatus {
    ALIVE,
    SUSPECT,
    DEAD,
    LEFT,
    REVOKED,
    /** A member whose liveness is not checked. A static control plane reports this for all other members. */
    UNKNOWN;

    /** Alive, suspect or unknown: packets should still be routed to the member. */
    public boolean isPresent() {
        return this == ALIVE || this == SUSPECT || this == UNKNOWN;
    }

    /** Left or revoked: no longer a member. */
    public boolean isGone() {
        return this == LEFT || this == REVOKED;
    }

    /** Present and not suspected. */
    public boolean isUndoubted() {
        return this == ALIVE || this == UNKNOWN;
    }

    /** The name used in output and JSON: {@code alive}, {@code suspect}, … */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
