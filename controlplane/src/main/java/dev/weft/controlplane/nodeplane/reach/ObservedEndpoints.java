package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.wire.Message.Sighted;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node's addresses as observed and reported by its peers. They change rarely: the majority wins, and each change
 * lengthens the delay before the next.
 */
public final class ObservedEndpoints {
    /** Time to collect related reports, which arrive one by one and for both ports. */
    static final long SETTLE_MILLIS = 250;

    /** If no report arrives for this long after the machine's own addresses change, it is no longer behind a NAT. */
    static final long SILENCE_MILLIS = 30_000;

    /** For this long after such a change, peers unaware of it may still report the old address. */
    static final long FORMER_MILLIS = 10_000;

    /** After so long with tunnels only over TCP, nobody can confirm what was once seen of UDP. */
    private static final long WITHOUT_UDP_MILLIS = 60_000;

    static final int MAX_FORMER_ADDRESSES = 16;

    private final CoreClock clock;
    private final TunnelPaths tunnels;
    private final Predicate<NodeId> isPresent;
    private final PortSightings wireguard4 = new PortSightings();
    private final PortSightings wireguard6 = new PortSightings();
    private final PortSightings control4 = new PortSightings();
    private final PortSightings control6 = new PortSightings();
    private final List<PortSightings> all = List.of(wireguard4, wireguard6, control4, control6);
    private long electAt = Long.MAX_VALUE;
    private long silentAt = Long.MAX_VALUE;
    private long withoutUdpSince = Long.MAX_VALUE;
    private Set<Endpoint> former = Set.of();
    private long formerUntil = Long.MIN_VALUE;
    private Collection<Endpoint> own = Set.of();
    private final Set<InetAddress> onceOwn = Collections.newSetFromMap(new LruMap<>(MAX_FORMER_ADDRESSES));
    private @Nullable SightingCheck check;

    public ObservedEndpoints(CoreClock clock, TunnelPaths tunnels, Predicate<NodeId> isPresent) {
        this.clock = clock;
        this.tunnels = tunnels;
        this.isPresent = isPresent;
    }

    List<Endpoint> wireguard() {
        return elected(wireguard4, wireguard6);
    }

    List<Endpoint> control() {
        return elected(control4, control6);
    }

    /** Each recent reporter's view of WireGuard over IPv4. */
    List<Endpoint> sightings() {
        return wireguard4.votes();
    }

    private static List<Endpoint> elected(PortSightings ipv4, PortSightings ipv6) {
        return Stream.of(ipv4, ipv6)
                .flatMap(portSightings -> portSightings.elected().stream())
                .toList();
    }

    /** A member says where it sees this node. Returns the members whose tunnels must be probed to check that. */
    Set<NodeId> reported(NodeId reporter, Sighted sighted) {
        boolean castsDoubt = false;
        for (Endpoint endpoint : sighted.wireguard()) {
            castsDoubt |= vote(reporter, endpoint, wireguard4, wireguard6);
        }
        for (Endpoint endpoint : sighted.control()) {
            castsDoubt |= vote(reporter, endpoint, control4, control6);
        }
        Set<NodeId> asked = new TreeSet<>();
        if (castsDoubt && check == null) {
            all.forEach(port -> asked.addAll(port.voters()));
            check = new SightingCheck(asked, clock.millis());
        }
        plan();
        return asked;
    }

    /** Returns whether the vote suggests that the NAT has changed. */
    private boolean vote(NodeId reporter, Endpoint endpoint, PortSightings ipv4, PortSightings ipv6) {
        boolean isFormer = clock.millis() < formerUntil && former.contains(endpoint);
        if (isFormer || wasReplaced(endpoint.address()) || !isPlausible(endpoint.address())) {
            return false;
        }
        PortSightings port = endpoint.address() instanceof Inet4Address ? ipv4 : ipv6;
        return !port.vote(reporter, endpoint).orElse(endpoint).equals(endpoint)
                || !port.elected().orElse(endpoint).address().equals(endpoint.address());
    }

