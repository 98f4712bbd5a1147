package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.reconcile.desired.Collision;
import dev.weft.agent.reconcile.desired.RoutingLayout;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Tells the user and the other members what a {@link Collision} costs. */
record CollisionReport(RoutingLayout layout) {

    List<Finding> findings() {
        Collision collision = layout.collision();
        if (!collision.exists()) {
            return List.of();
        }
        Route widest = Collections.min(
                collision.rivals(),
                Comparator.comparingInt(route -> route.destination().prefixLength()));
        String overlap = "the mesh's range " + collision.range() + " overlaps the route " + widest + " of this machine";
        if (collision.lost().isEmpty()) {
            return List.of(Code.RANGE_SHARED.found(
                    overlap + "; the members keep their addresses, and all others are left to that network"));
        }
        String lost = collision.kept().isEmpty()
                ? "this machine's own mesh address, so all members are"
                : layout.inputs().snapshot().view().members().stream()
                        .filter(member -> MemberNames.isCurrent(member)
                                && member.meshIp4() != null
                                && collision.lost().contains(IpPrefix.host(member.meshIp4())))
                        .map(Member::name)
                        .collect(Collectors.joining(
                                " and ",
                                "the IPv4 address of ",
                                collision.lost().size() == 1 ? ", so that member is" : ", so those members are"));
        return List.of(Code.ADDRESS_LOST.found(overlap + "; that network takes " + lost
                + (layout.inputs().host().hasIpv6()
                        ? " reached by IPv6 only, and cannot relay for this machine"
                        : " out of reach until this machine has IPv6")));
    }

    /** Empty if no address is lost. */
    String announced() {
        Snapshot snapshot = layout.inputs().snapshot();
        return snapshot.view()
                .member(snapshot.self())
                .map(Member::meshIp4)
                .map(own -> LostAddresses.text(
                        layout.collision().lost().stream()
                                .map(IpPrefix::address)
                                .toList(),
                        own))
                .orElse("");
    }
}
