package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who has which access in one state of a network: the tags of each member and guest, and what it can reach by the rules
 * and the approved routes, whichever router it takes. Previews, expectations and merges all ask this. Not thread-safe.
 */
public final class Access {
    final View view;
    final Rulebook rulebook;
    final MemberNames names;
    private final List<OfferedRoute> routes;
    private final Map<NodeId, Guest> guests;
    private final Set<NodeId> nodes;
    private final Map<Party, List<Way>> ways = new HashMap<>();
    private @Nullable Map<NodeId, List<String>> tags;

    /** @param route null for the way to a member or a guest */
    private record Way(
            Incoming incoming,
            Set<NodeId> named,
            PortSet fromOthers,
            @Nullable OfferedRoute route) {
        Way(Incoming incoming, @Nullable OfferedRoute route) {
            this(incoming, incoming.named(), incoming.fromOthers(), route);
        }
    }

    public Access(View view, Rulebook rulebook) {
        this.view = view;
        this.rulebook = rulebook;
        this.names = new MemberNames(view);
        this.routes =
                OfferedRoute.in(view).stream().filter(OfferedRoute::isApproved).toList();
        this.guests = Guest.all(view).collect(Collectors.toMap(Guest::id, guest -> guest));
        this.nodes = Guest.withMembers(view).stream()
                .filter(MemberNames::isCurrent)
                .map(Member::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The same once these machines have joined. */
    public static Access with(Collection<Prospect> newcomers, View view, Rulebook rulebook) {
        View joined = Prospect.join(view, newcomers);
        return new Access(joined, rulebook.among(joined));
    }

    /** The same with these rules in place of their author's. */
    public Access with(AuthorRules ruleSet) {
        return new Access(view, rulebook.with(ruleSet));
    }

    /** Sorted; see {@link Rulebook#tags}. */
    public List<String> tags(NodeId node) {
        if (tags == null) {
            tags = rulebook.tags();
        }
        return tags.getOrDefault(node, List.of());
    }

    /** How a sentence names a member, a guest or a newcomer. */
    public String label(NodeId node) {
        return names.label(node);
    }

    boolean isGuest(NodeId node) {
        return guests.containsKey(node);
    }

    /** The current members and guests. */
    public Set<NodeId> nodes() {
        return nodes;
    }

    /** The {@link #nodes}, and the {@link Visitors} if an exit can bring them or a rule names them. */
    public List<NodeId> senders() {
        return Stream.concat(nodes.stream(), hasVisitors() ? Stream.of(Visitors.ID) : Stream.empty())
                .toList();
    }

    boolean hasVisitors() {
        // An offer is enough, since its approval has no preview of the rules.
        return OfferedRoute.in(view).stream().anyMatch(route -> route.offer().isExit())
                || rulebook.ruleSets().stream()
                        .flatMap(ruleSet -> ruleSet.file().parties(Party.One.class))
                        .anyMatch(Visitors.PARTY::equals);
    }

    /**
     * Everything that can have an access of its own. A range stands for those of its hosts that no narrower one has.
     */
    public Stream<Party> receivers() {
        return Stream.concat(
                nodes.stream().map(Party.One::new),
                Stream.concat(ranges().map(Party.Range::new), Stream.of(new Party.Exit())));
    }

    /** The ranges that routes and rules name. */
    Stream<IpPrefix> ranges() {
        return Stream.concat(
                        routes.stream()
                                .map(OfferedRoute::offer)
                                .filter(offer -> !offer.isExit())
                                .map(Offer::range),
                        rulebook.namedRanges())
                .distinct();
    }

    /** Whether rules have no say, because the sender is the receiver or its router. */
    public boolean isLocal(NodeId sender, Party receiver) {
        return waysTo(receiver).stream()
                .anyMatch(way -> way.incoming().receiver().equals(sender));
    }

    /** @param receiver one member or guest, a range, or the exits */
    public PortSet ports(NodeId sender, Party receiver) {
        PortSet open = PortSet.NONE;
        boolean isVisitor = sender.equals(Visitors.ID);
        for (Way way : waysTo(receiver)) {
            if ((isVisitor || nodes.contains(sender)) && mayTake(sender, way.route())) {
                PortSet ports = isVisitor || way.named().contains(sender)
                        ? way.incoming().from(sender)
                        : way.fromOthers();
                open = open.isEmpty() ? ports : open.union(ports);
            }
        }
        return open;
    }

    /** Whether it reaches nothing but itself. */
    public boolean isIsolated(NodeId sender) {
        return receivers()
                .allMatch(receiver -> receiver.equals(new Party.One(sender))
                        || ports(sender, receiver).isEmpty());
    }

    /** The only exit of a guest is its gateway. */
    private boolean mayTake(NodeId sender, @Nullable OfferedRoute route) {
        Guest guest = guests.get(sender);
        return route == null
                || guest == null
                || !route.offer().isExit()
                || (guest.exit() && guest.gateway().equals(route.router()));
    }

    private List<Way> waysTo(Party receiver) {
        return ways.computeIfAbsent(receiver, this::findWays);
    }

    private List<Way> findWays(Party receiver) {
        if (receiver instanceof Party.One one) {
            return nodes.contains(one.member()) && !rulebook.hasShares(one.member())
                    ? List.of(new Way(rulebook.into(one.member()), null))
                    : List.of();
        }
        IpPrefix hosts = receiver instanceof Party.Range to ? to.range() : Offer.EXIT.range();
        return routes.stream()
                .filter(route -> route.offer().isExit()
                        ? route.offer().leadsInto(hosts)
                        : route.offer().range().contains(hosts))
                .map(route -> new Way(
                        route.ownAddresses(view).contains(hosts)
                                ? rulebook.into(route.router())
                                : RoutedMembers.of(route, view).into(rulebook, route.offer(), hosts),
                        route))
                .toList();
    }

    /** Such as "laptop reaches server on port 22". */
    public String sentence(NodeId sender, String verb, Party receiver, PortSet ports) {
        return names.label(sender) + " " + verb + " " + receiver.text(names::label)
                + (ports.isAll() ? "" : AccessChange.on(ports));
    }

    /** Whether it has a route or a guest that the other lacks, or has in another form. */
    boolean hasWaysBeyond(Access other) {
        return !other.routes.containsAll(routes) || !other.guests.entrySet().containsAll(guests.entrySet());
    }
}
