package dev.weft.chat;

import dev.weft.chat.agent.AgentMember;
import dev.weft.chat.agent.AgentView;
import dev.weft.chat.net.ChatNetwork;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The daemon's state outside the core.
 *
 * @param member this machine's id in the mesh; null until the agent reports it
 * @param name this machine's name; empty until then
 * @param agentProblem why the agent is unreachable, or does not announce this chat; empty when all is well
 * @param listenProblem why others cannot connect to this chat; empty when they can
 * @param failure sentences that say why the chat does not work, or keeps failing; empty when it works
 * @param isReadOnly whether it can neither send nor receive
 * @param since when each member's current status began
 * @param planned each member's {@link AgentMember#planned}
 * @param counters event counts since the daemon started, by name
 */
public record DaemonState(
        NetworkId network,
        String networkName,
        @Nullable NodeId member,
        String name,
        String agentProblem,
        String listenProblem,
        String failure,
        boolean isReadOnly,
        Map<NodeId, Instant> since,
        Map<NodeId, String> planned,
        Map<String, Long> counters) {
    static DaemonState of(
            @Nullable AgentView view,
            NetworkId network,
            String agentProblem,
            @Nullable ChatNetwork connections,
            String failure,
            Map<String, Long> counters) {
        AgentMember self = view == null ? null : view.self().orElse(null);
        Map<NodeId, Instant> since = new HashMap<>();
        Map<NodeId, String> planned = new HashMap<>();
        if (view != null) {
            view.members().forEach(member -> since.put(member.id(), member.since()));
            view.members().forEach(member -> planned.put(member.id(), member.planned()));
        }
        return new DaemonState(
                network,
                view == null ? "" : view.networkName(),
                self == null ? null : self.id(),
                self == null ? "" : self.name(),
                agentProblem,
                connections == null ? "" : connections.listenProblem(),
                failure,
                connections == null,
                since,
                planned,
                counters);
    }
}
