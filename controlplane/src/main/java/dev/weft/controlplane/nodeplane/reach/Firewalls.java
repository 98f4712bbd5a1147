package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SortedSet;

/**
 * Detects what firewalls block even though the tunnel works: the control plane's port outside the tunnel, which cuts a
 * member off as soon as the tunnel goes down; and IPv6 inside the tunnel.
 */
public final class Firewalls {
    public static final BlockedPaths.Pace OUTSIDE = new BlockedPaths.Pace(20_000, 60_000, 3, 60_000);

    /** Random packet loss must not raise a warning. */
    public static final BlockedPaths.Pace IPV6 = new BlockedPaths.Pace(10_000, 240_000, 5, 240_000);

    private final NodeId self;
    private final Ledger ledger;
    private final TunnelPaths tunnels;
    private final TunnelProbes probes;
    private final BlockedPaths outside;
    private final BlockedPaths ipv6;

    public Firewalls(
            NodeId self,
            ActiveRole activeRole,
            Ledger ledger,
            TunnelPaths tunnels,
            TunnelProbes probes,
            Transmitter transmitter) {
        this.self = self;
        this.ledger = ledger;
        this.tunnels = tunnels;
        this.probes = probes;
        // An agent that is down responds on no path, and a passive node does not need its peers' ports.
        this.outside = new BlockedPaths(
                tunnels, OUTSIDE, peer -> activeRole.isTaken() && isAlive(peer), transmitter::introduceOutside);
        this.ipv6 = new BlockedPaths(
                tunnels,
                IPV6,
                this::answersByIpv4,
                peer -> tunnels.toByIpv6(peer)
                        .ifPresent(ipv6Address -> transmitter.introduceAt(peer, List.of(ipv6Address))));
    }

    private boolean isAlive(NodeId peer) {
        return ledger.view()
                .member(peer)
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .isPresent();
    }

    private boolean answersByIpv4(NodeId peer) {
        return isAlive(peer) && probes.isAnswered(peer) && hasBoth(peer) && hasBoth(self);
    }

    private boolean hasBoth(NodeId node) {
        return ledger.view()
                .member(node)
                .filter(member -> member.meshIp4() != null && Service.carriesIpv6(member.services()))
                .isPresent();
    }

    /** The members that respond only inside their tunnel. */
    SortedSet<NodeId> closedPorts() {
        return outside.closed();
    }

    /** The members that respond only over IPv4 inside their tunnel. */
    SortedSet<NodeId> ipv4Only() {
        return ipv6.closed();
    }

    /** Records the source of a sealed datagram. */
    void heardFrom(NodeId peer, InetSocketAddress from, long now) {
        InetAddress address = from.getAddress();
        if (!tunnels.isInside(address)) {
            outside.heard(peer, now);
        } else if (address instanceof Inet6Address) {
            ipv6.heard(peer, now);
        }
    }

    /** Records the source of a member's introduction. */
    void introducedFrom(NodeId peer, InetSocketAddress from, long now) {
        if (from.getAddress() instanceof Inet6Address address && tunnels.isInside(address)) {
            ipv6.askedBy(peer, now);
        }
    }

    void tunnelsChanged(long now) {
        outside.tunnelsChanged(now);
        ipv6.tunnelsChanged(now);
    }

    void stop() {
        outside.stop();
        ipv6.stop();
    }

    long nextWakeMillis() {
        return Math.min(outside.nextWakeMillis(), ipv6.nextWakeMillis());
    }

    void wake(long now) {
        outside.wake(now);
        ipv6.wake(now);
    }
}
