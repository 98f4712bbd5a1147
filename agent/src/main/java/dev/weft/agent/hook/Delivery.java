package dev.weft.agent.hook;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.Alerts;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Brings the journal's alerts to one receiver, on a thread of its own, so that no receiver waits for another. */
final class Delivery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);

    /** The delay from the first alert to its message, since a cut cable takes down many members at once. */
    private static final long GATHER_MILLIS = 2_000;

    /** Between two attempts. That is below the rate which any of the known services allows. */
    private static final long MIN_INTERVAL_MILLIS = 10_000;

    /** The pause after a failure doubles up to this. A new alert does not wait for it. */
    static final long MAX_RETRY_MILLIS = 3_600_000;

    final AtomicLong done = new AtomicLong();
    final AtomicLong failed = new AtomicLong();

    private final String reader;
    private final Receiver receiver;
    private final Alerts alerts;
    private final Supplier<Snapshot> present;
    private final Clock clock = Clock.system();
    private final AlertQueue queue = new AlertQueue();
    private final Backoff retries = new Backoff(MIN_INTERVAL_MILLIS, MAX_RETRY_MILLIS);
    private final ScheduledExecutorService worker = Surroundings.current().worker("alerts");

    private @Nullable Future<?> next;
    private long dueMillis = Long.MAX_VALUE;
    private long notBeforeMillis = Long.MIN_VALUE;
    private volatile String failure = "";

    Delivery(String reader, Receiver receiver, Alerts alerts, Supplier<Snapshot> present) {
        this.reader = reader;
        this.receiver = receiver;
        this.alerts = alerts;
        this.present = present;
    }

    /** Why the last attempt has failed; empty if it has not. */
    String failure() {
        return failure;
    }

    void ring() {
        runWithin(GATHER_MILLIS);
    }

    private synchronized void runWithin(long millis) {
        long now = clock.monotonicMillis();
        long due = Math.max(now + millis, notBeforeMillis);
        if (due < dueMillis && !worker.isShutdown()) {
            if (next != null) {
                next.cancel(false);
            }
            dueMillis = due;
            next = worker.schedule(this::run, due - now, TimeUnit.MILLISECONDS);
        }
    }

    /** Also puts off an attempt that a new alert has asked for meanwhile. */
    private synchronized void pause(long millis) {
        notBeforeMillis = Math.max(notBeforeMillis, clock.monotonicMillis() + millis);
        if (dueMillis < notBeforeMillis) {
            dueMillis = Long.MAX_VALUE;
            runWithin(0);
        }
    }

    private void run() {
        synchronized (this) {
            next = null;
            dueMillis = Long.MAX_VALUE;
        }
        List<JournalLine> waiting = alerts.waiting(reader);
        List<Long> numbers = numbers(waiting);
        queue.taken(
                numbers(waiting.stream().filter(alert -> !receiver.wants(alert)).toList()));
        Set<Long> chosen = Set.copyOf(queue.next(numbers));
        if (!chosen.isEmpty()) {
            pause(MIN_INTERVAL_MILLIS);
            runWithin(attempt(
                    waiting.stream()
                            .filter(alert -> chosen.contains(alert.number()))
                            .toList(),
                    queue.open(numbers).size()));
        }
        alerts.confirm(reader, queue.settle(numbers));
    }

    /** Returns the time until the next one. */
    private long attempt(List<JournalLine> chosen, int open) {
        Snapshot now = present.get();
        List<JournalLine> sent = chosen.subList(0, receiver.room(chosen, now));
        try {
            receiver.send(sent, now);
            queue.taken(numbers(sent));
            retries.reset();
            failure = "";
            done.incrementAndGet();
            log(LOG.atInfo().addKeyValue("events", sent.size()), "hook.run");
            return 0;
        } catch (Receiver.UnavailableException e) {
            noteFailure(e);
            pause(Math.min(e.pauseMillis, MAX_RETRY_MILLIS));
            return retries.next();
        } catch (IOException | RuntimeException e) {
            noteFailure(e);
            AlertQueue.Sequel sequel = queue.refused(numbers(sent), open);
            if (sequel == AlertQueue.Sequel.GIVEN_UP) {
                failure = "";
                log(LOG.atWarn().addKeyValue("about", sent.get(0).name()), "hook.given-up");
            }
            return sequel == AlertQueue.Sequel.RETRY ? retries.next() : 0;
        }
    }

    private void noteFailure(Exception cause) {
        failure = String.valueOf(cause.getMessage());
        failed.incrementAndGet();
        log(
                LOG.atWarn().addKeyValue("reason", failure).addKeyValue("wayOut", "it is tried again; see weft alert"),
                "hook.failed");
    }

    private void log(LoggingEventBuilder line, String event) {
        line.addKeyValue("receiver", reader.equals(Alerts.PROGRAM) ? "onEvent" : reader)
                .log(event);
    }

    private static List<Long> numbers(List<JournalLine> alerts) {
        return alerts.stream().map(JournalLine::number).toList();
    }

    /** An attempt in progress is stopped, and repeated after the agent's next start. */
    @Override
    public synchronized void close() {
        worker.shutdownNow();
    }
}
