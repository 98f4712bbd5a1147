package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of the paths to other members, as seen by this machine's data plane.
 *
 * @param sessions members with a current session, and the address at which each is seen
 * @param unreached members to which no direct path was found in time
 * @param indirect members with a session that is not direct, but runs through a relay or another VPN
 * @param quiet members with a session that were sent traffic but have sent nothing back for a few seconds
 * @param mtu that of the mesh interface; 0 if it is not known
 * @param onDemand members whose tunnel has a session only while it is used; a packet to one of them begins it
 * @param dead members that the leading control plane shows as dead, which the ledger need not
 */
public record DataPath(
        SortedMap<NodeId, Endpoint> sessions,
        SortedSet<NodeId> unreached,
        SortedSet<NodeId> indirect,
        SortedSet<NodeId> quiet,
        int mtu,
        Set<NodeId> onDemand,
        Set<NodeId> dead) {
    /**
     * The largest packet that a data plane sends into a tunnel that is nested in another; the least that IPv6 allows.
     */
    public static final int NESTED_MTU = 1_280;

    /** No path information. */
    public static final DataPath NONE =
            new DataPath(new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), 0, Set.of(), Set.of());

    public DataPath {
        sessions = Collections.unmodifiableSortedMap(new TreeMap<>(sessions));
        unreached = Collections.unmodifiableSortedSet(new TreeSet<>(unreached));
        indirect = Collections.unmodifiableSortedSet(new TreeSet<>(indirect));
        quiet = Collections.unmodifiableSortedSet(new TreeSet<>(quiet));
        onDemand = Set.copyOf(onDemand);
        dead = Set.copyOf(dead);
    }
}
