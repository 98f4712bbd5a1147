package dev.weft.agent.nat;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import java.net.Inet4Address;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells from what the members announce which of them can be reached only by opening both NATs. */
final class NatPeers {

    private NatPeers() {}

    /** The WireGuard flows to those of the chosen live members that seem to be behind a NAT. */
    static Stream<Flow> flows(Snapshot snapshot, Predicate<NodeId> isChosen) {
        return others(snapshot)
                .filter(member -> isChosen.test(member.id()) && isBehindNat(member))
                .flatMap(member ->
                        Flow.across(Flow.Port.WIREGUARD, member.endpoints()).limit(1));
    }

    /** Whether some member can tell this machine its outer endpoint, and pass that on. */
    static boolean hasIntroducer(Snapshot snapshot) {
        return others(snapshot)
                .anyMatch(member ->
                        !isBehindNat(member) && member.endpoints().stream().anyMatch(Flow::isOuter));
    }

    /** Whether this machine has announced that endpoint of its WireGuard. */
    static boolean isAnnounced(Snapshot snapshot, Endpoint own) {
        return snapshot.view()
                .member(snapshot.self())
                .filter(self -> self.endpoints().contains(own))
                .isPresent();
    }

    /** Whether the flow leads to a member that answers, so that it must be left alone. */
    static boolean isAnswered(Flow flow, Snapshot snapshot, DataPath path) {
        return flow.port() == Flow.Port.WIREGUARD
                ? path.sessions().containsValue(flow.to())
                : others(snapshot).anyMatch(member -> member.controlEndpoints().contains(flow.to()));
    }

    private static Stream<Member> others(Snapshot snapshot) {
        return snapshot.view().members().stream()
                .filter(member -> member.status().isPresent() && !member.id().equals(snapshot.self()));
    }

    private static boolean isBehindNat(Member member) {
        return member.services().stream().noneMatch(service -> service.name().equals(Service.RELAY))
                && member.endpoints().stream()
                        .anyMatch(own -> own.address() instanceof Inet4Address && Contact.isPrivate(own));
    }
}
