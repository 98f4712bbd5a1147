package dev.weft.agent.os;

import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task on its worker once for all requests that arrive within a short time, which bounds the worker's queue. It
 * optionally rests between two runs, and reports each to {@link Loops}.
 */
public final class DelayedTask {
    private static final Logger LOG = LoggerFactory.getLogger(DelayedTask.class);

    private final ScheduledExecutorService worker;
    private final long settleMillis;
    private final Runnable task;
    private final Loops.Loop loop;
    private final AtomicBoolean asked = new AtomicBoolean();

    private final LongSupplier restMillis;
    private final Clock clock = Clock.system();
    private volatile long restedMillis = Long.MIN_VALUE / 2;

    public DelayedTask(String name, ScheduledExecutorService worker, long settleMillis, Runnable task) {
        this(name, worker, settleMillis, () -> 0, task);
    }

    public DelayedTask(
            String name, ScheduledExecutorService worker, long settleMillis, LongSupplier restMillis, Runnable task) {
        this.restMillis = restMillis;
        this.worker = worker;
        this.settleMillis = settleMillis;
        this.task = task;
        this.loop = Loops.ofProcess().open(name);
    }

    /** Also runs it now, and again whenever that time has passed since. */
    public void repeat(long periodMillis) {
        worker.scheduleWithFixedDelay(() -> loop.run(task), 0, periodMillis, TimeUnit.MILLISECONDS);
    }

    /** Requests a run without blocking. Any thread may call it. */
    public void ask() {
        if (asked.compareAndSet(false, true)) {
            try {
                worker.schedule(
                        this::run,
                        Math.max(settleMillis, restedMillis - clock.monotonicMillis()),
                        TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("the agent is shutting down; the task is dropped");
            }
        }
    }

    /** Runs it on this thread, for an owner that needs the result before it goes on. */
    public void run() {
        loop.run(() -> {
            try {
                restedMillis = clock.monotonicMillis() + restMillis.getAsLong();
            } finally {
                asked.set(false);
            }
            task.run();
        });
    }
}
