package dev.weft.agent.reconcile;

import java.util.Set;


import dev.weft.agent.os.Clock;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Properties of the network outside the interface: its MTU and the on-link networks. Refreshed after each change. */
final class Underlay {
    private static final Logger LOG = LoggerFactory.getLogger(Underlay.class);
    /** A router's routes change all the time, and there may be very many. */
    static final long LOOK_AT_MOST_EVERY_MILLIS = 5_000;

    /** No event reports a smaller path MTU, so the kernel is polled for the values it has learned. */
    static final long ASK_WAYS_EVERY_MILLIS = 30_000;

    static final int MAX_WAYS = 32;
    private static final int MAX_ROUTES_SEARCHED = 64;

    private final Machine machine;
    private final String interfaceName;
    private final Clock clock;
    private volatile boolean changed = true;
    private long lookedMillis = Long.MIN_VALUE / 2;
    private int mtu = UnderlayRoutes.mtu(List.of(), List.of(), "");
    /**
     * The smallest path MTU to a peer since the last network change; kept here because the kernel forgets learned
     * values.
     */
    private int smallestWay = Integer.MAX_VALUE;
    /**
     * Whether the path MTU predates a network change. It stays in effect until replaced, so the interface is not
     * changed twice.
     */
    private boolean waysAreOld;

    private long askedMillis = Long.MIN_VALUE / 2;
    private Set<String> ownInterfaces = Set.of();
    private List<IpPrefix> onLink = List.of();
    private List<Route> routes = List.of();
    private List<IpPrefix> widestRoutes = List.of();

    Underlay(Machine machine, String interfaceName, Clock clock) {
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
        lookIfChanged();
        return Math.min(mtu, smallestWay);
    }

    /** Checks the path MTU to the peers, which an underlying tunnel, a small-MTU link or a route setting may lower. */
    void peersAt(Stream<PeerState> peers) {
        long now = clock.monotonicMillis();
        if (now - askedMillis < ASK_WAYS_EVERY_MILLIS || changed) {
            return;
        }
        askedMillis = now;
        try {
            peers.filter(PeerState::hasHandshake)
                    .flatMap(peer -> peer.endpoint().stream())
                    .map(Endpoint::address)
                    .distinct()
                    .limit(MAX_WAYS)
                    .flatMapToInt(address -> machine.mtuTo(address).stream())
                    .map(UnderlayRoutes::inside)
                    .min()
                    .ifPresent(smallest -> {
                        smallestWay = waysAreOld ? smallest : Math.min(smallestWay, smallest);
                        waysAreOld = false;
                    });
        } catch (MachineException e) {
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("underlay.unknown");
        }
    }

    /** The networks of all addresses but those of the interface itself. */
    List<IpPrefix> onLink() {
        lookIfChanged();
        return onLink;
    }

    /** Whether a route outside of the mesh leads to the address. */
    boolean isRoutable(InetAddress address) {
        lookIfChanged();
        return widestRoutes.stream().anyMatch(range -> range.contains(address));
    }

    /** The routes of the machine's other interfaces. */
    List<Route> routes() {
        lookIfChanged();
        return routes;
    }

    /** Makes the next question read the network again, however recently it was read. */
    void refresh() {
        changed = true;
        lookedMillis = Long.MIN_VALUE / 2;
    }

    private void lookIfChanged() {
        long now = clock.monotonicMillis();
        if (changed && now - lookedMillis >= LOOK_AT_MOST_EVERY_MILLIS) {
            changed = false;
            lookedMillis = now;
            waysAreOld = true;
            askedMillis = Long.MIN_VALUE / 2;
            look();
        }
    }

    private void look() {
        try {
            List<Link> links = machine.links().stream().filter(link -> !ownInterfaces.contains(link.name())).toList();
            List<Route> all = machine.routes().stream().filter(route -> !ownInterfaces.contains(route.device())).toList();
            routes = UnderlayRoutes.without(interfaceName, all);
            widestRoutes = all.stream()
                    .filter(route -> !route.device().equals(interfaceName))
                    .map(Route::destination)
                    .sorted(Comparator.comparingInt(IpPrefix::prefixLength))
                    .limit(MAX_ROUTES_SEARCHED)
                    .toList();
            mtu = UnderlayRoutes.mtu(links, all, interfaceName);
            onLink = links.stream()
                    .filter(link ->
                            link.up() && !link.loopback() && !link.name().equals(interfaceName))
                    .flatMap(link -> link.addresses().stream())
                    .filter(prefix -> !prefix.address().isLinkLocalAddress())
                    .map(IpPrefix::network)
                    .distinct()
                    .sorted()
                    .toList();
        } catch (MachineException e) {
            changed = true;
            LOG.atDebug().addKeyValue("error", e.getMessage()).log("underlay.unknown");
        }
    }
}
