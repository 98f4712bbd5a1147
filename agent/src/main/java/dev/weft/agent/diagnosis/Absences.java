package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.link.Link;
import dev.weft.agent.link.Links;
import dev.weft.agent.link.Relays;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.naming.DnsServers;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members that do not answer, and the work that nobody does in their place. */
final class Absences {
    private final View view;
    private final List<Member> away = new ArrayList<>();

    /** Those of them whose kernels, which work without an agent, give no sign either. */
    private final Map<NodeId, Member> offline = new LinkedHashMap<>();

    /** By relay or public member, the members that may be running, but cannot be reached without it. */
    private final Map<NodeId, List<Member>> behind = new HashMap<>();

    private final List<OfferedRoute> routes;
    private final List<Guest> guests;
    private final List<DnsServers> domains;
    private final List<Member> open;

    Absences(Links evidence, List<Link> links, long epochSeconds) {
        view = evidence.snapshot().view();
        routes = OfferedRoute.approvedRoutes(view).toList();
        guests = Guest.in(view).stream()
                .map(Fact::value)
                .filter(guest -> !guest.hasExpired(epochSeconds))
                .toList();
        domains = DnsServers.in(view);
        open = evidence.open();
        for (Link link : links) {
            if (link.isAway()) {
                away.add(link.member());
                if (link.state() == Link.State.DOWN || link.state() == Link.State.IDLE) {
                    offline.put(link.member().id(), link.member());
                }
            }
            link.needs()
                    .forEach(needed -> behind.computeIfAbsent(needed.id(), _ -> new ArrayList<>())
                            .add(link.member()));
        }
    }

    /** Those whose silence no other absence explains. */
    List<Member> unexplained() {
        Set<Member> hidden = behind.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        return away.stream().filter(member -> !hidden.contains(member)).toList();
    }

    boolean isOffline(NodeId member) {
        return offline.containsKey(member);
    }

    long publicOnes() {
        return open.stream().filter(away::contains).count();
    }

    List<Member> behind(Member relay) {
        return behind.getOrDefault(relay.id(), List.of());
    }

    /** What does not work without the member, in clauses. */
    List<String> losses(Member member) {
        List<String> losses = new ArrayList<>();
        lack(losses, behind(member).stream().filter(_ -> Relays.isRelay(member)).map(Member::name), "relay");
        boolean isRelayMissed = !losses.isEmpty();
        lack(
                losses,
                guests.stream()
                        .filter(guest -> guest.gateway().equals(member.id()))
                        .map(Guest::name),
                "gateway");
        lack(losses, ranges(member).map(Offer::key), "router");
        lack(
                losses,
                domains.stream()
                        .filter(domain -> domain.addresses(view).stream().anyMatch(server -> leadsTo(member, server)))
                        .filter(domain -> domain.addresses(view).stream()
                                .allMatch(
                                        server -> offline.values().stream().anyMatch(other -> leadsTo(other, server))))
                        .map(domain -> domain.domain().isRoot()
                                ? "the network"
                                : domain.domain().toString()),
                "DNS server");
        if (!isRelayMissed && open.contains(member) && publicOnes() == open.size()) {
            losses.add("no member can be reached from outside");
        }
        return losses;
    }

    boolean leadsToDnsServer(Member member) {
        return domains.stream()
                .flatMap(domain -> domain.addresses(view).stream())
                .anyMatch(server -> leadsTo(member, server));
    }

    /** The routers that say that they cannot forward a range, if no other can. This machine has its own findings. */
    List<Finding> ofFailingRouters(NodeId self) {
        return routes.stream()
                .filter(route -> !isOffline(route.router())
                        && isUnserved(route)
                        && rivals(route).noneMatch(other -> other.router().equals(self)))
                .flatMap(route -> view.member(route.router()).stream()
                        .map(router -> Code.ROUTE_UNUSABLE.found(
                                router,
                                router.name() + " cannot forward to "
                                        + route.offer().key() + "; 'weft doctor' on " + router.name()
                                        + " says why, and what to do")))
                .toList();
    }

    private boolean leadsTo(Member member, InetAddress host) {
        return member.hasAddress(host)
                || ranges(member).anyMatch(offer -> offer.range().contains(host));
    }

    private Stream<Offer> ranges(Member router) {
        return routes.stream()
                .filter(route -> route.router().equals(router.id()) && isUnserved(route))
                .map(OfferedRoute::offer);
    }

    private boolean isUnserved(OfferedRoute route) {
        return rivals(route)
                .allMatch(other -> isOffline(other.router())
                        || ForwardingFaults.statedBy(other.router(), view)
                                .reason(other.offer())
                                .isPresent());
    }

    private Stream<OfferedRoute> rivals(OfferedRoute route) {
        return routes.stream()
                .filter(other -> other.offer().range().equals(route.offer().range()));
    }

    private static void lack(List<String> losses, Stream<String> who, String what) {
        List<String> names = who.toList();
        if (!names.isEmpty()) {
            losses.add(Names.some(names) + (names.size() == 1 ? " has no " : " have no ") + what);
        }
    }
}
