package dev.weft.agent.os.netlink;

import dev.weft.agent.os.netlink.RouteMessage.OfRoute;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.controlplane.routing.Ranges;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The routes of one listing that the agent keeps: all of them, unless there are too many. Then the public ranges behind
 * routers go, which the internet's table consists of, and of the others the least telling.
 */
final class RouteSelection {
    static final int MAX_ROUTES = 4_096;

    private static final int DEFAULT = 0;
    private static final int ATTACHED_OR_OWN = 1_000;
    private static final int PRIVATE = 2_000;
    private static final int PUBLIC = 3_000;

    /** The destination is the second attribute, after the table. */
    private static final int DESTINATION_OFFSET = 24;

    private static final Set<Integer> FIRST_PRIVATE_BYTES = Set.of(10, 100, 172, 192, 0xfc, 0xfd);

    private record Ranked(OfRoute route, int rank, int number) {}

    private final Predicate<OfRoute> isAskedFor;
    private final PriorityQueue<Ranked> worstFirst = new PriorityQueue<>(Comparator.comparingInt(Ranked::rank)
            .thenComparingInt(Ranked::number)
            .reversed());
    private int offered;
    private int listed;

    /** The best rank that was left out. */
    private int limit = Integer.MAX_VALUE;

    RouteSelection(Predicate<OfRoute> isAskedFor) {
        this.isAskedFor = isAskedFor;
    }

    private static int rank(OfRoute route) {
        int length = route.destination().prefixLength();
        if (length <= UnderlayRoutes.MAX_DEFAULT_PREFIX_LENGTH) {
            return DEFAULT;
        }
        return route.isOfKernel()
                ? ATTACHED_OR_OWN + length
                : Ranges.isPrivate(route.destination()) ? PRIVATE + length : PUBLIC;
    }

    void take(NetlinkMessage message) {
        listed++;
        if (mayBeKept(message.payload()) && RouteMessage.read(message).orElse(null) instanceof OfRoute route) {
            offer(route);
        }
    }

    /** Glances at struct rtmsg and the destination, since reading a million routes properly takes ten seconds. */
    private boolean mayBeKept(ByteBuffer route) {
        if (limit > PUBLIC
                || route.limit() <= DESTINATION_OFFSET
                || route.getShort(DESTINATION_OFFSET - Short.BYTES) != RouteMessage.ROUTE_TO) {
            return true;
        }
        int length = Byte.toUnsignedInt(route.get(1));
        return length <= UnderlayRoutes.MAX_DEFAULT_PREFIX_LENGTH
                || route.get(5) == RouteMessage.KERNEL_PROTOCOL
                || (PRIVATE + length < limit
                        && FIRST_PRIVATE_BYTES.contains(Byte.toUnsignedInt(route.get(DESTINATION_OFFSET))));
    }

    boolean isOfLargeTable() {
        return listed > MAX_ROUTES;
    }

    void offer(OfRoute route) {
        if (isAskedFor.test(route) && rank(route) < limit) {
            worstFirst.add(new Ranked(route, rank(route), offered++));
            while (worstFirst.size() > MAX_ROUTES
                    || (!worstFirst.isEmpty() && limit <= PUBLIC && worstFirst.element().rank == PUBLIC)) {
                limit = Math.min(limit, worstFirst.remove().rank);
            }
        }
    }

    /** Whether a new listing might differ, now that this route has come or gone. It may have replaced another. */
    boolean isOutdatedBy(OfRoute route) {
        return (isAskedFor.test(route) && rank(route) < limit)
                || worstFirst.stream().anyMatch(kept -> kept.route.destination().equals(route.destination()));
    }

    /** In the kernel's order. */
    List<OfRoute> routes() {
        return worstFirst.stream()
                .sorted(Comparator.comparingInt(Ranked::number))
                .map(Ranked::route)
                .toList();
    }
}
