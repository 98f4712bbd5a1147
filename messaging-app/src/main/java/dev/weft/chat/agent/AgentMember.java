package dev.weft.chat.agent;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One machine in the mesh, as reported by the local agent.
 *
 * @param id the machine
 * @param name its display name; need not be unique
 * @param status its membership state; a state that this version does not know counts as {@code DEAD}
 * @param incarnation its incarnation in the agent's latest report
 * @param since when the status began, by the clock of the node that declared it
 * @param addresses inside the mesh, at most two
 * @param services the services it offers
 * @param self whether it is this machine
 * @param entry the entry that caused the status, {@code AUTHOR/SEQUENCE}; empty when the agent gave none
 * @param reason explains the status to the user; empty when the agent gave none
 * @param planned {@code stopped} or {@code restarting} if it is absent after giving notice; otherwise empty
 */
public record AgentMember(
        NodeId id,
        String name,
        MemberStatus status,
        long incarnation,
        Instant since,
        List<InetAddress> addresses,
        List<Service> services,
        boolean self,
        String entry,
        String reason,
        String planned) {
    public AgentMember {
        addresses = List.copyOf(addresses);
        services = List.copyOf(services);
    }

    /** The member's service with the given name. */
    public Optional<Service> service(String wanted) {
        return services.stream()
                .filter(service -> service.name().equals(wanted))
                .findFirst();
    }

    AgentMember because(String newEntry, String newReason) {
        return new AgentMember(
                id, name, status, incarnation, since, addresses, services, self, newEntry, newReason, planned);
    }
}
