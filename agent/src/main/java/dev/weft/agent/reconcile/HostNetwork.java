package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.SideVpns;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.agent.path.Uplinks;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Properties of the network outside the interface: its MTU and the on-link networks. Refreshed after each change. */
final class HostNetwork {
    private static final Logger LOG = LoggerFactory.getLogger(HostNetwork.class);
    /** A router's routes change all the time, and there may be very many. */
    static final long MIN_REFRESH_INTERVAL_MILLIS = 5_000;

    /** A machine with few routes may be a laptop, whose user waits for the mesh after each move. */
    private static final long QUICK_REFRESH_INTERVAL_MILLIS = 1_000;

    private static final int MAX_ROUTES_FOR_QUICK_REFRESH = 64;

    /** No event reports a smaller path MTU, so the kernel is polled for the values it has learned. */
    static final long PATH_MTU_POLL_MILLIS = 30_000;

    static final int MAX_PATHS = 32;

    private final Machine machine;
    private final String interfaceName;
    private final Clock clock;
    private volatile boolean changed = true;
    private long refreshedMillis = Long.MIN_VALUE / 2;
    private int mtu = UnderlayRoutes.mtu(List.of(), List.of(), "");
    /**
     * The smallest path MTU to a peer since the last network change; kept here because the kernel forgets learned
     * values.
     */
    private int smallestPathMtu = Integer.MAX_VALUE;
    /**
     * Whether the path MTU predates a network change. It stays in effect until replaced, so the interface is not
     * changed twice.
     */
    private boolean isPathMtuStale;

    /** Where that path leads. Its MTU is forgotten once no tunnel goes there. */
    private @Nullable InetAddress narrowest;

    private long pathMtuPolledMillis = Long.MIN_VALUE / 2;
    private Set<String> ownInterfaces = Set.of();
    private Set<IpPrefix> addresses = Set.of();
    private Set<IpPrefix> gateways = Set.of();
    private List<IpPrefix> onLink = List.of();
    private List<Route> routes = List.of();
    private Uplinks uplinks = new Uplinks(List.of(), List.of(), List.of(), Set.of(), address -> Optional.empty());

    HostNetwork(Machine machine, String interfaceName, Clock clock) {
        this.machine = machine;
        this.interfaceName = interfaceName;
        this.clock = clock;
    }

    /** Takes the agent's own interfaces, among them those of a former name. They are no part of the underlay. */
    void exclude(Set<String> interfaces) {
        if (!interfaces.equals(ownInterfaces)) {
            ownInterfaces = interfaces;
            refresh();
        }
    }

    void changed() {
        changed = true;
    }

    int mtu() {
        refreshIfChanged();
        return Math.min(mtu, smallestPathMtu);
    }

    /** Checks the path MTU to the peers, which an underlying tunnel, a small-MTU link or a route setting may lower. */
    void pollPathMtu(Stream<PeerState> peers) {
        long now = clock.monotonicMillis();
        if (now - pathMtuPolledMillis < PATH_MTU_POLL_MILLIS || changed) {
            return;
        }
        pathMtuPolledMillis = now;
        try {
            List<InetAddress> reached = peers.filter(PeerState::hasHandshake)
                    .flatMap(peer -> peer.endpoint().stream())
                    .map(Endpoint::address)
                    .distinct()
                    .limit(MAX_PATHS)
                    .toList();
            isPathMtuStale |= narrowest != null && !reached.contains(narrowest);
            for (InetAddress address : reached) {
                machine.network().mtuTo(address).stream()
                        .map(UnderlayRoutes::inside)
                        .filter(bytes -> isPathMtuStale || bytes < smallestPathMtu)
                        .forEach(bytes -> {
                            smallestPathMtu = bytes;
                            narrowest = address;
                            isPathMtuStale = false;
                        });
            }
        } catch (MachineException e) {
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("underlay.unknown");
        }
    }

    /** The addresses of the other interfaces, as single hosts. */
    Set<IpPrefix> addresses() {
        refreshIfChanged();
        return addresses;
    }

    Set<IpPrefix> gateways() {
        refreshIfChanged();
        return gateways;
    }

    /** The networks of all addresses but those of the interface itself. */
    List<IpPrefix> onLink() {
        refreshIfChanged();
        return onLink;
    }

    Uplinks uplinks() {
        refreshIfChanged();
        return uplinks;
    }

    /** The routes of the machine's other interfaces. */
    List<Route> routes() {
        refreshIfChanged();
        return routes;
    }

    /** Makes the next question read the network again, however recently it was read. */
    void refresh() {
        changed = true;
        refreshedMillis = Long.MIN_VALUE / 2;
    }

    private void refreshIfChanged() {
        long now = clock.monotonicMillis();
        long interval = routes.size() > MAX_ROUTES_FOR_QUICK_REFRESH
                ? MIN_REFRESH_INTERVAL_MILLIS
                : QUICK_REFRESH_INTERVAL_MILLIS;
        if (changed && now - refreshedMillis >= interval) {
            changed = false;
            refreshedMillis = now;
            isPathMtuStale = true;
            pathMtuPolledMillis = Long.MIN_VALUE / 2;
            read();
        }
    }

    private void read() {
        try {
            List<Link> links = machine.links().stream()
                    .filter(link -> !ownInterfaces.contains(link.name()))
                    .toList();
            List<Route> all = machine.routes().stream()
                    .filter(route -> !ownInterfaces.contains(route.device()))
                    .toList();
            routes = UnderlayRoutes.without(interfaceName, all);
            gateways = routes.stream()
                    .flatMap(route -> Stream.ofNullable(route.gateway()))
                    .map(IpPrefix::host)
                    .collect(Collectors.toSet());
            List<InetAddress> outward = machine.localAddresses(List.of(), interfaceName);
            uplinks = new Uplinks(
                    links.stream()
                            .filter(link -> link.addresses().stream().anyMatch(own -> outward.contains(own.address())))
                            .toList(),
                    routes,
                    all,
                    SideVpns.addresses(links, all),
                    machine.network()::sourceTo);
            mtu = UnderlayRoutes.mtu(links, all, interfaceName);
            List<IpPrefix> held = links.stream()
                    .filter(link ->
                            link.up() && !link.loopback() && !link.name().equals(interfaceName))
                    .flatMap(link -> link.addresses().stream())
                    .filter(prefix -> !prefix.address().isLinkLocalAddress())
                    .toList();
            addresses = held.stream().map(own -> IpPrefix.host(own.address())).collect(Collectors.toSet());
            onLink = held.stream().map(IpPrefix::network).distinct().sorted().toList();
        } catch (MachineException e) {
            changed = true;
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("underlay.unknown");
        }
    }
}