    /** Records the addresses that this machine announces without having been told of them. */
    void has(Collection<Endpoint> endpoints) {
        own = endpoints;
        own.forEach(endpoint -> onceOwn.add(endpoint.address()));
    }

    /**
     * Whether this machine has had that address, and now has another public one. A peer goes on seeing it there while
     * its session lasts, and would never take its report back.
     */
    private boolean wasReplaced(InetAddress address) {
        return onceOwn.contains(address)
                && own.stream().map(Endpoint::address).noneMatch(address::equals)
                && own.stream()
                        .anyMatch(now -> (now.address() instanceof Inet4Address) == (address instanceof Inet4Address)
                                && !Contact.isPrivate(now));
    }

    /** Records the source of a member's datagram. */
    void heardFrom(NodeId sender, InetAddress from) {
        SightingCheck running = check;
        if (running != null && tunnels.isInside(from)) {
            Optional.ofNullable(tunnels.path().sessions().get(sender)).ifPresent(at -> running.heard(sender, at));
        }
    }

    private long changeableAt(PortSightings port) {
        return check != null && port.isDisputed()
                ? Math.max(check.endMillis, port.changeableAt())
                : port.changeableAt();
    }

    private boolean isPlausible(InetAddress address) {
        return !address.isAnyLocalAddress()
                && !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress()
                && !tunnels.isInside(address);
    }

    private void plan() {
        long settled = Math.min(electAt, clock.millis() + SETTLE_MILLIS);
        electAt = all.stream()
                .filter(portSightings -> !portSightings.leading(isPresent).equals(portSightings.elected()))
                .mapToLong(portSightings -> Math.max(settled, changeableAt(portSightings)))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * This machine's own addresses have changed, so earlier reports are obsolete.
     *
     * @param previous its previous endpoints
     */
    void moved(Set<Endpoint> previous) {
        former = Set.copyOf(previous);
        formerUntil = clock.millis() + FORMER_MILLIS;
        all.forEach(PortSightings::forgetVotes);
        check = null;
        electAt = Long.MAX_VALUE;
        silentAt = clock.millis() + SILENCE_MILLIS;
    }

    /** Takes the tunnels of a node that accepts no connections over TCP. It may have moved, and kept its address. */
    void seeTunnels(Collection<Endpoint> sessions) {
        boolean isWithoutUdp = sessions.stream().allMatch(Contact::isPrivate)
                && sessions.stream().anyMatch(at -> at.address().isLoopbackAddress());
        withoutUdpSince = isWithoutUdp ? Math.min(withoutUdpSince, clock.millis()) : Long.MAX_VALUE;
        if (withoutUdpSince <= clock.millis() - WITHOUT_UDP_MILLIS
                && silentAt == Long.MAX_VALUE
                && wireguard().stream().anyMatch(at -> !Contact.isPrivate(at))) {
            moved(Set.of());
        }
    }

    long nextWakeMillis() {
        return Math.min(Math.min(electAt, silentAt), check == null ? Long.MAX_VALUE : check.endMillis);
    }

    void stop() {
        check = null;
        electAt = Long.MAX_VALUE;
        silentAt = Long.MAX_VALUE;
    }

    /** Returns whether the observed addresses have changed. */
    boolean wake(long now) {
        boolean changed = false;
        SightingCheck running = check;
        if (running != null && now >= running.endMillis) {
            all.stream().filter(PortSightings::isDisputed).forEach(port -> port.discard(running::disproves));
            check = null;
            electAt = now;
        }
        if (now >= silentAt) {
            silentAt = Long.MAX_VALUE;
            for (PortSightings portSightings : all) {
                changed |= !portSightings.hasVotes() && portSightings.elect(Optional.empty(), now);
            }
        }
        if (now >= electAt) {
            electAt = Long.MAX_VALUE;
            for (PortSightings portSightings : all) {
                changed |= now >= changeableAt(portSightings)
                        && portSightings.elect(portSightings.leading(isPresent), now);
            }
            plan();
        }
        return changed;
    }
}
