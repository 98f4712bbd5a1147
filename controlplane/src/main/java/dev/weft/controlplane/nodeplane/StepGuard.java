package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.ThrottledLog;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.time.Moment;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the parts of an event loop's turn. An unexpected failure, caused by a crafted datagram for example, ends only
 * that part, and is logged with its cause and counted. Only a store whose content is in doubt ends the loop.
 */
final class StepGuard {
    /** How often parts of steps have failed. */
    static final String COUNTER = "steps.failed";

    /** Delay before a failed timer is retried; it would otherwise be due again immediately. */
    static final long TIMER_RETRY_MILLIS = 50;

    private static final Logger LOG = LoggerFactory.getLogger(StepGuard.class);

    private final Supplier<NodeCore> core;
    private final CoreClock clock = new CoreClock();
    private final ThrottledLog throttledLog = new ThrottledLog(clock);
    private final Map<String, Loops.Loop> parts = new HashMap<>();
    private long timersAt = Long.MIN_VALUE;

    StepGuard(Supplier<NodeCore> core) {
        this.core = core;
    }

    /**
     * Runs a part, and returns whether it completed.
     *
     * @param part its name, for the log
     * @throws StoreException if the action throws it
     */
    boolean survives(String part, Runnable action) {
        Loops.Loop loop = parts.computeIfAbsent(part, name -> Loops.ofProcess().open("node-" + name));
        try {
            action.run();
            loop.worked();
            return true;
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            failed(part, e);
            loop.failed(e);
            return false;
        }
    }

    /** Reports a non-fatal failure, logging each kind at most once a minute. */
    void failed(String part, Throwable cause) {
        clock.set(Clock.system().now());
        core.get().counters().merge(COUNTER, 1L, Long::sum);
        StackTraceElement[] trace = cause.getStackTrace();
        String place = trace.length == 0 ? "" : trace[0].toString();
        if (throttledLog.isDue(part + " " + cause.getClass().getName() + " " + place)) {
            LOG.atError()
                    .setMessage("step.failed")
                    .addKeyValue("part", part)
                    .addKeyValue("failures", core.get().counters().get(COUNTER))
                    .setCause(cause)
                    .log();
        }
    }

    /** When the core wants to be woken. */
    long nextWakeMillis() {
        try {
            return Math.max(core.get().nextWakeMillis(), timersAt);
        } catch (RuntimeException e) {
            failed("timers", e);
            return Clock.system().monotonicMillis() + TIMER_RETRY_MILLIS;
        }
    }

    void wake(Moment now) {
        if (!survives("timers", () -> core.get().wake(now))) {
            timersAt = now.millis() + TIMER_RETRY_MILLIS;
        }
    }
}
