package dev.weft.agent;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a task once for all requests that arrive within a short time. */
final class DelayedTask {
    private static final Logger LOG = LoggerFactory.getLogger(DelayedTask.class);

    private final ScheduledExecutorService worker;
    private final long settleMillis;
    private final Runnable task;
    private final AtomicBoolean asked = new AtomicBoolean();

    DelayedTask(ScheduledExecutorService worker, long settleMillis, Runnable task) {
        this.worker = worker;
        this.settleMillis = settleMillis;
        this.task = task;
    }

    /** Requests a run without blocking. */
    void ask() {
        if (asked.compareAndSet(false, true)) {
            try {
                worker.schedule(this::run, settleMillis, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("the agent ends; nobody does this any more");
            }
        }
    }

    private void run() {
        asked.set(false);
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error("a task of the agent failed", e);
        }
    }
}
