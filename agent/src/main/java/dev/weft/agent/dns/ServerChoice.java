package dev.weft.agent.dns;

import dev.weft.agent.dns.Handling.Action;
import dev.weft.agent.dns.Handling.Server;
import dev.weft.agent.dns.Handling.Via;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.naming.DomainName;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides who answers a query, from who asks and about which name. */
final class ServerChoice {
    private final Snapshot snapshot;
    private final View view;
    private final NameDuties duties;
    private final DnsSettings settings;
    private final List<IpPrefix> machine;
    private final List<DnsServers> facts;
    private final Optional<DomainName> ownDomain;
    /** The own domain, or those that are withheld in its place. */
    private final List<DomainName> kept;

    private final List<OfferedRoute> routes;
    private final List<DnsServers> usedHere;
    private final List<DomainName> domains;
    private final List<IpPrefix> guests;

    /** @param machine the addresses of this machine, and the ranges of its containers */
    ServerChoice(Snapshot snapshot, NameDuties duties, DnsSettings settings, List<IpPrefix> machine) {
        this.snapshot = snapshot;
        this.view = snapshot.view();
        this.duties = duties;
        this.settings = settings;
        this.machine = machine;
        facts = DnsServers.in(view);
        guests = facts.isEmpty() ? List.of() : Ranges.guests(view);
        ownDomain = OwnDomain.in(view);
        kept = ownDomain.map(List::of).orElseGet(() -> OwnDomain.withheld(view));
        routes = facts.isEmpty() ? List.of() : OfferedRoute.approvedRoutes(view).toList();
        usedHere = facts.stream()
                .filter(fact -> settings.consent().accepts(fact.domain()) && !isServedHere(fact))
                .toList();
        domains = Stream.concat(kept.stream().filter(settings.consent()::accepts), forwardedDomains().stream())
                .distinct()
                .toList();
    }

    /** The domains for which this machine's programs should use the network's servers. */
    List<DomainName> forwardedDomains() {
        return usedHere.stream().map(DnsServers::domain).toList();
    }

    /** The domains beside {@code .weft} about which this machine's programs should ask the agent. */
    List<DomainName> domains() {
        return domains;
    }

    /** @param name its labels, in lower case */
    Handling handling(InetAddress source, List<String> name) {
        boolean isRedirected = domains.stream().anyMatch(domain -> covers(domain, name));
        boolean isServed = isIn(duties.forwardsFor(), source);
        if (isOnMachine(source)) {
            boolean isDeclined =
                    settings.consent().declined().stream().anyMatch(domain -> !domain.isRoot() && covers(domain, name));
            Action usual = isRedirected || isServed || settings.usesExit().getAsBoolean()
                    ? Action.ASK_PAST_STUB
                    : Action.REFUSE;
            return isDeclined
                    ? Handling.of(usual)
                    : choose(name, settings.consent()::accepts, usedHere::contains, usual);
        } else if (!isServed) {
            return choose(name, domain -> true, fact -> false, Action.REFUSE);
        }
        // An exit does not know what its users' roots accept. A guest has chosen its gateway as its resolver.
        return choose(
                name,
                domain -> domain.isPrivate() || !Directory.isInMesh(view, source),
                fact -> !isServer(source, fact),
                isRedirected ? Action.ASK_PAST_STUB : Action.ASK_SYSTEM);
    }

