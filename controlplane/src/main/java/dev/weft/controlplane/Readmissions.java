package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.Map;
import java.util.Set;

/**
 * What would return if an admin's revocations and withdrawals beyond a cut stopped counting.
 *
 * @param members the nodes that are out now, each with its name
 * @param invites the {@linkplain dev.weft.controlplane.identity.Invite#name names} of invites that are withdrawn now
 */
public record Readmissions(Map<NodeId, String> members, Set<String> invites) {
    public static final Readmissions NONE = new Readmissions(Map.of(), Set.of());

    public Readmissions {
        members = Map.copyOf(members);
        invites = Set.copyOf(invites);
    }
}
