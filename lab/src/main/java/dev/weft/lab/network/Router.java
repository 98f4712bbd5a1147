package dev.weft.lab.network;

import dev.weft.agent.config.AgentConfig;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import java.util.List;

/**
 * A host that translates addresses between its {@code eth0} and one host behind it, on {@code lan0}.
 *
 * @param host holds the router's network namespace
 */
public record Router(ProcessMark host) {
    /**
     * Gives a host without an {@code eth0} a cable to this router, and a default route through it.
     *
     * @param gateway the router's address on that cable, in a /24
     * @param address the host's
     */
    public void serve(ProcessMark inside, String gateway, String address, Uplink kind) {
        UnderlayNetwork.ipBatch(host, """
                link add lan0 type veth peer name eth0 netns %d
                address add %s/24 dev lan0
                link set lan0 up
                """.formatted(inside.pid(), gateway));
        LabTool.run(Namespaces.inNetwork(host, List.of("tee", "/proc/sys/net/ipv4/ip_forward")), "1");
        LabTool.run(Namespaces.inNetwork(host, List.of("nft", "-f", "-")), rules(kind, address));
        UnderlayNetwork.ipBatch(inside, """
                address add %s/24 dev eth0
                link set eth0 up
                route add default via %s
                """.formatted(address, gateway));
    }

    /**
     * Like a home router, it drops what nobody asked for before it is tracked. Otherwise a peer's early packet would
     * occupy the port that the node's own packet to that peer is about to need. That is what the accepting kind does.
     * The bridge is no hop, so it drops what one hop of the internet would end.
     */
    private static String rules(Uplink kind, String address) {
        String forwarded = switch (kind) {
            case ONE_TO_ONE -> "iifname eth0 dnat to " + address;
            case PORT_FORWARD ->
                "iifname eth0 udp dport { %d, %d } dnat to %s"
                        .formatted(AgentConfig.DEFAULT_LISTEN_PORT, AgentConfig.DEFAULT_CONTROL_PORT, address);
            default -> "";
        };
        return """
                table ip nat {
                  chain in {
                    type nat hook prerouting priority -100; policy accept;
                    %s
                  }
                  chain out {
                    type nat hook postrouting priority 100; policy accept;
                    oifname eth0 masquerade %s
                  }
                }
                table ip guard {
                  chain in {
                    type filter hook input priority 0; policy accept;
                    iifname eth0 meta l4proto udp %s drop
                  }
                  chain through {
                    type filter hook forward priority 0; policy accept;
                    %s
                    ct status dnat accept
                    iifname eth0 ct state new drop
                  }
                }
                """.formatted(
                        forwarded,
                        kind == Uplink.SYMMETRIC ? "fully-random" : "",
                        kind == Uplink.ACCEPTING ? "ip ttl 1" : "ct state new",
                        kind == Uplink.NO_UDP ? "meta l4proto udp drop" : "");
    }
}
