package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Party;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.rules.Rulebook;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out what an owner signs for the network's own domain and its DNS servers, and what is in their way. */
public record DomainPlan(View view) {
    public static final TrustChange NO_DOMAIN = new TrustChange.State<>(OwnDomain.TOPIC, OwnDomain.KEY, null);

    private static final PortSet DNS_PORT = PortSet.of(DnsServers.PORT, DnsServers.PORT);

    /** Gives the network this domain, in place of any other. */
    public TrustChange own(DomainName domain) {
        DomainName own = RequestException.checked("domain", () -> OwnDomain.check(domain));
        DnsServers.in(view).forEach(stated -> requireOutside(own, stated.domain()));
        return new TrustChange.State<>(OwnDomain.TOPIC, OwnDomain.KEY, own);
    }

    /** @param typed members, aliases, given names or addresses */
    public DnsServers servers(DomainName domain, List<String> typed) {
        OwnDomain.in(view).ifPresent(own -> requireOutside(own, domain));
        if (removal(domain).isEmpty() && DnsServers.in(view).size() == DnsServers.MAX_DOMAINS) {
            throw new ControlPlaneException(
                    "at most " + DnsServers.MAX_DOMAINS + " domains can have servers: first run 'weft dns remove'");
        }
        return RequestException.checked(
                "servers",
                () -> new DnsServers(
                        domain,
                        typed.stream().map(String::strip).flatMap(this::read).toList()));
    }

    /** Empty if the domain has no servers. */
    public Optional<TrustChange> removal(DomainName domain) {
        return view.facts().of(DnsServers.TOPIC).stream()
                .filter(fact -> fact.key().equals(domain.text()))
                .findFirst()
                .map(fact -> new TrustChange.State<>(DnsServers.TOPIC, fact.key(), null));
    }

    private static void requireOutside(DomainName own, DomainName forwarded) {
        if (own.contains(forwarded)) {
            throw new ControlPlaneException("the members answer for all of the network's domain " + own
                    + " themselves, so no DNS server would be asked for " + forwarded + ": choose another domain");
        }
    }

    private Stream<DnsServers.Server> read(String word) {
        if (word.matches("[^:]*:[0-9]+|.*[#@/\\[].*")) {
            throw new IllegalArgumentException("write a member or a plain address instead of '" + word
                    + "': servers are asked in ordinary DNS, always on port " + DnsServers.PORT);
        } else if (word.matches("[0-9.]+\\.[0-9]+|.*:.*")) {
            return Stream.of(at(Endpoint.parseAddress(word)));
        }
        KnownNames known = KnownNames.in(view);
        return known.host(word)
                .map(host -> host.addresses().stream().map(address -> at(address.address())))
                .orElseGet(() -> Stream.of(
                        new DnsServers.OnMember(known.currentMember(word).id())));
    }

    /** A member's address can pass to another machine, so the member is signed instead. */
    private DnsServers.Server at(InetAddress address) {
        if (Stream.concat(Ranges.mesh(view).stream(), Ranges.guests(view).stream())
                .noneMatch(range -> range.contains(address))) {
            return new DnsServers.AtAddress(address);
        }
        return view.members().stream()
                .filter(member -> MemberNames.isCurrent(member) && member.hasAddress(address))
                .findFirst()
                .map(member -> new DnsServers.OnMember(member.id()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "no member has the address " + address.getHostAddress() + "; 'weft members' lists them"));
    }

    /** What keeps members from these servers, as far as the ledger tells. Guests ask through their gateways. */
    public Stream<String> obstacles(DnsServers stated, Rulebook rulebook) {
        if (stated.isWithheld()) {
            return Stream.of("no server is asked about " + stated.domain() + " until an owner decides: run"
                    + " 'weft dns add " + stated.domain() + " SERVER', or 'weft dns remove " + stated.domain() + "'");
        }
        return stated.servers().stream().flatMap(server -> obstacle(stated.domain(), server, rulebook).stream());
    }

    /** The first obstacle between this member and any of these servers. */
    public Optional<String> obstacleFor(NodeId member, Collection<DnsServers> all, Rulebook rulebook) {
        return all.stream()
                .flatMap(stated -> stated.servers().stream()
                        .filter(server -> !stated.isWithheld()
                                && keptFrom(server, rulebook).contains(member))
                        .flatMap(server -> obstacle(stated.domain(), server, rulebook).stream()))
                .findFirst();
    }

    /** What keeps members from one server. */
    public Optional<String> obstacle(DomainName domain, DnsServers.Server server, Rulebook rulebook) {
        MemberNames names = new MemberNames(view);
        String name = server.text(names::label);
        IpPrefix host = server.addressIn(view).map(IpPrefix::host).orElse(null);
        if (host == null) {
            return Optional.of(
                    "the DNS server " + name + " is no longer a member: run 'weft dns add " + domain + " SERVER'");
        } else if (server instanceof DnsServers.AtAddress && isUnrouted(host)) {
            return Optional.of("no approved route leads to " + name + ", so the members do not ask it:"
                            + " run 'weft route add' on a member beside the server")
                    .filter(note -> Ranges.isPrivate(host));
        }
        Set<NodeId> kept = keptFrom(server, rulebook);
        return names.list(member -> kept.contains(member.id()))
                .map(blocked -> "the rules keep " + blocked + " from port " + DnsServers.PORT + " of " + name
                        + ": they need a line such as 'allow all to " + server.text(names::of) + " port "
                        + DnsServers.PORT + "', and none that denies it");
    }

    /** The members that a missing route or the rules keep from a server, and all of them if it is gone. */
    public Set<NodeId> keptFrom(DnsServers.Server server, Rulebook rulebook) {
        Set<NodeId> members = view.members().stream()
                .filter(MemberNames::isCurrent)
                .map(Member::id)
                .collect(Collectors.toCollection(HashSet::new));
        server.addressIn(view).map(IpPrefix::host).ifPresent(host -> {
            Party receiver =
                    server instanceof DnsServers.OnMember on ? new Party.One(on.member()) : new Party.Range(host);
            boolean lacksRoute = receiver instanceof Party.Range && isUnrouted(host);
            Access graph = new Access(view, rulebook);
            members.removeIf(member -> lacksRoute
                    ? !Ranges.isPrivate(host)
                    : graph.isLocal(member, receiver)
                            || DNS_PORT.minus(graph.ports(member, receiver)).isEmpty());
        });
        return members;
    }

    private boolean isUnrouted(IpPrefix host) {
        return OfferedRoute.leadingTo(host, view).findAny().isEmpty();
    }
}
