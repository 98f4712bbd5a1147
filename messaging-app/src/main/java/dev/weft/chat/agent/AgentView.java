package dev.weft.chat.agent;

import dev.weft.controlplane.identity.NetworkId;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of the local agent's view.
 *
 * @param network the network's id
 * @param networkName the network's display name
 * @param members all members, including this machine
 */
public record AgentView(NetworkId network, String networkName, List<AgentMember> members) {
    public AgentView {
        members = List.copyOf(members);
    }

    /** This machine; empty while it is still joining. */
    public Optional<AgentMember> self() {
        return members.stream().filter(AgentMember::self).findFirst();
    }
}
