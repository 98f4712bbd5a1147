package dev.weft.controlplane.routing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's offer, and the entries that it rests on.
 *
 * @param approval an owner's approval of exactly this offer; null until there is one, and the offer has no effect
 */
public record OfferedRoute(
        Offer offer, EntryRef offered, @Nullable EntryRef approval) {
    /** All valid offers, ordered by range and then by router. Every member prefers the routers in this order. */
    public static List<OfferedRoute> in(View view) {
        Map<String, Fact<Offer>> approvals = new HashMap<>();
        view.facts().of(Offer.APPROVED).forEach(approval -> approvals.put(approval.key(), approval));
        List<OfferedRoute> routes = new ArrayList<>();
        for (Fact<Offer> offered : view.facts().of(Offer.OFFERED)) {
            Offer offer = offered.value();
            Fact<Offer> approval = approvals.get(offer.approvalKey(offered.author()));
            if (offer.objection(view).isEmpty()) {
                boolean isApproved = approval != null && approval.value().equals(offer);
                routes.add(new OfferedRoute(
                        offer, offered.entry(), approval != null && isApproved ? approval.entry() : null));
            }
        }
        return routes;
    }

    public NodeId router() {
        return offered.author();
    }

    /** The addresses that the router announces in its network, as the members would address them. */
    public List<IpPrefix> ownAddresses(View view) {
        return view.member(router()).stream()
                .filter(router -> !offer.isExit())
                .flatMap(router -> router.endpoints().stream())
                .map(Endpoint::address)
                .filter(offer.lan()::contains)
                .map(offer::addressFor)
                .toList();
    }

    public boolean isApproved() {
        return approval != null;
    }

    /** The approved routes, without the exits. */
    public static Stream<OfferedRoute> approvedRoutes(View view) {
        return in(view).stream()
                .filter(route -> route.isApproved() && !route.offer().isExit());
    }

    /** Those of them that lead to the host. */
    public static Stream<OfferedRoute> leadingTo(IpPrefix host, View view) {
        return approvedRoutes(view).filter(route -> route.offer().range().contains(host));
    }

    /** Whether the member offers an exit that an owner has approved. */
    public static boolean isApprovedExit(NodeId member, View view) {
        return in(view).stream()
                .anyMatch(route -> route.isApproved()
                        && route.offer().isExit()
                        && route.router().equals(member));
    }
}