    /** A server's own query does not go to the servers of a shorter domain either, which would send it back. */
    private Handling choose(
            List<String> name, Predicate<DomainName> applies, Predicate<DnsServers> mayAsk, Action usual) {
        Optional<DnsServers> longest = facts.stream()
                .filter(fact -> covers(fact.domain(), name) && applies.test(fact.domain()))
                .max(Comparator.comparingInt(fact -> fact.domain().labels().size()));
        if (kept.stream()
                .filter(own -> covers(own, name) && applies.test(own))
                .anyMatch(own -> longest.isEmpty() || longest.get().domain().contains(own))) {
            return Handling.of(ownDomain.isPresent() ? Action.ANSWER_FROM_ZONE : Action.FAIL);
        }
        // Servers that an owner has named for just such a domain, such as Tor's for onion, get its queries.
        if (usual != Action.REFUSE
                && SpecialUse.of(name).isPresent()
                && longest.filter(fact -> !fact.domain().isRoot()).isEmpty()) {
            return Handling.of(Action.ANSWER_BY_RFC);
        }
        return longest.filter(mayAsk)
                .map(fact -> new Handling(
                        servers(fact), fact.domain().isRoot() && !settings.isStrict() ? usual : Action.FAIL))
                .orElse(Handling.of(usual));
    }

    static boolean covers(DomainName domain, List<String> name) {
        List<String> suffix = domain.labels();
        return name.size() >= suffix.size()
                && name.subList(name.size() - suffix.size(), name.size()).equals(suffix);
    }

    /** The facts that this machine uses, or may use for others. */
    List<DnsServers> factsInUse() {
        return duties.forwardsFor().isEmpty() ? usedHere : facts;
    }

    List<Server> servers(DnsServers fact) {
        return fact.servers().stream()
                .flatMap(server -> server instanceof DnsServers.OnMember on
                        ? view
                                .holderOf(on.member())
                                .map(member -> LostAddresses.reaching(member, snapshot.self(), view))
                                .stream()
                        : server.addressIn(view).stream())
                .map(this::server)
                .toList();
    }

    private Server server(InetAddress address) {
        List<OfferedRoute> leading = routes.stream()
                .filter(route -> route.offer().range().contains(address))
                .toList();
        for (OfferedRoute route : leading) {
            if (route.router().equals(snapshot.self())) {
                // The mapping between a route's range and its real addresses is its own inverse.
                return new Server(route.offer().addressFor(address).address(), Via.OWN_NETWORK);
            }
        }
        boolean isGuest = isIn(guests, address);
        if (isOnMachine(address) || (isGuest && isIn(duties.forwardsFor(), address))) {
            return new Server(address, Via.OWN_NETWORK);
        } else if (isGuest || !leading.isEmpty() || Directory.isInMesh(view, address)) {
            return new Server(address, Via.TUNNEL);
        } else if (isIn(Ranges.PRIVATE, address)) {
            return new Server(address, Via.NO_ROUTE);
        }
        return new Server(address, settings.usesExit().getAsBoolean() ? Via.TUNNEL : Via.OWN_NETWORK);
    }

    /**
     * A server may pass queries on to its machine's resolver. Any LAN can give this machine the server's address,
     * though, so that counts only where the LAN could also get the queries by blocking the tunnel.
     */
    private boolean isServedHere(DnsServers fact) {
        return view.member(snapshot.self()).filter(self -> runs(self, fact)).isPresent()
                || (fact.domain().isRoot()
                        && !settings.isStrict()
                        && servers(fact).stream().map(Server::address).anyMatch(this::isOnMachine));
    }

    private boolean isServer(InetAddress source, DnsServers fact) {
        return fact.addresses(view).contains(source)
                || (Directory.isInMesh(view, source)
                        && view.members().stream().anyMatch(member -> member.hasAddress(source) && runs(member, fact)));
    }

    private boolean runs(Member member, DnsServers fact) {
        return fact.addresses(view).stream().anyMatch(member::hasAddress);
    }

    /** Whether an address lies beyond this machine and the mesh. */
    boolean isOutside(InetAddress address) {
        return !isOnMachine(address) && !Uplink.isInMesh(address, snapshot);
    }

    boolean isOnMachine(InetAddress address) {
        return address.isLoopbackAddress() || address.isAnyLocalAddress() || isIn(machine, address);
    }

    private static boolean isIn(List<IpPrefix> ranges, InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }
}
