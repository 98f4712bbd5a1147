package dev.weft.agent.os.network;

import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the addresses at which peers may reach this machine. */
public final class LocalAddresses {
    private final List<Link> links;
    private final List<InetAddress> sources;
    private final InnerLinks inner;

    private LocalAddresses(List<Link> links, List<InetAddress> sources, InnerLinks inner) {
        this.links = links;
        this.sources = sources;
        this.inner = inner;
    }

    /** An address and its rank; 0 is best. */
    private record Ranked(IpPrefix address, int rank) {}

    /**
     * Ranks the addresses, best first: the source addresses used to reach peers, on any interface, then those of all
     * outward-facing interfaces. Ties are ordered IPv4 first, then by value. Addresses of inner interfaces are used
     * only if there are no others.
     *
     * @param links all interfaces
     * @param sources which addresses this machine sends from, best first
     * @param meshInterface the name of the mesh interface
     */
    public static List<InetAddress> find(List<Link> links, List<InetAddress> sources, String meshInterface) {
        List<Link> outer = links.stream()
                .filter(link -> link.up() && !link.loopback() && !link.name().equals(meshInterface))
                .toList();
        LocalAddresses addresses = new LocalAddresses(outer, sources, new InnerLinks(links));
        List<InetAddress> found = addresses.find(false);
        return found.isEmpty() ? addresses.find(true) : found;
    }

    private List<InetAddress> find(boolean innerToo) {
        return links.stream()
                .flatMap(link -> ranked(link, innerToo))
                .sorted(Comparator.comparingInt(Ranked::rank).thenComparing(Ranked::address))
                .map(ranked -> ranked.address().address())
                .distinct()
                .toList();
    }

    private Stream<Ranked> ranked(Link link, boolean innerToo) {
        boolean counts = innerToo || !inner.isInner(link);
        return link.addresses().stream()
                .filter(prefix ->
                        !link.properties().transientAddresses().contains(prefix) && isReachable(prefix.address()))
                .map(prefix -> new Ranked(IpPrefix.host(prefix.address()), rank(link, prefix)))
                .filter(ranked -> counts || ranked.rank() < sources.size());
    }

    /**
     * Machines prefer to send from a temporary address; the stable address in the same network then gets the same rank.
     */
    private int rank(Link link, IpPrefix prefix) {
        for (int rank = 0; rank < sources.size(); rank++) {
            InetAddress source = sources.get(rank);
            boolean isHere =
                    link.addresses().stream().anyMatch(own -> own.address().equals(source));
            if (isHere && (prefix.address().equals(source) || prefix.network().contains(source))) {
                return rank;
            }
        }
        return sources.size();
    }

    /** Whether the address means the same host on every machine. */
    public static boolean isReachable(InetAddress address) {
        return !address.isLoopbackAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress()
                && !address.isAnyLocalAddress();
    }
}
