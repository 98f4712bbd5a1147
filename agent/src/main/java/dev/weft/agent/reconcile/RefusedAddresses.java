package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.IpPrefix;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets programs fail at once that want to reach a silent member. The kernel's WireGuard refuses packets for an address
 * that no peer has; wireguard-go drops them without a word, so there a route of each such address says that it is
 * unreachable.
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

    /** From now on the addresses of members whose peer has none are refused, and no others. */
    void update(View view, Desired desired) {
        Set<IpPrefix> wanted = new TreeSet<>();
        view.members().stream()
                .filter(member -> isSilent(member, desired))
                .flatMap(RefusedAddresses::addresses)
                .forEach(wanted::add);
        if (isFirst) {
            isFirst = false;
            // An agent that was killed may have left some.
            view.members().stream()
                    .filter(member -> desired.peers().containsKey(member.wireguardKey()))
                    .filter(member -> !machine.hasRouteTo(address(member)))
                    .flatMap(RefusedAddresses::addresses)
                    .forEach(refused::add);
        }
        boolean isNeeded =
                wanted.isEmpty() || machine.userSpaceWireguard(interfaceName).isPresent();
        change(isNeeded ? wanted : new TreeSet<>());
    }

    /** Nobody will be here to notice when they are back. */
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
            // A machine without IPv6, or a route that somebody else took away; all others were carried out.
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
