package dev.weft.agent.os.netlink;

import dev.weft.agent.os.LibC;
import dev.weft.controlplane.collection.LruMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Remembers listings of routes until the kernel reports a change that concerns them. However few routes are asked for,
 * the kernel walks through all that it has, which a host with very many cannot afford at every poll.
 */
final class RouteListings {
    /** An agent asks about two interfaces, whose indexes change when they are made anew. */
    private static final int MAX_LISTINGS = 16;

    /** @param index of the interface, 0 for all */
    record Question(int family, int type, int index) {
        /** A kernel without IPv6 answers with the other family, and an old one ignores the rest of the question. */
        boolean asksFor(RouteMessage.OfRoute route) {
            return route.destination().isIpv4() == (family == LibC.AF_INET)
                    && route.type() == type
                    && (index == 0 || route.index() == index);
        }
    }

    private final Map<Question, RouteSelection> known = new LruMap<>(MAX_LISTINGS);

    /** The kernel has queued its report by the time a change returns, so no answer is older than its question. */
    private final NetlinkSocket changes =
            NetlinkSocket.open(NetlinkSocket.ROUTE, NetlinkSocket.ALL_CHANGES | NetlinkSocket.NEXT_HOPS);

    RouteSelection answer(Question question, Function<Question, RouteSelection> kernel) {
        boolean hasMore = true;
        while (hasMore) {
            try {
                List<NetlinkMessage> reports = changes.receive(0);
                reports.forEach(this::follow);
                hasMore = !reports.isEmpty();
            } catch (NetlinkSocket.OverrunException e) {
                known.clear();
            }
        }
        return known.computeIfAbsent(question, kernel);
    }

    private void follow(NetlinkMessage report) {
        if (report.type() != NetlinkRequest.NEW_ROUTE && report.type() != NetlinkRequest.DELETE_ROUTE) {
            // IPv4 routes go without a report when their link, address or next hop does.
            known.clear();
        } else if (RouteMessage.read(report).orElse(null) instanceof RouteMessage.OfRoute route) {
            known.values().removeIf(listing -> listing.isOutdatedBy(route));
        }
    }
}
