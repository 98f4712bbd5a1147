package dev.weft.agent.plane;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Loops;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows an admin's network-wide plane order. Each machine waits a different time, so that a coordinator is not hit by
 * all at once and failures show up on a few machines first. A failed switch is retried.
 */
final class PlaneFollower implements AutoCloseable {
    static final long SPREAD_MILLIS = 5_000;
    static final long RETRY_MILLIS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(PlaneFollower.class);

    private final PlaneKeeper keeper;
    private final Loops.Loop loop = Loops.ofProcess().open("plane-order");

    /** A switch may take several seconds and must not block anything else. */
    private final ScheduledExecutorService worker = Surroundings.current().worker("plane-follower");

    private boolean planned;

    PlaneFollower(PlaneKeeper keeper) {
        this.keeper = keeper;
    }

    /** Checks for an order that this machine has not followed yet. Returns immediately. */
    synchronized void checkForOrder(Snapshot snapshot) {
        if (!planned && open(snapshot).isPresent()) {
            plan(delayMillis(snapshot.self()));
        }
    }

    private Optional<PlaneOrder> open(Snapshot snapshot) {
        return PlaneOrder.latest(snapshot.view()).filter(order -> order.atMillis() > keeper.followedMillis());
    }

    /** A given machine always gets the same delay. */
    static long delayMillis(NodeId self) {
        return Math.floorMod(self.hashCode(), SPREAD_MILLIS);
    }

    private void plan(long millis) {
        try {
            worker.schedule(this::follow, millis, TimeUnit.MILLISECONDS);
            planned = true;
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent is shutting down before the control plane switch");
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }

    private void follow() {
        AtomicBoolean done = new AtomicBoolean();
        loop.run(() ->
                done.set(open(keeper.planes().snapshot()).map(keeper::follow).orElse(true)));
        synchronized (this) {
            planned = false;
            if (!done.get()) {
                plan(RETRY_MILLIS);
            }
        }
    }
}
