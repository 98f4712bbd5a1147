package dev.weft.agent.access.virtual;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The server's worker without its maintenance, which would come by the real clock. {@link VirtualMachine} does that.
 */
public final class Unscheduled extends ScheduledThreadPoolExecutor {
    public Unscheduled(int threads, ThreadFactory factory) {
        super(threads, factory);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return super.schedule(delay == 0 ? task : () -> {}, 0, unit);
    }
}
