package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.routing.Inbound;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds control plane ports that do not respond. Firewall rules need the address and port, so both are given. */
public final class PortFindings {
    private static final int MAX_NAMED = 4;

    private PortFindings() {}

    /** @param closed the members that respond only through their tunnel */
    public static List<Finding> of(Snapshot snapshot, Set<NodeId> closed) {
        List<Member> others = snapshot.view().members().stream()
                .filter(member -> !member.id().equals(snapshot.self()))
                .toList();
        List<Member> alive =
                others.stream().filter(member -> member.status().isPresent()).toList();
        List<Member> dead = others.stream()
                .filter(member -> member.status() == MemberStatus.DEAD)
                .filter(member -> mayBeBlocked(snapshot.account(member).now().reason()))
                .toList();
        if (alive.isEmpty() && dead.size() > 1) {
            return List.of(Code.MEMBERS_UNREACHABLE
                    .found("none of " + dead.size() + " members answers" + tried(dead.stream()))
                    .guessing(
                            ": they may be off or have new addresses, this machine may be offline, or a firewall may block "
                                    + ownPort(snapshot) + ". If you know where one is now: weft locate NODE HOST"));
        }
        List<Member> inside =
                alive.stream().filter(member -> closed.contains(member.id())).toList();
        if (inside.size() > 1 && inside.size() == alive.size()) {
            return List.of(Code.CONTROL_PORT_BLOCKED.found(
                    "no member's agent answers outside of its tunnel" + tried(inside.stream())
                            + ": a firewall on this machine or on its way out may block " + ownPort(snapshot)
                            + "; without tunnels it would be cut off"));
        }
        return inside.stream()
                .filter(member -> !isBehindAnotherNat(member, snapshot))
                .map(member -> Code.CONTROL_PORT_BLOCKED.found(
                        member,
                        member.name() + ": its agent answers through the tunnel alone" + tried(Stream.of(member))
                                + ": a firewall there, here or on the way may block that UDP port; without the tunnel"
                                + " it would be cut off"))
                .toList();
    }

    /**
     * A NAT drops calls without any firewall. If this machine is public, the member can call out and judges that path.
     */
    private static boolean isBehindAnotherNat(Member member, Snapshot snapshot) {
        View view = snapshot.view();
        return Inbound.of(member, view) == Inbound.CLOSED
                && view.member(snapshot.self())
                        .filter(self -> Inbound.of(self, view).isOpen() || areApart(self, member))
                        .isPresent();
    }

    private static boolean areApart(Member one, Member other) {
        List<InetAddress> these = outerAddresses(one);
        List<InetAddress> those = outerAddresses(other);
        return !these.isEmpty() && !those.isEmpty() && Collections.disjoint(these, those);
    }

    private static List<InetAddress> outerAddresses(Member member) {
        return member.endpoints().stream()
                .filter(at -> !Contact.isPrivate(at))
                .map(Endpoint::address)
                .toList();
    }

    /** Neither a notice nor a coordinator's report has to do with these ports. */
    private static boolean mayBeBlocked(Observation.Reason reason) {
        return !reason.isPlanned() && reason != Observation.Reason.COORDINATOR;
    }

    private static String tried(Stream<Member> members) {
        String endpoints = members.flatMap(member -> member.controlEndpoints().stream())
                .map(Endpoint::toString)
                .distinct()
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", "));
        return endpoints.isEmpty() ? "" : " (tried UDP " + endpoints + ")";
    }

    /** A node announces the endpoints of its own interfaces last. */
    private static String ownPort(Snapshot snapshot) {
        List<Endpoint> own = snapshot.view()
                .member(snapshot.self())
                .map(Member::controlEndpoints)
                .orElse(List.of());
        return own.isEmpty() ? "UDP" : "UDP port " + own.getLast().port() + " (control plane)";
    }
}
