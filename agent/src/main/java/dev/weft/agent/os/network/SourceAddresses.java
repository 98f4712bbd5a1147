package dev.weft.agent.os.network;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the source addresses that the kernel's routes select for peers, without sending anything. An address that has
 * once reached a peer is remembered, because an idle session says nothing about the path. That of another VPN counts
 * only while a session uses it, or there is none at all.
 */
public final class SourceAddresses {
    /** The most peer addresses looked up per round. */
    static final int MAX_REACHED = 32;

    /** Addresses reserved for documentation, which only a default route matches. */
    private static final List<InetAddress> ANYWHERE =
            List.of(Endpoint.parseAddress("192.0.2.1"), Endpoint.parseAddress("2001:db8::1"));

    private final NetworkState network;
    private final Set<IpPrefix> proven = new TreeSet<>();

    public SourceAddresses(NetworkState network) {
        this.network = network;
    }

    /**
     * The addresses, best first.
     *
     * @param links all interfaces of this machine
     * @param reached addresses of peers that respond
     */
    public synchronized List<InetAddress> find(List<Link> links, Collection<InetAddress> reached) {
        if (!reached.isEmpty()) {
            links.stream()
                    .filter(SideVpns::isVpn)
                    .flatMap(link -> link.addresses().stream())
                    .forEach(own -> proven.remove(IpPrefix.host(own.address())));
        }
        reached.stream()
                .limit(MAX_REACHED)
                .flatMap(address -> network.sourceTo(address).stream())
                .map(IpPrefix::host)
                .forEach(proven::add);
        proven.removeIf(source -> links.stream()
                .flatMap(link -> link.addresses().stream())
                .noneMatch(own -> own.address().equals(source.address())));
        Set<InetAddress> sources = new LinkedHashSet<>();
        proven.forEach(prefix -> sources.add(prefix.address()));
        ANYWHERE.forEach(address -> network.sourceTo(address).ifPresent(sources::add));
        return new ArrayList<>(sources);
    }
}
