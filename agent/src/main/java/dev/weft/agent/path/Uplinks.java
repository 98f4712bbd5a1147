package dev.weft.agent.path;

import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.Route;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.invite.Contact;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The interfaces by which this machine can reach its peers, as they were at one moment. */
public final class Uplinks {
    private static final int MAX_ROUTES_SEARCHED = 64;

    private final List<Link> links;
    private final List<IpPrefix> widest;
    private final List<Route> routes;
    private final Set<InetAddress> inSideVpns;
    private final Function<InetAddress, Optional<InetAddress>> sources;

    /**
     * @param links the interfaces that lead out of the machine; those without a carrier are ignored
     * @param all the routes of all tables, apart from those into the mesh
     * @param inSideVpns this machine's addresses in other VPNs that are not its uplink
     * @param sources the source address that the routes choose for a destination
     */
    public Uplinks(
            List<Link> links,
            List<Route> routes,
            List<Route> all,
            Set<InetAddress> inSideVpns,
            Function<InetAddress, Optional<InetAddress>> sources) {
        this.routes = routes;
        this.inSideVpns = inSideVpns;
        this.widest = all.stream()
                .map(Route::destination)
                .sorted(Comparator.comparingInt(IpPrefix::prefixLength))
                .limit(MAX_ROUTES_SEARCHED)
                .toList();
        this.sources = sources;
        this.links = links.stream().filter(link -> hasRoute(link, any -> true)).toList();
    }

    private boolean hasRoute(Link link, Predicate<Route> condition) {
        return routes.stream()
                .anyMatch(route -> route.hasCarrier() && route.device().equals(link.name()) && condition.test(route));
    }

    /** The interface in whose network the address is. */
    Optional<String> lanOf(InetAddress address) {
        return linkWith(own -> own.network().contains(address));
    }

    /** The interface that has the address. */
    Optional<String> ownerOf(InetAddress address) {
        return linkWith(own -> own.address().equals(address));
    }

    private Optional<String> linkWith(Predicate<IpPrefix> address) {
        return links.stream()
                .filter(link -> link.addresses().stream().anyMatch(address))
                .map(Link::name)
                .findFirst();
    }

    /** Empty if the route leads through none of these interfaces. */
    Optional<InetAddress> sourceTo(InetAddress address) {
        return sources.apply(address).filter(source -> ownerOf(source).isPresent());
    }

    /** Also if the route leads into a tunnel. */
    Optional<InetAddress> anySourceTo(InetAddress address) {
        return sources.apply(address);
    }

    /** Whether any route leads there, also one into a tunnel. */
    boolean isRouted(InetAddress address) {
        return sources.apply(address).isPresent();
    }

    /** Whether the route there leads into another VPN that is not the uplink. */
    boolean entersSideVpn(InetAddress address) {
        return !inSideVpns.isEmpty()
                && sources.apply(address).filter(inSideVpns::contains).isPresent();
    }

    /** Whether a route outside of the mesh leads there. */
    boolean leadsTo(InetAddress address) {
        return widest.stream().anyMatch(range -> range.contains(address))
                || sourceTo(address).isPresent();
    }

    /** Whether packets to the endpoint leave from a private address, and so through a NAT. */
    boolean isPrivateTowards(Endpoint to) {
        return sources.apply(to.address())
                .filter(source -> Contact.isPrivate(new Endpoint(source, to.port())))
                .isPresent();
    }

    boolean hasSeveralDefaultRoutes() {
        return links.stream().filter(link -> hasRoute(link, Route::isDefault)).count() > 1;
    }
}
