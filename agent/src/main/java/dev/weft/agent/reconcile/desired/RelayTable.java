package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The nftables table with which a relay passes on nested tunnels. A WireGuard packet from one member to the port of
 * another leaves for that member's WireGuard, and comes from the port of the first. The table keeps no state, so it
 * works without the agent.
 */
final class RelayTable {
    /**
     * The source address changes only after routing, which refuses a packet from the machine's own address. The match
     * on {@code ct} also makes the kernel reassemble fragments, of which only the first has ports.
     */
    private static final String TEXT = """
            table inet %1$s {
              set wireguards { type ipv4_addr . inet_service; elements = { %4$s } }
              set ports { type inet_service; elements = { %5$s } }
              map port_of { type ipv4_addr : inet_service; elements = { %6$s } }
              map address_behind { type inet_service : ipv4_addr; elements = { %7$s } }
              map port_behind { type inet_service : inet_service; elements = { %8$s } }
              chain arriving {
                type filter hook prerouting priority raw; policy accept;
                iifname "%2$s" ip daddr %3$s udp dport @ports ip saddr . udp sport @wireguards goto readdress
              }
              chain readdress {
                notrack
                udp sport set ip saddr map @port_of
                ip daddr set udp dport map @address_behind
                udp dport set udp dport map @port_behind
              }
              chain leaving {
                type filter hook forward priority filter + 10; policy accept;
                ct status dnat accept
                ct direction reply accept
                %10$s
                iifname "%2$s" ct state untracked ip daddr . udp dport @wireguards counter ip saddr set %3$s
              }
            %9$s}
            """;

    private RelayTable() {}

    /** Empty if there is nobody to relay for. */
    static String text(Footprint names, RelayPorts all, NodeId self) {
        RelayPorts.Port own = all.ports().get(self);
        List<RelayPorts.Port> others =
                all.ports().values().stream().filter(port -> !port.equals(own)).toList();
        if (own == null || others.isEmpty()) {
            return "";
        }
        return TEXT.formatted(
                names.relayTable(),
                names.meshInterface(),
                address(own),
                elements(
                        others, port -> address(port) + " . " + port.wireguard().port()),
                elements(others, port -> Integer.toString(port.number())),
                elements(others, port -> address(port) + " : " + port.number()),
                elements(others, port -> port.number() + " : " + address(port)),
                elements(
                        others, port -> port.number() + " : " + port.wireguard().port()),
                FlowCounters.ofRelay(names.meshInterface()),
                RoutingTable.refusingUnadmitted(NftText.quoted(List.of(names.meshInterface())), names));
    }

    private static String address(RelayPorts.Port port) {
        return port.wireguard().address().getHostAddress();
    }

    private static String elements(List<RelayPorts.Port> ports, Function<RelayPorts.Port, String> element) {
        return ports.stream().map(element).collect(Collectors.joining(", "));
    }
}
