package dev.weft.agent.daemon;

import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.path.TcpEndpoints;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Combines WireGuard's tunnel state with the results of in-tunnel probes and the relays in use. */
final class TunnelView {
    private TunnelView() {}

    /**
     * All tunnels to members.
     *
     * @param unreached members that have had time to get a session but have none. If nothing was sent by then, no
     *     packets get out: WireGuard does not count packets that it could not send
     */
    public static Map<PublicKey32, TunnelJson> of(
            Map<PublicKey32, TunnelJson> wireguard,
            Snapshot snapshot,
            Map<NodeId, TunnelProbe> probes,
            Set<NodeId> unreached) {
        Map<PublicKey32, TunnelJson> tunnels = new HashMap<>(wireguard);
        for (Member member : snapshot.view().members()) {
            tunnels.computeIfPresent(member.wireguardKey(), (key, tunnel) -> {
                NamedNodeJson relay = relay(member, tunnel, snapshot);
                return with(
                        tunnel,
                        probes.get(member.id()),
                        relay,
                        unreached.contains(member.id()),
                        isOverTcp(relay == null ? tunnel : tunnelTo(relay, wireguard, snapshot)));
            });
        }
        return tunnels;
    }

    private static @Nullable NamedNodeJson relay(Member member, TunnelJson tunnel, Snapshot snapshot) {
        if (tunnel.relay() != null) {
            return tunnel.relay();
        }
        NodeId relay = snapshot.reach().relays().get(member.id());
        return relay == null || !tunnel.state().equals(TunnelJson.RELAYED)
                ? null
                : snapshot.view()
                        .member(relay)
                        .map(by -> new NamedNodeJson(by.id().toString(), by.name()))
                        .orElse(null);
    }

    private static TunnelJson tunnelTo(NamedNodeJson relay, Map<PublicKey32, TunnelJson> wireguard, Snapshot snapshot) {
        return snapshot.view()
                .member(NodeId.parse(relay.id()))
                .map(member -> wireguard.get(member.wireguardKey()))
                .orElse(TunnelJson.NONE);
    }

    private static boolean isOverTcp(TunnelJson tunnel) {
        return tunnel.endpoint() != null && TcpEndpoints.isOverTcp(Endpoint.parse(tunnel.endpoint()));
    }

    private static TunnelJson with(
            TunnelJson tunnel,
            @Nullable TunnelProbe probe,
            @Nullable NamedNodeJson relay,
            boolean unreached,
            boolean overTcp) {
        boolean hasTunnel = tunnel.state().equals(TunnelJson.UP) || relay != null;
        boolean silent = hasTunnel && probe != null && probe.isSilent();
        boolean mute = unreached && tunnel.state().equals(TunnelJson.UNKNOWN);
        OptionalLong roundTrip = !hasTunnel || silent || probe == null ? OptionalLong.empty() : probe.roundTripMillis();
        return new TunnelJson(
                silent || mute ? TunnelJson.DOWN : tunnel.state(),
                relay,
                tunnel.relayCanRead(),
                tunnel.endpoint(),
                roundTrip.isPresent() && probe != null && probe.packetBytes().isPresent()
                        ? probe.packetBytes().getAsInt()
                        : null,
                tunnel.lastHandshake(),
                roundTrip.isPresent() ? roundTrip.getAsLong() : null,
                tunnel.receivedBytes(),
                tunnel.sentBytes(),
                overTcp && hasTunnel,
                tunnel.account());
    }
}
