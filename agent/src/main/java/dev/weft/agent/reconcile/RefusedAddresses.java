package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.reconcile.plan.Desired;
import dev.weft.agent.reconcile.plan.DesiredPeer;
import dev.weft.agent.reconcile.plan.Plan;
import dev.weft.agent.reconcile.plan.Step;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
    private Set<IpPrefix> refused = Set.of();
    private boolean isFirst = true;

    RefusedAddresses(Machine machine, String interfaceName) {
        this.machine = machine;
        this.interfaceName = interfaceName;
    }

    /** The steps that {@link #update} would take. */
    List<Step> plan(View view, Desired desired) {
        return steps(present(view, desired), wanted(view, desired));
    }

    /** Refuses exactly the addresses of silent members, whose peers have no allowed IPs. */
    void update(View view, Desired desired) {
        change(present(view, desired), wanted(view, desired));
        isFirst = false;
    }

    /** Removes the routes, since no agent will be running to notice when the members return. */
    void clear() {
        change(refused, Set.of());
    }

    private Set<IpPrefix> wanted(View view, Desired desired) {
        Set<IpPrefix> wanted = view.members().stream()
                .filter(member -> isSilent(member, desired))
                .flatMap(RefusedAddresses::addresses)
                .collect(Collectors.toCollection(TreeSet::new));
        return wanted.isEmpty() || machine.wireguard(interfaceName).isInUserSpace() ? wanted : Set.of();
    }

    /** The routes that exist: others may have removed some, and a killed agent may have left some behind. */
    private Set<IpPrefix> present(View view, Desired desired) {
        Stream<IpPrefix> candidates = isFirst
                ? view.members().stream()
                        .filter(member -> desired.peers().containsKey(member.wireguardKey()))
                        .filter(member -> !machine.hasRouteTo(address(member)))
                        .flatMap(RefusedAddresses::addresses)
                : refused.stream().filter(host -> !machine.hasRouteTo(host.address()));
        return candidates.collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Step> steps(Set<IpPrefix> present, Set<IpPrefix> wanted) {
        return Stream.<Step>concat(
                        present.stream()
                                .filter(host -> !wanted.contains(host))
                                .map(host -> new Step.RemoveTableRoute(TableRoute.unreachable(host))),
                        wanted.stream()
                                .filter(host -> !present.contains(host))
                                .map(host -> new Step.AddTableRoute(TableRoute.unreachable(host))))
                .toList();
    }

    private void change(Set<IpPrefix> present, Set<IpPrefix> wanted) {
        refused = wanted;
        try {
            machine.ip(new Plan(steps(present, wanted)).routeCommands().toList());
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
