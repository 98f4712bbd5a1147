package dev.weft.agent.dns;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.naming.DomainName;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The domains that a forwarder answers itself. Others that the RFCs reserve, such as {@code test}, {@code local},
 * {@code home.arpa} and the private reverse zones, are passed on, because a LAN's own server may hold them.
 */
@SuppressWarnings("ImmutableEnumChecker") // a record and an unmodifiable list
enum SpecialUse {
    /** RFC 6761. A server must not be able to send a client's traffic for itself elsewhere. */
    LOCALHOST("localhost", true, "127.0.0.1", "::1"),
    /** RFC 6761. */
    INVALID("invalid", false),
    /** RFC 7686. A query would tell others which of Tor's services somebody wants. */
    ONION("onion", false),
    /** RFC 9462. A phone would change to the encrypted resolver of the server behind this one, and lose .weft. */
    RESOLVER("resolver.arpa", true);

    final DomainName domain;
    final boolean exists;

    final List<InetAddress> addresses;

    SpecialUse(String domain, boolean exists, String... addresses) {
        this.domain = new DomainName(domain);
        this.exists = exists;
        this.addresses = Stream.of(addresses).map(Endpoint::parseAddress).toList();
    }

    /** @param name its labels, in lower case */
    static Optional<SpecialUse> of(List<String> name) {
        return Stream.of(values())
                .filter(use -> ServerChoice.covers(use.domain, name))
                .findFirst();
    }
}
