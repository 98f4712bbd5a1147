package dev.weft.agent.dns;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.os.network.Link;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.time.Clock;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Passes on to the exit those of this machine's DNS questions that the kernel cannot send there. The routing table
 * redirects them to an address of the machine itself.
 */
final class ExitForwarder implements AutoCloseable {
    /** A host of containers may have hundreds of interfaces. Its uplinks are among the first. */
    static final int MAX_LINKS = 16;

    private final DnsServer server;

    ExitForwarder(Clock clock) {
        server = new DnsServer(clock);
    }

    void update(Snapshot snapshot, NameDuties duties, List<Link> interfaces) {
        List<InetAddress> exit = Stream.ofNullable(duties.exit()).toList();
        List<Link> links = exit.isEmpty() ? List.of() : interfaces;
        List<IpPrefix> own = links.stream()
                .flatMap(link -> link.addresses().stream())
                .map(held -> IpPrefix.host(held.address()))
                .toList();
        Stream<InetAddress> loopback =
                duties.exit() instanceof Inet6Address ? Stream.of(NameDuties.LOOPBACK) : Stream.empty();
        server.serve(
                new Directory(
                        snapshot,
                        new NameDuties(duties.guests(), own, null),
                        List.of(),
                        new Directory.PassingOn(own, Turn.of(exit, NameDuties.DNS_PORT, Handling.Via.ANY_ROUTE))),
                Stream.concat(loopback, linkLocalAddresses(links).stream())
                        .map(address -> new InetSocketAddress(address, NameDuties.DNS_PORT))
                        .toList());
    }

    static List<InetAddress> linkLocalAddresses(List<Link> links) {
        return links.stream()
                .filter(link -> link.up() && link.properties().master() == 0)
                .flatMap(link -> link.addresses().stream()
                        .filter(held -> !held.isIpv4()
                                && held.address().isLinkLocalAddress()
                                && !link.properties().transientAddresses().contains(held))
                        .map(held -> scoped(held.address(), link)))
                .limit(MAX_LINKS)
                .toList();
    }

    private static InetAddress scoped(InetAddress address, Link link) {
        return ResolverFiles.address(address.getHostAddress() + "%" + link.index())
                .orElseThrow();
    }

    /** Why one of the addresses is not open; empty if all are. */
    String problem() {
        return server.problem();
    }

    @Override
    public void close() {
        server.close();
    }
}
