package dev.weft.agent.rules;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Rulebook;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What somebody asks to reach: a member, a guest, or a host behind a router or an exit, by address or by given name.
 *
 * @param name as a rule would name it
 * @param enforcer the member that applies the rules: the receiver itself, or its router or gateway
 * @param path how packets get there; empty for a member
 */
record Destination(String name, NodeId enforcer, Incoming incoming, List<String> path) {
    /**
     * @param carriers the sender's router for each range, as far as it is known
     * @throws IllegalArgumentException if nothing leads there
     */
    static Destination of(String word, NodeId sender, View view, Rulebook rulebook, Map<IpPrefix, NodeId> carriers) {
        if (!word.matches("[0-9.]+\\.[0-9]+|.*:.*")) {
            String label = MemberFinder.withoutDomain(word);
            boolean isTaken = Guest.withMembers(view).stream()
                    .anyMatch(member -> MemberNames.isCurrent(member) && MemberFinder.couldMean(label, member));
            for (Fact<NamedHost> given : view.facts().of(GivenNames.TOPIC)) {
                if (!isTaken && given.key().equals(label)) {
                    return of(given.value().addresses().get(0).getHostAddress(), sender, view, rulebook, carriers);
                }
            }
            return named(MemberFinder.in(view).find(word), view, rulebook);
        }
        IpPrefix host = Ranges.parse(word);
        return Guest.withMembers(view).stream()
                .filter(member -> MemberNames.isCurrent(member)
                        && (host.address().equals(member.meshIp4())
                                || host.address().equals(member.meshIp6())))
                .findFirst()
                .map(member -> named(member.id(), view, rulebook))
                .orElseGet(() -> routed(host, sender, view, rulebook, carriers));
    }

    private static Destination named(NodeId id, View view, Rulebook rulebook) {
        MemberNames names = new MemberNames(view);
        for (Fact<Guest> fact : Guest.in(view)) {
            Guest guest = fact.value();
            if (guest.id().equals(id)) {
                if (!rulebook.isMember(guest.gateway())) {
                    throw new IllegalArgumentException("the gateway of " + guest.name() + " is no longer a member");
                }
                return new Destination(
                        names.of(id),
                        guest.gateway(),
                        rulebook.into(id),
                        List.of("Path: through its gateway " + names.label(guest.gateway()) + ", as "
                                + names.label(fact.author()) + " decided (" + fact.entry() + ")."));
            }
        }
        return new Destination(names.of(id), id, rulebook.into(id), List.of());
    }

    private static Destination routed(
            IpPrefix host, NodeId sender, View view, Rulebook rulebook, Map<IpPrefix, NodeId> carriers) {
        MemberNames names = new MemberNames(view);
        boolean isPublic = !Ranges.isPrivate(host) && Ranges.UNROUTABLE.stream().noneMatch(host::overlaps);
        List<OfferedRoute> covering = OfferedRoute.in(view).stream()
                .filter(route -> route.offer().isExit()
                        ? isPublic
                        : route.offer().range().contains(host))
                .sorted(Comparator.comparing((OfferedRoute route) -> !route.isApproved())
                        .thenComparingInt(route -> -route.offer().range().prefixLength())
                        .thenComparing(route -> !route.router()
                                .equals(carriers.get(route.offer().range()))))
                .toList();
        if (covering.isEmpty()) {
            throw new IllegalArgumentException(
                    "no member offers a route to " + Ranges.text(host) + "; 'weft route' lists the offers");
        }
        OfferedRoute route = covering.get(0);
        Offer offer = route.offer();
        String router = names.label(route.router());
        String offers = router + " offers " + (offer.isExit() ? "an exit" : offer.key());
        EntryRef approval = route.approval();
        if (approval == null) {
            throw new IllegalArgumentException(
                    "no route leads to " + Ranges.text(host) + ": " + offers + ", but no owner has approved that");
        }
        String others = covering.stream()
                .skip(1)
                .filter(other -> other.isApproved() && other.offer().range().equals(offer.range()))
                .map(other -> names.label(other.router()))
                .collect(Collectors.joining(", "));
        return new Destination(
                Ranges.text(host),
                route.router(),
                rulebook.behind(route.router(), offer, host),
                List.of(
                        "Path: through " + router
                                + (offer.isExit()
                                        ? ", if " + names.label(sender)
                                                + " uses that exit, and unless the address is in one of the exit's own networks"
                                        : "")
                                + (offer.range().equals(offer.lan())
                                        ? ""
                                        : ", which translates it into " + Ranges.text(offer.lan()))
                                + (others.isEmpty() ? "" : "; also offered by " + others) + ".",
                        "Approval: " + offers + " (" + route.offered() + "), and " + names.label(approval.author())
                                + " approved it (" + approval + ")."));
    }
}
