package dev.weft.controlplane.naming;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owners' decision about which servers answer for a domain.
 *
 * @param servers in the order in which they are tried
 */
public record DnsServers(DomainName domain, List<Server> servers) {
    public static final int MAX_DOMAINS = 32;
    public static final int MAX_SERVERS = 4;
    public static final int PORT = 53;
    /** The key of a fact is the domain. */
    public static final Topic<DnsServers> TOPIC = new Topic<>("dns", true, DnsServers::fields, DnsServers::read);

    /** The fields of a domain whose queries get no server, until an owner names some or removes it. */
    public static final Map<String, String> WITHHELD = Map.of("servers", NodeId.NOBODY.toString());

    /** A member, or a host that is known by its address. */
    public sealed interface Server {
        /** Empty for a member that has left or was revoked. */
        Optional<InetAddress> addressIn(View view);

        /** Its address, or what {@code names} calls the member. */
        String text(Function<NodeId, String> names);
    }

    /** A server on a member. */
    public record OnMember(NodeId member) implements Server {
        @Override
        public Optional<InetAddress> addressIn(View view) {
            return view.holderOf(member)
                    .map(holder -> Objects.<InetAddress>requireNonNullElse(holder.meshIp4(), holder.meshIp6()));
        }

        @Override
        public String text(Function<NodeId, String> names) {
            return names.apply(member);
        }
    }

    /** A server behind a route, or in the internet. */
    public record AtAddress(InetAddress address) implements Server {
        public AtAddress {
            if (address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || address.isLinkLocalAddress()
                    || address.isMulticastAddress()
                    || address.getHostAddress().matches("(0|255)\\..*")) {
                throw new IllegalArgumentException(address.getHostAddress() + " would not lead to the same server from"
                        + " every member: name the member that runs it, or the address at which the members reach it");
            }
        }

        @Override
        public Optional<InetAddress> addressIn(View view) {
            return Optional.of(address);
        }

        @Override
        public String text(Function<NodeId, String> names) {
            return address.getHostAddress();
        }
    }

    public DnsServers {
        domain.requireDirectable();
        servers = servers.stream().distinct().toList();
        if (servers.isEmpty() || servers.size() > MAX_SERVERS) {
            throw new IllegalArgumentException("a domain has 1 to " + MAX_SERVERS + " servers");
        }
    }

    /**
     * The decisions in force, by domain, with successors in the place of replaced members. Owners who act at the same
     * time can exceed {@link #MAX_DOMAINS}; the last domains then have no effect.
     */
    public static List<DnsServers> in(View view) {
        return view.facts().of(TOPIC).stream()
                .limit(MAX_DOMAINS)
                .map(Fact::value)
                .map(stated -> new DnsServers(
                        stated.domain,
                        stated.servers.stream()
                                .map(server -> server instanceof OnMember on
                                        ? new OnMember(view.inPlaceOf(on.member()))
                                        : server)
                                .toList()))
                .toList();
    }

    /** See {@link #WITHHELD}. */
    public boolean isWithheld() {
        return fields().equals(WITHHELD);
    }

    /** Where to ask, in order; empty if all servers were members that are gone. */
    public List<InetAddress> addresses(View view) {
        return servers.stream()
                .flatMap(server -> server.addressIn(view).stream())
                .toList();
    }

    /** The servers that both decisions name, whichever comes first; empty if there are none. */
    public Optional<DnsServers> stricter(DnsServers other) {
        List<Server> common = servers.stream()
                .filter(other.servers::contains)
                .sorted(Comparator.<Server>comparingInt(
                                server -> servers.indexOf(server) + other.servers.indexOf(server))
                        .thenComparing(server -> server.text(NodeId::toString)))
                .toList();
        return common.isEmpty() ? Optional.empty() : Optional.of(new DnsServers(domain, common));
    }

    /** Such as "pi, then 192.168.1.1". */
    public String text(Function<NodeId, String> names) {
        return isWithheld()
                ? "nobody"
                : servers.stream().map(server -> server.text(names)).collect(Collectors.joining(", then "));
    }

    private Map<String, String> fields() {
        return Map.of(
                "servers",
                servers.stream().map(server -> server.text(NodeId::toString)).collect(Collectors.joining(",")));
    }

    private static DnsServers read(String key, Map<String, String> fields) {
        return new DnsServers(
                new DomainName(key),
                Stream.of(Topic.required(fields, "servers").split(",", -1))
                        .<Server>map(text -> text.contains(".") || text.contains(":")
                                ? new AtAddress(Endpoint.parseAddress(text))
                                : new OnMember(NodeId.parse(text)))
                        .toList());
    }
}
