package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The routes to single members that the mesh's connected route is not enough for. */
final class HostRoutes {
    private HostRoutes() {}

    static List<TableRoute> of(Inputs inputs, DesiredInterface mesh) {
        Inputs.Tunnels tunnels = inputs.tunnels();
        Map<NodeId, Integer> limits = inputs.snapshot().reach().packetLimits();
        List<TableRoute> routes = new ArrayList<>();
        if (tunnels.silent().isEmpty() && tunnels.nested().isEmpty() && limits.isEmpty()) {
            return routes;
        }
        int full = mesh.config().mtu();
        for (Member member : inputs.snapshot().view().members()) {
            DesiredPeer peer = mesh.peers().get(member.wireguardKey());
            if (peer == null) {
                continue;
            }
            // The kernel's WireGuard rejects packets for an address that no peer has, so that connections fail at once.
            if (tunnels.dropsInSilence()
                    && peer.allowedIps().isEmpty()
                    && !mesh.relays().containsKey(peer.key())) {
                inMesh(
                                Stream.of(member.meshIp4(), member.meshIp6())
                                        .filter(Objects::nonNull)
                                        .map(IpPrefix::host),
                                mesh)
                        .forEach(host -> routes.add(TableRoute.unreachable(host)));
            }
            // The packets of a nested tunnel are wrapped twice, and probes may have shown a path to drop large ones.
            int mtu = Math.min(
                    tunnels.nested().contains(peer.key()) ? DataPath.NESTED_MTU : full,
                    limits.getOrDefault(member.id(), full));
            if (mtu < full) {
                inMesh(peer.allowedIps().stream(), mesh)
                        .forEach(host -> routes.add(
                                new TableRoute(host, mesh.config().name(), TableRoute.MAIN, mtu, Footprint.METRIC)));
            }
        }
        return routes;
    }

    /** The addresses of members, in the families that the interface has. */
    private static Stream<IpPrefix> inMesh(Stream<IpPrefix> ranges, DesiredInterface mesh) {
        return ranges.filter(
                range -> mesh.addresses().stream().anyMatch(own -> own.network().contains(range)));
    }
}
