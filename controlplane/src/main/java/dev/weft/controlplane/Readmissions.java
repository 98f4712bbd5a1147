package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.util.Map;
import java.util.Set;

/**
 * What would return if an admin's decisions beyond a cut stopped counting.
 *
 * @param members the nodes that are out now, each with its name
 * @param invites the {@linkplain dev.weft.controlplane.identity.Invite#name names} of invites that are withdrawn now
 * @param decisions what an owner has removed, changed or taken away since: {@code guest:NAME}, {@code name:NAME},
 *     {@code route:ROUTER:RANGE}, {@code role:MEMBER} and {@code rules}
 */
public record Readmissions(Map<NodeId, String> members, Set<String> invites, Set<String> decisions) {
    public static final Readmissions NONE = new Readmissions(Map.of(), Set.of(), Set.of());

    public Readmissions {
        members = Map.copyOf(members);
        invites = Set.copyOf(invites);
        decisions = Set.copyOf(decisions);
    }
}
