package dev.weft.agent.hook;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.config.HookSettings;
import dev.weft.agent.config.ProgramFile;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.Clock;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.Alerts;
import dev.weft.controlplane.metrics.MetricsText;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Backoff;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a program on the journal's alerts until it has succeeded, one run at a time, on a thread that exists only if a
 * program is configured.
 */
public final class EventHook implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventHook.class);

    /** The delay from the first alert to its run, since a cut cable takes down many members at once. */
    static final long GATHER_MILLIS = 2_000;

    /** The minimum time between the starts of two runs. */
    static final long MIN_INTERVAL_MILLIS = 10_000;

    /** The pause after a failed run doubles up to this. A new alert does not wait for it. */
    static final long MAX_RETRY_MILLIS = 3_600_000;

    private final @Nullable Starter starter;
    private final Clock clock;
    private final Backoff retries = new Backoff(MIN_INTERVAL_MILLIS, MAX_RETRY_MILLIS);
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final ScheduledExecutorService worker = Surroundings.current().worker("event-hook");
    private @Nullable Future<?> next;
    private long dueMillis = Long.MAX_VALUE;
    private long notBeforeMillis = Long.MIN_VALUE;

    private volatile boolean hasFailed;

    /** What seemed wrong with the program when it last succeeded, as for a user of its own who alone may run it. */
    private volatile String harmlessFault = "";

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

    /** Reads the alerts until the process exits. */
    public void follow(Alerts alerts, Supplier<Snapshot> present) {
        Starter program = starter;
        if (program != null) {
            alerts.follow(
                    (events, snapshot) -> EventJson.of(events, snapshot).stream()
                            .map(Json::text)
                            .toList(),
                    () -> runWithin(GATHER_MILLIS, () -> run(program, alerts, present)));
        }
    }

    private synchronized void runWithin(long millis, Runnable run) {
        long now = clock.monotonicMillis();
        long due = Math.max(now + millis, notBeforeMillis);
        if (due < dueMillis && !worker.isShutdown()) {
            if (next != null) {
                next.cancel(false);
            }
            dueMillis = due;
            next = worker.schedule(run, due - now, TimeUnit.MILLISECONDS);
        }
    }

    private void run(Starter program, Alerts alerts, Supplier<Snapshot> present) {
        synchronized (this) {
            next = null;
            dueMillis = Long.MAX_VALUE;
            notBeforeMillis = clock.monotonicMillis() + MIN_INTERVAL_MILLIS;
        }
        NavigableMap<Long, String> waiting = alerts.waiting();
        if (waiting.isEmpty()) {
            return;
        }
        try {
            EventMessage message = EventMessage.of(present.get(), List.copyOf(waiting.values()));
            program.start(message);
            alerts.confirm(waiting.lastKey());
            retries.reset();
            hasFailed = false;
            harmlessFault = ProgramFile.fault(program.program()).orElse("");
            done.incrementAndGet();
            LOG.atInfo().addKeyValue("events", message.events().size()).log("hook.run");
        } catch (IOException | RuntimeException e) {
            hasFailed = true;
            failed.incrementAndGet();
            LOG.atWarn()
                    .addKeyValue("reason", e.getMessage())
                    .addKeyValue("wayOut", "it is run again; weft config check looks at the program that onEvent names")
                    .log("hook.failed");
            runWithin(retries.next(), () -> run(program, alerts, present));
        }
    }

    /** What a look at the program's file shows, without an agent. */
    public static Optional<Finding> check(AgentConfig config) {
        return AgentConfigReader.hookFault(config).map(EventHook::failing);
    }

    /** Every user of the machine may read these, so what the program has printed stays in the log. */
    public List<Finding> findings() {
        if (starter == null) {
            return List.of();
        }
        String lastRun = "the last run of " + starter.program() + " has failed, and hook.failed in the log says why";
        return ProgramFile.fault(starter.program())
                .filter(fault -> !fault.equals(harmlessFault))
                .or(() -> hasFailed ? Optional.of(lastRun) : Optional.empty())
                .map(EventHook::failing)
                .stream()
                .toList();
    }

    private static Finding failing(String fault) {
        return Code.HOOK_FAILING.found("the program for alerts (onEvent) is out of order: " + fault);
    }

    public void writeMetrics(MetricsText text) {
        if (starter != null) {
            text.counter("weft_hook_runs_total", "Runs of the program that onEvent names.", (double) done.get());
            text.counter(
                    "weft_hook_failures_total", "Runs of it that failed, or did not begin.", (double) failed.get());
        }
    }

    /** A run in progress is stopped with the agent, and repeated after its next start. */
    @Override
    public synchronized void close() {
        worker.shutdownNow();
    }
}
