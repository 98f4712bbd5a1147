package dev.weft.agent.reconcile;

import dev.weft.agent.os.Clock;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.FilterTable;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.AccessTable;
import dev.weft.agent.reconcile.plan.FlowCounters;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nftables table with which a relay passes on nested tunnels. A WireGuard packet from one member to the port of
 * another leaves for that member's WireGuard, and comes from the port of the first. The table keeps no state, so it
 * works without the agent.
 */
final class RelayTable {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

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
                iifname "%2$s" ct state untracked ip daddr . udp dport @wireguards counter ip saddr set %3$s
              }
            %9$s}
            """;

    private final String interfaceName;
    private final String name;
    private final FilterTable table;
    private final Clock clock;
    private @Nullable RelayPorts builtFrom;
    private String built = "";
    private long retryAtMillis = Long.MIN_VALUE;
    private volatile String trouble = "";

    RelayTable(Machine machine, String interfaceName, Clock clock) {
        this.interfaceName = interfaceName;
        this.name = AccessTable.nameOf(interfaceName) + ".relay";
        this.table = machine.filterTable(name);
        this.clock = clock;
    }

    /** The step that {@link #update} would take, if any. */
    Optional<Step> plan(RelayPorts ports, NodeId self) {
        String wanted = text(ports, self);
        return wanted.equals(table.read()) ? Optional.empty() : Optional.of(new Step.SetTable(name, wanted));
    }

    /** Writes the table if it is not as it should be. A failure leaves the rest of the interface unaffected. */
    void update(RelayPorts ports, NodeId self) {
        if (!ports.equals(builtFrom)) {
            built = text(ports, self);
            builtFrom = ports;
        }
        if (clock.monotonicMillis() < retryAtMillis) {
            return;
        }
        try {
            if (built.isEmpty()) {
                table.remove();
            } else {
                table.keep(built);
            }
            trouble = "";
        } catch (MachineException e) {
            if (trouble.isEmpty()) {
                LOG.atError().addKeyValue("reason", e.getMessage()).log("relay.failed");
            }
            trouble = "this relay cannot pass on the members' tunnels: " + e.getMessage();
            retryAtMillis = clock.monotonicMillis() + AccessControl.RETRY_MILLIS;
        }
    }

    String name() {
        return name;
    }

    void remove() {
        table.remove();
    }

    /** Why the table cannot be written; empty if it can. */
    Optional<String> trouble() {
        return Optional.of(trouble).filter(text -> !text.isEmpty());
    }

    private String text(RelayPorts all, NodeId self) {
        RelayPorts.Port own = all.ports().get(self);
        List<RelayPorts.Port> others =
                all.ports().values().stream().filter(port -> !port.equals(own)).toList();
        if (own == null || others.isEmpty()) {
            return "";
        }
        return TEXT.formatted(
                name,
                interfaceName,
                address(own),
                elements(
                        others, port -> address(port) + " . " + port.wireguard().port()),
                elements(others, port -> Integer.toString(port.number())),
                elements(others, port -> address(port) + " : " + port.number()),
                elements(others, port -> port.number() + " : " + address(port)),
                elements(
                        others, port -> port.number() + " : " + port.wireguard().port()),
                FlowCounters.ofRelay(interfaceName));
    }

    private static String address(RelayPorts.Port port) {
        return port.wireguard().address().getHostAddress();
    }

    private static String elements(List<RelayPorts.Port> ports, Function<RelayPorts.Port, String> element) {
        return ports.stream().map(element).collect(Collectors.joining(", "));
    }
}
