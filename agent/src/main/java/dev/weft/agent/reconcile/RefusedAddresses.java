package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes connections to a silent member fail immediately. The kernel's WireGuard rejects packets for an address that no
 * peer has. wireguard-go drops them silently, so it needs an unreachable route for each such address.
 */
final class RefusedAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedAddresses.class);

    private final Machine machine;
    private final String interfaceName;
    private Set<IpPrefix> refused = new TreeSet<>();
    private boolean isFirst = true;

    RefusedAddresses(Machine machine, String interfaceName) {
        this.machine = machine;
        this.interfaceName = interfaceName;
    }

    /** Refuses exactly the addresses of silent members, whose peers have no allowed IPs. */
    void update(View view, Desired desired) {
        Set<IpPrefix> wanted = new TreeSet<>();
        view.members().stream()
                .filter(member -> isSilent(member, desired))
                .flatMap(RefusedAddresses::addresses)
                .forEach(wanted::add);
        if (isFirst) {
            isFirst = false;
            // A killed agent may have left unreachable routes behind.
            view.members().stream()
                    .filter(member -> desired.peers().containsKey(member.wireguardKey()))
                    .filter(member -> !machine.hasRouteTo(address(member)))
                    .flatMap(RefusedAddresses::addresses)
                    .forEach(refused::add);
        }
        boolean isNeeded = wanted.isEmpty() || machine.wireguard(interfaceName).isInUserSpace();
        change(isNeeded ? wanted : new TreeSet<>());
    }

    /** Removes the routes, since no agent will be running to notice when the members return. */
    void clear() {
        change(new TreeSet<>());
    }

    private void change(Set<IpPrefix> wanted) {
        if (wanted.equals(refused)) {
            return;
        }
        List<String> commands = Stream.concat(
                        refused.stream()
                                .filter(address -> !wanted.contains(address))
                                .map(address -> "route del unreachable " + address),
                        wanted.stream()
                                .filter(address -> !refused.contains(address))
                                .map(address -> "route replace unreachable " + address))
                .toList();
        refused = wanted;
        try {
            machine.ip(commands);
        } catch (MachineException e) {
            // The machine has no IPv6, or the route was removed externally; the other commands still ran.
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("refusing.failed");
        }
    }

    private static boolean isSilent(Member member, Desired desired) {
        DesiredPeer peer = desired.peers().get(member.wireguardKey());
        return peer != null && peer.allowedIps().isEmpty() && !desired.relays().containsKey(peer.key());
    }

    private static InetAddress address(Member member) {
        return Optional.<InetAddress>ofNullable(member.meshIp4()).orElse(member.meshIp6());
    }

    private static Stream<IpPrefix> addresses(Member member) {
        return Stream.of(address(member), member.meshIp6()).distinct().map(IpPrefix::host);
    }
}
