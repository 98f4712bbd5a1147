package dev.weft.controlplane.virtual;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** An executor whose tasks run in virtual time. */
public final class VirtualWorker extends ScheduledThreadPoolExecutor {
    private final VirtualProcess process = VirtualProcess.current();

    public VirtualWorker(int threads, ThreadFactory factory) {
        super(threads, factory);
        setThreadFactory(never -> null);
        setRemoveOnCancelPolicy(true);
    }

    /** Stands in for the method of {@link java.util.concurrent.Executors}. */
    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
        return new VirtualWorker(1, factory);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return scheduleWithFixedDelay(task, delay, 0, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        // No thread takes it from the queue, so it serves only for cancelling.
        ScheduledFuture<?> handle = super.schedule(task, delay, unit);
        plan(task, handle, unit.toMillis(delay), unit.toMillis(period));
        return handle;
    }

    private void plan(Runnable task, ScheduledFuture<?> handle, long delayMillis, long periodMillis) {
        process.after(delayMillis, () -> {
            if (!isShutdown() && !handle.isCancelled()) {
                task.run();
                if (periodMillis > 0) {
                    plan(task, handle, periodMillis, periodMillis);
                } else {
                    handle.cancel(false);
                }
            }
        });
    }
}
