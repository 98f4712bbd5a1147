package dev.weft.controlplane.rules;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.routing.Resident;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The members to which one router's routes lead. What it forwards to a {@link Resident} has to pass that member's rules
 * as well as those of the range. An address that a member merely announces changes nothing, and is only warned of.
 */
public final class RoutedMembers {
    private static final int MAX_WARNINGS = 8;

    private final NodeId router;
    private final SortedMap<IpPrefix, List<NodeId>> members = new TreeMap<>();

    /** @param routes the router's approved ones */
    public RoutedMembers(View view, NodeId router, Collection<Offer> routes, Collection<Resident> residents) {
        this.router = router;
        for (Resident resident : residents) {
            // The lines about a replaced member have passed to its successor.
            resident.shownBy(routes)
                    .forEach(host -> members.computeIfAbsent(host, same -> new ArrayList<>())
                            .add(view.inPlaceOf(resident.member())));
        }
    }

    /** Goes by what the router has stated. */
    public static RoutedMembers of(OfferedRoute route, View view) {
        return new RoutedMembers(view, route.router(), List.of(route.offer()), Resident.statedBy(route.router(), view));
    }

    /** Their addresses, as senders name them. */
    public Stream<IpPrefix> hosts() {
        return members.keySet().stream();
    }

    /** The members whose rules apply at an address; several if they share it. */
    public List<NodeId> at(IpPrefix hosts) {
        return members.getOrDefault(hosts, List.of());
    }

    /** What the router forwards to some hosts: {@link Rulebook#behind}, less what the members there refuse. */
    public Incoming into(Rulebook rulebook, Offer route, IpPrefix hosts) {
        return at(hosts).stream().map(rulebook::into).reduce(rulebook.behind(router, route, hosts), Incoming::and);
    }

    /**
     * An address in a routed network that a member announces, and at which the router has not found it.
     *
     * @param host as senders name it
     * @param forwarded what the router lets through to it
     * @param own what the member accepts
     */
    public record Claim(NodeId member, NodeId router, IpPrefix host, Incoming forwarded, Incoming own) {
        /** The ports that the member refuses to the sender, and the router does not. */
        public PortSet bypassed(NodeId sender) {
            return sender.equals(member) || sender.equals(router)
                    ? PortSet.NONE
                    : forwarded.from(sender).minus(own.from(sender));
        }

        private boolean bypassesRules(Rulebook rulebook) {
            return !forwarded.fromOthers().minus(own.fromOthers()).isEmpty()
                    || forwarded.and(own).named().stream()
                            .anyMatch(sender -> rulebook.isMember(sender)
                                    && !bypassed(sender).isEmpty());
        }

        /** Says what Weft cannot know, and how to be sure. */
        public String warning(MemberNames names) {
            String address = Ranges.text(host);
            return names.label(member) + " may be the host " + address + " behind " + names.label(router)
                    + ", which has not reported a tunnel to that address. Until it does, the rules for "
                    + names.label(member) + " do not apply there. To close the address, add the line 'deny all to "
                    + address + "'";
        }
    }

    /** The claims within the approved routes. */
    public static List<Claim> claims(View view, Rulebook rulebook) {
        List<Claim> claims = new ArrayList<>();
        for (OfferedRoute route : OfferedRoute.in(view)) {
            if (route.isApproved() && !route.offer().isExit()) {
                RoutedMembers found = of(route, view);
                List<IpPrefix> ofRouter = route.ownAddresses(view);
                announced(view, route.offer())
                        .filter(claim -> !ofRouter.contains(claim.getValue())
                                && !found.at(claim.getValue()).contains(claim.getKey()))
                        .forEach(claim -> claims.add(new Claim(
                                claim.getKey(),
                                route.router(),
                                claim.getValue(),
                                found.into(rulebook, route.offer(), claim.getValue()),
                                rulebook.into(claim.getKey()))));
            }
        }
        return claims;
    }

    private static Stream<Map.Entry<NodeId, IpPrefix>> announced(View view, Offer route) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .flatMap(member -> member.endpoints().stream()
                        .filter(endpoint -> route.lan().contains(endpoint.address()))
                        .map(endpoint -> Map.entry(member.id(), route.addressFor(endpoint.address()))))
                .distinct();
    }

    /** A warning for each claimed address at which somebody would get past the member's rules. */
    public static List<String> warnings(View view, Rulebook rulebook) {
        MemberNames names = new MemberNames(view);
        List<String> all = claims(view, rulebook).stream()
                .filter(claim -> claim.bypassesRules(rulebook))
                .map(claim -> claim.warning(names))
                .toList();
        return all.size() <= MAX_WARNINGS
                ? all
                : Stream.concat(
                                all.stream().limit(MAX_WARNINGS),
                                Stream.of("the same holds for " + (all.size() - MAX_WARNINGS)
                                        + " more; 'weft explain SENDER --to MEMBER' names those of a member"))
                        .toList();
    }
}
