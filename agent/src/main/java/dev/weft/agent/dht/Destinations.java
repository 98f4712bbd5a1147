package dev.weft.agent.dht;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides where a stranger's word may send a query: only to unprivileged ports on the public internet. */
final class Destinations implements Predicate<Endpoint> {
    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;
    /** The half of the benchmarking range that stands for the internet in a lab. The other half has its LANs. */
    private static final IpPrefix LAB = IpPrefix.parse("198.18.0.0/16");

    private static final List<IpPrefix> NOT_PUBLIC = Stream.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.0.0.0/24",
                    "192.0.2.0/24",
                    "192.88.99.0/24",
                    "192.168.0.0/16",
                    "198.18.0.0/15",
                    "198.51.100.0/24",
                    "203.0.113.0/24",
                    "224.0.0.0/3",
                    "::/0")
            .map(IpPrefix::parse)
            .toList();

    private final boolean isLab;
    private final List<IpPrefix> links;
    private final Predicate<InetAddress> isInMesh;

    /**
     * @param bootstrap a lab's range counts as public only if all these nodes are in it
     * @param links the networks of the machine's interfaces, since a LAN may have public addresses
     */
    Destinations(List<Endpoint> bootstrap, List<IpPrefix> links, Predicate<InetAddress> isInMesh) {
        this.isLab = !bootstrap.isEmpty() && bootstrap.stream().allMatch(node -> LAB.contains(node.address()));
        this.links = links;
        this.isInMesh = isInMesh;
    }

    @Override
    public boolean test(Endpoint endpoint) {
        InetAddress address = endpoint.address();
        if (endpoint.port() < FIRST_UNPRIVILEGED_PORT || isInMesh.test(address)) {
            return false;
        }
        return (isLab && LAB.contains(address))
                ? links.stream().noneMatch(link -> link.address().equals(address))
                : Stream.concat(NOT_PUBLIC.stream(), links.stream()).noneMatch(range -> range.contains(address));
    }
}
