package dev.weft.agent.hook;

import dev.weft.agent.config.HookSettings;
import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.Clock;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a program on events, one run at a time, on a dedicated thread that exists only if a program is configured. */
public final class EventHook implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventHook.class);

    private static final long RECHECK_MILLIS = 1_000;
    /** Longer than the unit's time limit for a run. */
    private static final long HAND_OVER_TIMEOUT_MILLIS = 120_000;

    private final @Nullable Starter starter;
    private final Clock clock;
    private final EventQueue queue = new EventQueue();
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final ScheduledExecutorService worker = Surroundings.current().worker("event-hook");
    private @Nullable Snapshot last;
    private boolean isCheckScheduled;
    private long busySinceMillis = Long.MAX_VALUE;

    EventHook(@Nullable Starter starter, Clock clock) {
        this.starter = starter;
        this.clock = clock;
    }

    /**
     * Creates the hook from the settings.
     *
     * @param handOver the file in which a non-root agent leaves the program's input
     */
    public static EventHook of(HookSettings settings, Path handOver, Clock clock) {
        Path program = settings.program();
        if (program == null) {
            return new EventHook(null, clock);
        }
        boolean isRoot = FolderOwner.isRoot();
        return new EventHook(
                isRoot ? new SetprivStarter(program, settings.user()) : new HandOver(program, handOver), clock);
    }

    /** Subscribes to events until the process exits. */
    public void follow(ControlPlane controlPlane) {
        if (starter != null) {
            controlPlane.subscribe(this::changed);
        }
    }

    /** Does not block. */
    void changed(Snapshot snapshot, List<MembershipEvent> events) {
        List<EventJson> reported = EventJson.of(
                events.stream().flatMap(event -> event.alert(snapshot).stream()).toList(), snapshot);
        synchronized (queue) {
            last = snapshot;
            reported.forEach(event -> queue.add(event, clock.monotonicMillis()));
            scheduleCheck();
        }
    }

    /** The caller must hold the queue's lock. */
    private void scheduleCheck() {
        if (!isCheckScheduled && !queue.isEmpty()) {
            isCheckScheduled = true;
            schedule(queue.waitMillis(clock.monotonicMillis()));
        }
    }

    private void schedule(long delayMillis) {
        try {
            worker.schedule(this::checkQueue, delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the agent is shutting down; the event is not reported");
        }
    }

    /** Runs on the worker thread. */
    private void checkQueue() {
        Starter program = java.util.Objects.requireNonNull(starter);
        if (!program.isFree()) {
            warnIfOverdue();
            schedule(RECHECK_MILLIS);
            return;
        }
        busySinceMillis = Long.MAX_VALUE;
        EventMessage message;
        synchronized (queue) {
            isCheckScheduled = false;
            message = EventMessage.of(java.util.Objects.requireNonNull(last), queue.take(clock.monotonicMillis()));
        }
        run(program, message);
        synchronized (queue) {
            scheduleCheck();
        }
    }

    private void run(Starter program, EventMessage message) {
        try {
            program.start(message);
            done.incrementAndGet();
            LOG.atInfo().addKeyValue("events", message.events().size()).log("hook.run");
        } catch (IOException | RuntimeException e) {
            failed.incrementAndGet();
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .addKeyValue("wayOut", "weft config check looks at the program that onEvent names")
                    .log("hook.failed");
        }
    }

    private void warnIfOverdue() {
        long now = clock.monotonicMillis();
        if (busySinceMillis == Long.MAX_VALUE) {
            busySinceMillis = now;
        } else if (now - busySinceMillis > HAND_OVER_TIMEOUT_MILLIS) {
            // Repeat the warning after the same interval.
            busySinceMillis = now;
            failed.incrementAndGet();
            LOG.atWarn()
                    .addKeyValue("reason", "nobody runs the program that onEvent names")
                    .addKeyValue("wayOut", "weft restart")
                    .log("hook.failed");
        }
    }

    public void writeMetrics(MetricsText text) {
        if (starter != null) {
            text.counter("weft_hook_runs_total", "Runs of the program that onEvent names.", (double) done.get());
            text.counter(
                    "weft_hook_failures_total", "Runs of it that failed, or did not begin.", (double) failed.get());
        }
    }

    /** A run in progress is stopped with the agent. */
    @Override
    public void close() {
        worker.shutdownNow();
    }
}
