package dev.weft.agent.testing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import java.net.Inet4Address;
import java.util.Map;

/** Shows a mesh whose members have loopback addresses, so that a test can listen and connect in their place. */
public final class LoopbackMesh {
    private LoopbackMesh() {}

    public static Inet4Address address(int node) {
        return (Inet4Address) Endpoint.parseAddress("127.0.86." + node);
    }

    /** As node1 sees it; each member is called "node" and its number. */
    public static Snapshot of(MadeUpMesh mesh, Reach reach) {
        View view = mesh.view();
        return new Snapshot(
                1,
                mesh.id(1),
                Snapshot.Standing.MEMBER,
                view.withMembers(
                        view.members().stream().map(LoopbackMesh::moved).toList()),
                reach,
                Map.of());
    }

    private static Member moved(Member member) {
        return new Member(
                member.id(),
                member.name(),
                member.status(),
                member.incarnation(),
                member.since(),
                member.cause(),
                member.admin(),
                address(Integer.parseInt(member.name().substring("node".length()))),
                member.meshIp6(),
                member.wireguardKey(),
                member.endpoints(),
                member.controlEndpoints(),
                member.services(),
                member.forked(),
                member.inviter(),
                member.terms());
    }
}
