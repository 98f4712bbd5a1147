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
import java.util.TreeMap;
import java.util.stream.Stream;

/** The routes to single members that the mesh's connected route is not enough for. */
final class HostRoutes {
    private HostRoutes() {}

    static List<TableRoute> of(Inputs inputs, DesiredInterface mesh, Collision collision) {
        Inputs.Tunnels tunnels = inputs.tunnels();
        Map<NodeId, Integer> limits = inputs.snapshot().reach().packetLimits();
        List<TableRoute> routes = new ArrayList<>();
        if (!collision.exists()
                && tunnels.silent().isEmpty()
                && tunnels.nested().isEmpty()
                && limits.isEmpty()) {
            return routes;
        }
        int full = mesh.config().mtu();
        String device = mesh.config().name();
        int sharing = inputs.footprint().sharingMetric();
        if (collision.keepsTheRest()) {
            routes.add(new TableRoute(collision.range(), device, TableRoute.MAIN, 0, sharing));
        }
        // Also for a member without a peer, whose packets would otherwise go to the other network.
        Map<IpPrefix, Integer> keptMtus = new TreeMap<>();
        collision.kept().stream()
                .filter(address -> !mesh.addresses().contains(address))
                .forEach(address -> keptMtus.put(address, 0));
        for (Member member : inputs.snapshot().view().members()) {
            DesiredPeer peer = mesh.peers().get(member.wireguardKey());
            if (peer == null) {
                continue;
            }
            // The kernel's WireGuard rejects packets for an address that no peer has, so that connections fail at once.
            if (tunnels.dropsInSilence() && peer.allowedIps().isEmpty()) {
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
                peer.allowedIps().forEach(address -> keptMtus.replace(address, mtu));
                inMesh(peer.allowedIps().stream(), mesh)
                        .forEach(host ->
                                routes.add(new TableRoute(host, device, TableRoute.MAIN, mtu, Footprint.METRIC)));
            }
        }
        keptMtus.forEach((address, mtu) -> routes.add(new TableRoute(address, device, TableRoute.MAIN, mtu, sharing)));
        return routes;
    }

    /** The addresses of members, that a connected route of the interface covers. */
    private static Stream<IpPrefix> inMesh(Stream<IpPrefix> ranges, DesiredInterface mesh) {
        return ranges.filter(
                range -> mesh.addresses().stream().anyMatch(own -> own.network().contains(range)));
    }
}
