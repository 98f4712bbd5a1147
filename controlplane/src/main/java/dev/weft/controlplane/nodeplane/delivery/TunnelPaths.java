package dev.weft.controlplane.nodeplane.delivery;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.routing.LostAddresses;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The paths to other agents inside the tunnels that this machine's data plane has. A NAT passes tunnel packets even
 * after it has dropped its mapping for the control plane's port.
 */
public final class TunnelPaths {
    private static final int METERED_PERIODS = 30;

    private final Ledger ledger;
    private final Ipv6Range ipv6Range;
    private DataPath path = DataPath.NONE;
    private Set<NodeId> relayed = Set.of();
    private Set<NodeId> reliedOn = Set.of();

    public TunnelPaths(Ledger ledger) {
        this.ledger = ledger;
        this.ipv6Range = new Ipv6Range(ledger.network());
    }

    public void see(DataPath now) {
        path = now;
    }

    public DataPath path() {
        return path;
    }

    /** Sets the peers whose tunnel goes through a relay. */
    public void relayed(Set<NodeId> now) {
        relayed = now;
    }

    /** Sets the peers whose agent is reached only inside the tunnel, and returns whether they have changed. */
    public boolean reliesOn(Set<NodeId> now) {
        boolean changed = !now.equals(reliedOn);
        reliedOn = now;
        return changed;
    }

    /** Whether the tunnel's session may lapse, so that no periodic probe should keep it alive. */
    public boolean mayLapse(NodeId peer) {
        return path.onDemand().contains(peer) && !reliedOn.contains(peer);
    }

    /** Whether this node or the peer is metered. */
    public boolean isMetered(NodeId peer) {
        return saysMetered(peer) || saysMetered(ledger.self());
    }

    private boolean saysMetered(NodeId node) {
        return ledger.record(node)
                .flatMap(NodeRecord::announced)
                .filter(announced -> Metered.isAnnounced(announced.services()))
                .isPresent();
    }

    /** The period of a routine check of the path to the peer, which is much longer if that is metered. */
    public long periodMillis(NodeId peer, long usualMillis) {
        return isMetered(peer) ? METERED_PERIODS * usualMillis : usualMillis;
    }

    public boolean hasTunnel(NodeId peer) {
        return path.sessions().containsKey(peer) || path.indirect().contains(peer) || relayed.contains(peer);
    }

    /** Whether it is an address of the mesh itself. */
    public boolean isInside(InetAddress address) {
        return address instanceof Inet6Address ipv6
                ? ipv6Range.contains(ipv6)
                : ledger.genesis()
                        .filter(genesis -> address instanceof Inet4Address ipv4
                                && genesis.ipv4Range().contains(ipv4))
                        .isPresent();
    }

    /**
     * Where the peer's agent listens inside the tunnel; empty when there is no tunnel, or its port is not known. The
     * quiet tunnel of a dead member is left alone, since the data plane takes each packet there for a program's need.
     */
    public Optional<InetSocketAddress> to(NodeId peer) {
        boolean isDormant = path.quiet().contains(peer)
                && ledger.record(peer)
                        .filter(known -> known.status() == MemberStatus.DEAD)
                        .isPresent();
        return hasTunnel(peer) && !isDormant ? inside(peer) : Optional.empty();
    }

    /** Like {@link #to}, but for a tunnel that is idle, and which a datagram to that address wakes. */
    Optional<InetSocketAddress> toIdle(NodeId peer) {
        return path.onDemand().contains(peer) && !hasTunnel(peer) ? inside(peer) : Optional.empty();
    }

    private Optional<InetSocketAddress> inside(NodeId peer) {
        return ledger.view()
                .member(peer)
                .flatMap(member -> port(peer).map(port -> new InetSocketAddress(address(member), port)));
    }

    /** Like {@link #to}, but always over IPv6. */
    public Optional<InetSocketAddress> toByIpv6(NodeId peer) {
        return to(peer).flatMap(target ->
                ledger.view().member(peer).map(member -> new InetSocketAddress(member.meshIp6(), target.getPort())));
    }

    private InetAddress address(Member member) {
        return LostAddresses.reaching(member, ledger.self(), ledger.view());
    }

    /** A node announces its local interface addresses last, and those have the real port regardless of NAT. */
    private Optional<Integer> port(NodeId peer) {
        List<Endpoint> announced =
                ledger.record(peer).map(NodeRecord::controlEndpoints).orElse(List.of());
        return announced.isEmpty()
                ? Optional.empty()
                : Optional.of(announced.getLast().port());
    }
}
