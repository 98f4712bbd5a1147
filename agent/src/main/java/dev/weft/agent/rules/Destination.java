package dev.weft.agent.rules;

import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.RoutedMembers;
import dev.weft.controlplane.rules.Rulebook;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What somebody asks to reach: a member, a guest, or a host behind a router or an exit, by address or by given name.
 *
 * @param name as a rule would name it
 * @param enforcer the member that applies the rules: the receiver itself, or its router or gateway
 * @param path how packets get there; empty for a member
 * @param residents the members that the router has found at that address
 * @param obstacle null unless no packet gets there, whatever the rules say
 */
record Destination(
        String name,
        NodeId enforcer,
        Incoming incoming,
        List<String> path,
        List<NodeId> residents,
        @Nullable Obstacle obstacle) {
    Destination(String name, NodeId enforcer, Incoming incoming, List<String> path, @Nullable Obstacle obstacle) {
        this(name, enforcer, incoming, path, List.of(), obstacle);
    }

    private Destination blockedBy(Optional<Obstacle> found) {
        return obstacle != null ? this : new Destination(name, enforcer, incoming, path, residents, found.orElse(null));
    }

    /** Why no packet gets there, and the command that changes that. */
    record Obstacle(String cause, String remedy) {
        /** @param reason what a router, an exit or a gateway has stated */
        static Optional<Obstacle> ofForwarder(String name, Optional<String> reason) {
            return reason.map(
                    cause -> new Obstacle(name + " cannot forward: " + cause, "on " + name + ": weft doctor"));
        }

        /** Empty unless the node is a guest whose gateway passes nothing on to the other end. */
        static Optional<Obstacle> ofGateway(NodeId node, NodeId otherEnd, boolean ipv4, View view) {
            return guest(node, view)
                    .map(fact -> fact.value().gateway())
                    .filter(gateway -> !gateway.equals(otherEnd))
                    .flatMap(gateway -> ofForwarder(
                            new MemberNames(view).label(gateway),
                            ForwardingFaults.statedBy(gateway, view).ofGuests(ipv4)));
        }

        /** Empty unless the node is a guest that cannot connect. */
        static Optional<Obstacle> ofGuest(NodeId node, View view, long epochSeconds) {
            return guest(node, view)
                    .flatMap(fact -> Optional.of(GuestState.of(fact, view, epochSeconds))
                            .filter(state -> state != GuestState.VALID)
                            .map(state -> new Obstacle(
                                    state.cause(fact.value()), "on an owner: " + state.remedy(fact.value(), view))));
        }
    }

    private static Optional<Fact<Guest>> guest(NodeId node, View view) {
        return Guest.in(view).stream()
                .filter(fact -> fact.value().id().equals(node))
                .findFirst();
    }

    /**
     * @param carriers the sender's router for each range, as far as it is known
     * @param routing the sender's, if that is this machine
     * @throws IllegalArgumentException if nothing leads there
     */
    static Destination of(
            String word,
            NodeId sender,
            View view,
            Rulebook rulebook,
            Map<IpPrefix, NodeId> carriers,
            @Nullable RoutingStatus routing,
            long epochSeconds) {
        if (!word.matches("[0-9.]+\\.[0-9]+|.*:.*")) {
            KnownNames.Host given = KnownNames.in(view).host(word).orElse(null);
            if (given == null) {
                return named(MemberFinder.in(view).find(word), view, rulebook, epochSeconds);
            }
            return of(Ranges.text(given.addresses().get(0)), sender, view, rulebook, carriers, routing, epochSeconds)
                    .firstOf(given);
        }
        IpPrefix host = Ranges.parse(word);
        return Guest.withMembers(view).stream()
                .filter(member -> MemberNames.isCurrent(member) && member.hasAddress(host.address()))
                .findFirst()
                .map(member -> named(member.id(), view, rulebook, epochSeconds))
                .orElseGet(() -> routed(host, sender, view, rulebook, carriers)
                        .blockedBy(Optional.ofNullable(routing).flatMap(own -> ofOwnRouting(host, own))));
    }

    /** With the gateways at either end. */
    Destination from(NodeId sender, boolean ipv4, View view) {
        return blockedBy(Obstacle.ofGateway(sender, enforcer, ipv4, view))
                .blockedBy(Obstacle.ofGateway(incoming.receiver(), sender, ipv4, view));
    }

    private static Optional<Obstacle> ofOwnRouting(IpPrefix host, RoutingStatus routing) {
        if (routing.isLocal(host)) {
            return Optional.of(new Obstacle(
                            "its own network has that address too, and gets the packets",
                            "run: weft route prefer " + Ranges.text(host)))
                    .filter(any -> routing.home().stream().noneMatch(range -> range.contains(host)));
        }
        return routing.diverted().entrySet().stream()
                .filter(range -> range.getKey().prefixLength() == 0
                        ? !Ranges.isPrivate(host)
                        : range.getKey().contains(host))
                .map(range -> new Obstacle(range.getValue(), "run: weft doctor"))
                .findFirst();
    }

    /** Says which address the answer is about, if the name has several. */
    private Destination firstOf(KnownNames.Host host) {
        List<String> addresses = host.addresses().stream().map(Ranges::text).toList();
        String note = "Name: " + host.name() + " stands for " + String.join(", ", addresses)
                + "; this answer is about the first.";
        return addresses.size() == 1
                ? this
                : new Destination(
                        name,
                        enforcer,
                        incoming,
                        Stream.concat(path.stream(), Stream.of(note)).toList(),
                        residents,
                        obstacle);
    }

    private static Destination named(NodeId id, View view, Rulebook rulebook, long epochSeconds) {
        MemberNames names = new MemberNames(view);
        return guest(id, view)
                .map(fact -> new Destination(
                        names.of(id),
                        fact.value().gateway(),
                        rulebook.into(id),
                        List.of("Path: through its gateway "
                                + names.label(fact.value().gateway()) + ", as " + names.label(fact.author())
                                + " decided (" + fact.entry().shortText() + ")."),
                        fact.value().hasShares()
                                ? new Obstacle(
                                        "nobody reaches a guest that has only shares",
                                        "on an owner, end them, and run: weft guest add " + fact.key())
                                : Obstacle.ofGuest(id, view, epochSeconds).orElse(null)))
                .orElseGet(() -> new Destination(names.of(id), id, rulebook.into(id), List.of(), null));
    }

    private static Destination routed(
            IpPrefix host, NodeId sender, View view, Rulebook rulebook, Map<IpPrefix, NodeId> carriers) {
        MemberNames names = new MemberNames(view);
        boolean isPublic = !Ranges.isPrivate(host) && Ranges.UNROUTABLE.stream().noneMatch(host::overlaps);
        Guest guest = guest(sender, view).map(Fact::value).orElse(null);
        Function<Offer, @Nullable NodeId> carrier =
                offer -> guest != null ? guest.gateway() : carriers.get(offer.range());
        List<OfferedRoute> covering = OfferedRoute.in(view).stream()
                .filter(route -> route.offer().isExit()
                        ? isPublic
                        : route.offer().range().contains(host))
                .sorted(Comparator.comparing((OfferedRoute route) -> !route.isApproved())
                        .thenComparingInt(route -> -route.offer().range().prefixLength())
                        .thenComparing(route ->
                                route.offer().isExit() || !route.router().equals(sender))
                        .thenComparing(route -> !route.router().equals(carrier.apply(route.offer()))))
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
        if (offer.isExit() && guest != null && !(guest.exit() && route.router().equals(guest.gateway()))) {
            String gateway = names.of(guest.gateway());
            return new Destination(
                    Ranges.text(host),
                    route.router(),
                    rulebook.behind(route.router(), offer, host),
                    List.of(),
                    guest.exit()
                            ? new Obstacle(
                                    "the exit of a guest is its gateway, and " + gateway + " is no approved exit",
                                    "on an owner: weft exit approve " + gateway)
                            : new Obstacle(
                                    "the guest " + guest.name()
                                            + " uses no exit, so its own connection leads to the internet",
                                    "on an owner: weft guest renew " + guest.name() + " --via "
                                            + names.of(route.router()) + " --exit"));
        }
        if (sender.equals(route.router())) {
            return new Destination(
                    Ranges.text(host),
                    sender,
                    new Rulebook(view, List.of()).into(sender),
                    List.of("Path: " + offers + " itself, so its own packets pass no tunnel and no rules."),
                    null);
        }
        List<IpPrefix> own = route.ownAddresses(view);
        if (own.contains(host)) {
            return new Destination(
                    names.of(route.router()),
                    route.router(),
                    rulebook.into(route.router()),
                    List.of("Path: " + Ranges.text(host) + " is the address of " + router
                            + " itself, so the rules for that member apply, and not those for its network."),
                    null);
        }
        String others = covering.stream()
                .skip(1)
                .filter(other -> other.isApproved() && other.offer().range().equals(offer.range()))
                .map(other -> names.label(other.router()))
                .collect(Collectors.joining(", "));
        RoutedMembers members = RoutedMembers.of(route, view);
        List<String> path = new ArrayList<>(List.of(
                "Path: through " + router
                        + (offer.isExit()
                                ? ", if " + names.label(sender)
                                        + " uses that exit, and unless the address is in one of the exit's own networks"
                                : own.isEmpty()
                                        ? ", unless that is its own address, for which the rules of the member apply"
                                        : "")
                        + (offer.range().equals(offer.lan())
                                ? ""
                                : ", which translates it into " + Ranges.text(offer.lan()))
                        + (others.isEmpty() ? "" : "; also offered by " + others) + ".",
                "Approval: " + offers + " (" + route.offered().shortText() + "), and " + names.label(approval.author())
                        + " approved it (" + approval.shortText() + ")."));
        for (NodeId member : members.at(host)) {
            path.add("Member: " + router + " has found " + names.label(member)
                    + " at this address, so the signed rules for that member apply as well."
                    + (rulebook.isMember(member)
                            ? ""
                            : " It is no member any more; if another host has the address now, remove the route on "
                                    + router + " and add it again."));
        }
        return new Destination(
                        Ranges.text(host),
                        route.router(),
                        members.into(rulebook, offer, host),
                        path,
                        members.at(host),
                        null)
                .blockedBy(Obstacle.ofForwarder(
                        router, ForwardingFaults.statedBy(route.router(), view).reason(offer, host)));
    }
}
