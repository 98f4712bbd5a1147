package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import java.util.List;
import java.util.Optional;

/**
 * Paces the trials by which a tunnel leaves a detour that works. Each one in vain stalls the tunnel, so they become
 * rare until there is a new place to try.
 */
final class WayOut {
    /** The first trial may only have opened this machine's NAT, which stays open for 30 s. */
    private static final List<Long> PAUSE_MILLIS = List.of(5_000L, 20_000L, 20_000L, 20_000L, 60_000L, 300_000L);

    private List<Endpoint> known = List.of();
    private int trials;
    private long dueMillis = Long.MIN_VALUE;

    /** The endpoint of the trial that is due, which then counts as made. */
    Optional<Endpoint> take(List<Endpoint> targets, long nowMillis) {
        if (!known.containsAll(targets)) {
            trials = 0;
            dueMillis = nowMillis;
        }
        known = targets;
        if (targets.isEmpty() || nowMillis < dueMillis) {
            return Optional.empty();
        }
        dueMillis = nowMillis + PAUSE_MILLIS.get(Math.min(trials, PAUSE_MILLIS.size() - 1));
        return Optional.of(targets.get(trials++ % targets.size()));
    }
}
