package dev.weft.controlplane.rules;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What each member and guest can reach by the rules and the approved routes, whichever router it takes. Not
 * thread-safe.
 */
public final class AccessGraph {
    private final View view;
    private final Rulebook rulebook;
    private final MemberNames names;
    private final List<OfferedRoute> routes;
    private final Map<NodeId, Guest> guests;
    private final Set<NodeId> nodes;
    private final Map<Party, List<Way>> ways = new HashMap<>();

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

    public AccessGraph(View view, Rulebook rulebook) {
        this.view = view;
        this.rulebook = rulebook;
        this.names = new MemberNames(view);
        this.routes =
                OfferedRoute.in(view).stream().filter(OfferedRoute::isApproved).toList();
        this.guests = Guest.in(view).stream().map(Fact::value).collect(Collectors.toMap(Guest::id, guest -> guest));
        this.nodes = Guest.withMembers(view).stream()
                .filter(MemberNames::isCurrent)
                .map(Member::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The current members and guests. */
    public Set<NodeId> nodes() {
        return nodes;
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
        for (Way way : waysTo(receiver)) {
            if (nodes.contains(sender) && mayTake(sender, way.route())) {
                PortSet ports = way.named().contains(sender) ? way.incoming().from(sender) : way.fromOthers();
                open = open.isEmpty() ? ports : open.union(ports);
            }
        }
        return open;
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
            return nodes.contains(one.member()) ? List.of(new Way(rulebook.into(one.member()), null)) : List.of();
        }
        IpPrefix hosts = receiver instanceof Party.Range to ? to.range() : Offer.EXIT.range();
        return routes.stream()
                .filter(route -> route.offer().isExit()
                        ? route.offer().leadsInto(hosts)
                        : route.offer().range().contains(hosts))
                .map(route -> new Way(
                        route.ownAddresses(view).contains(hosts)
                                ? rulebook.into(route.router())
                                : rulebook.behind(route.router(), route.offer(), hosts),
                        route))
                .toList();
    }

    /** Such as "laptop reaches server on port 22". */
    public String sentence(NodeId sender, String verb, Party receiver, PortSet ports) {
        return names.label(sender) + " " + verb + " " + receiver.text(names::label)
                + (ports.isAll() ? "" : AccessChange.on(ports));
    }

    /** Who reaches more than with the guests and routes of an earlier view, under the same rules. */
    public List<AccessMatrix.Row> gainsOver(View earlier) {
        AccessGraph before = new AccessGraph(earlier, rulebook);
        if (before.routes.containsAll(routes) && before.guests.entrySet().containsAll(guests.entrySet())) {
            return List.of();
        }
        record Gain(PortSet before, PortSet after) {}
        record Gainers(Gain gain, List<String> senders) {}
        Map<Gainers, List<String>> receivers = new LinkedHashMap<>();
        receivers()
                .forEach(receiver -> nodes.stream()
                        .filter(sender -> !isLocal(sender, receiver))
                        .sorted(Comparator.comparing(names::label))
                        .collect(Collectors.groupingBy(
                                sender -> new Gain(before.ports(sender, receiver), ports(sender, receiver)),
                                Collectors.mapping(names::label, Collectors.toList())))
                        .forEach((gain, senders) -> {
                            if (!gain.after().minus(gain.before()).isEmpty()) {
                                receivers
                                        .computeIfAbsent(new Gainers(gain, senders), same -> new ArrayList<>())
                                        .add(receiver.text(names::label));
                            }
                        }));
        return receivers.entrySet().stream()
                .map(each -> new AccessMatrix.Row(
                        each.getValue().stream().sorted().toList(),
                        each.getKey().senders(),
                        false,
                        AccessMatrix.text(each.getKey().gain().after()),
                        AccessMatrix.text(each.getKey().gain().before())))
                .toList();
    }
}
