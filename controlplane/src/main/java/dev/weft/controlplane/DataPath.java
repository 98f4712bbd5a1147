package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of the paths to other members, as seen by this machine's data plane.
 *
 * @param sessions members with a current session, and the address at which each is seen
 * @param unreached members to which no direct path was found in time
 * @param quiet members with a session that were sent traffic but have sent nothing back for a few seconds
 */
public record DataPath(SortedMap<NodeId, Endpoint> sessions, SortedSet<NodeId> unreached, SortedSet<NodeId> quiet) {
    /** No path information. */
    public static final DataPath NONE = new DataPath(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());

    public DataPath {
        sessions = Collections.unmodifiableSortedMap(new TreeMap<>(sessions));
        unreached = Collections.unmodifiableSortedSet(new TreeSet<>(unreached));
        quiet = Collections.unmodifiableSortedSet(new TreeSet<>(quiet));
    }
}
