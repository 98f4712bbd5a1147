package dev.weft.simulator.mesh;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.simulator.engine.SimulatedNetwork;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a verdict from behind a partition does not make a node show a continuously reachable peer as dead. When a
 * node starts to show another as dead, the two must recently have been unable to communicate. Applies only without
 * random loss.
 */
final class ReachabilityOracle {
    /** Longer than it takes to reach a verdict. */
    private static final long CALM_MILLIS = 10_000;

    private final SimulatedNetwork network;
    private final Map<Integer, View> lastShown = new HashMap<>();
    private final Set<Long> shownDead = new HashSet<>();
    /** For each pair of nodes, when the first learned of the second. */
    private final Map<Long, Long> metAt = new HashMap<>();

    ReachabilityOracle(SimulatedNetwork network) {
        this.network = network;
    }

    @SuppressWarnings("ReferenceEquality") // the same object is the same view, and most events change nothing
    void check(SimulatedNode observer, List<SimulatedNode> nodes, long now) {
        View shown = observer.core().shownView();
        if (shown == lastShown.put(observer.index, shown)) {
            return;
        }
        for (SimulatedNode target : nodes) {
            long pair = pair(observer, target);
            if (observer.core().ledger().record(target.id).isEmpty()) {
                metAt.remove(pair);
            } else {
                metAt.putIfAbsent(pair, now);
            }
            boolean dead = shown.member(target.id)
                    .filter(member -> member.status() == MemberStatus.DEAD)
                    .isPresent();
            if (!dead) {
                shownDead.remove(pair);
            } else if (shownDead.add(pair) && observer.isInRunningPhase() && target.isInRunningPhase()) {
                long calmSince = Stream.of(
                                observer.calmSince,
                                target.calmSince,
                                metAt.getOrDefault(pair(target, observer), now),
                                network.disruptedUntil(observer.index, target.index))
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(now);
                // A node that only recently learned of the other was not responding to it, and a node with no known
                // address cannot be probed. If both have moved, neither finds the other. A revoked node gets no
                // responses, whether or not it knows of its revocation.
                boolean acquainted = target.core().ledger().record(observer.id).isPresent()
                        && target.core().ledger().overruledBy(observer.id).isEmpty()
                        && !observer.mayFork
                        && !target.mayFork
                        && (Whereabouts.isSoughtAt(target, target.address, observer)
                                || Whereabouts.isSoughtAt(observer, observer.address, target))
                        && shown.member(target.id)
                                .filter(member -> !member.controlEndpoints().isEmpty())
                                .isPresent();
                if (acquainted && now - calmSince > CALM_MILLIS) {
                    throw new AssertionError("node" + observer.index + " begins to show node" + target.index
                            + " as dead, which it could reach for " + (now - calmSince) + " ms");
                }
            }
        }
    }

    private static long pair(SimulatedNode one, SimulatedNode other) {
        return (long) one.index * SimulationPlan.MAX_MACHINES + other.index;
    }
}
