package dev.weft.agent.kernel;

import java.util.EnumSet;
import java.util.Set;

/**
 * What a resource in the kernel is there for. Features fail one by one, and each says here what its failure costs.
 * {@link Ownership} assigns every resource to one.
 */
public enum Feature {
    /** The mesh interface with its addresses and peers. The agent is ready when this alone is in place. */
    MESH,

    /** The table of the access rules. */
    ACCESS,

    /** The rules, routes, table and settings of routes and exits, which also forward for guests. */
    ROUTING,

    /** The interface on which a gateway receives its guests. */
    GUESTS,

    /** The table that keeps the mesh's addresses inside the tunnel. */
    ADDRESSES,

    RELAY,

    /** Routes to single members, which lower the MTU or make a connection fail at once. */
    HOST_ROUTES,

    /** The tables that exist only while NATs are opened or tunnels move. */
    PATHS;

    /** Whether the machine is more open without this feature's table, so that no flush may take it away. */
    boolean isHeld() {
        return this == ACCESS || this == ROUTING || this == ADDRESSES;
    }

    /** The features that must be closed and guarded as wanted before this one opens anything. */
    Set<Feature> needs() {
        return switch (this) {
            case MESH, ROUTING, GUESTS, ACCESS -> EnumSet.of(this, ACCESS);
            case RELAY -> EnumSet.of(this, MESH);
            case ADDRESSES, HOST_ROUTES, PATHS -> EnumSet.of(this);
        };
    }

    /**
     * The interfaces that are switched off while this feature cannot take away what is forbidden. Where there are none,
     * a failure degrades this feature only.
     */
    public Set<Feature> closes() {
        return switch (this) {
            case MESH, GUESTS -> EnumSet.of(this);
            case ACCESS -> EnumSet.of(MESH, GUESTS);
            case ROUTING, ADDRESSES, RELAY, HOST_ROUTES, PATHS -> Set.of();
        };
    }
}
