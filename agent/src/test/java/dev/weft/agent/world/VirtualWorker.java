package dev.weft.agent.world;

import dev.weft.controlplane.surroundings.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** An executor whose threads are a {@link VirtualProcess}'s. They start with the tasks. */
final class VirtualWorker extends AbstractExecutorService implements ScheduledExecutorService {
    private final VirtualProcess process;
    private final String name;
    private final int maxThreads;
    private final PriorityQueue<Task<?>> queue = new PriorityQueue<>();
    private final List<VirtualThread> threads = new ArrayList<>();
    private final Bell changed = new Bell();
    private int busy;
    private long count;
    private boolean isShutDown;

    private final class Task<T> extends FutureTask<T> implements ScheduledFuture<T> {
        final long periodMillis;
        long dueMillis;
        long number;

        Task(Callable<T> work, long periodMillis) {
            super(work);
            this.periodMillis = periodMillis;
        }

        @Override
        public void run() {
            if (periodMillis == 0) {
                super.run();
            } else if (runAndReset() && !isShutDown) {
                add(this, periodMillis);
            }
        }

        /** A real executor keeps it for a caller that never asks. */
        @Override
        protected void setException(Throwable cause) {
            if (!isShutDown && !process.hasEnded()) {
                process.world.turns.fail(cause);
            }
            super.setException(cause);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueMillis - process.monotonicMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public int compareTo(Delayed delayed) {
            Task<?> other = (Task<?>) delayed;
            return dueMillis == other.dueMillis
                    ? Long.compare(number, other.number)
                    : Long.compare(dueMillis, other.dueMillis);
        }
    }

    VirtualWorker(VirtualProcess process, String name, int maxThreads) {
        this.process = process;
        this.name = name;
        this.maxThreads = maxThreads;
    }

    private <T> Task<T> add(Task<T> task, long delayMillis) {
        if (isShutDown) {
            throw new RejectedExecutionException(name + " has been shut down");
        }
        task.dueMillis = process.monotonicMillis() + Math.max(0, delayMillis);
        task.number = count++;
        queue.add(task);
        if (threads.size() < Math.min(maxThreads, busy + queue.size())) {
            threads.add(process.thread(name, this::work));
        }
        changed.ring();
        return task;
    }

    private void work() {
        while (!isShutDown || !queue.isEmpty()) {
            long seen = count;
            long waitMillis =
                    queue.isEmpty() ? Surroundings.FOREVER : queue.element().getDelay(TimeUnit.MILLISECONDS);
            if (waitMillis > 0) {
                VirtualThread.current().waitFor(() -> count != seen || isShutDown, waitMillis, changed);
            } else {
                busy++;
                queue.remove().run();
                busy--;
            }
        }
        threads.remove(VirtualThread.current());
        changed.ring();
    }

    @Override
    public void execute(Runnable task) {
        add(new Task<>(callable(task), 0), 0);
    }

    private static Callable<Boolean> callable(Runnable task) {
        return Executors.callable(task, true);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return schedule(callable(task), delay, unit);
    }

    @Override
    public <T> ScheduledFuture<T> schedule(Callable<T> task, long delay, TimeUnit unit) {
        return add(new Task<>(task, 0), unit.toMillis(delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        return add(new Task<>(callable(task), unit.toMillis(period)), unit.toMillis(delay));
    }

    /** The same, as long as the task does not wait. */
    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return scheduleWithFixedDelay(task, delay, period, unit);
    }

    @Override
    public void shutdown() {
        isShutDown = true;
        queue.removeIf(task -> task.periodMillis > 0 || task.getDelay(TimeUnit.MILLISECONDS) > 0);
        changed.ring();
    }

    @Override
    public List<Runnable> shutdownNow() {
        List<Runnable> dropped = List.copyOf(queue);
        queue.clear();
        shutdown();
        threads.forEach(Thread::interrupt);
        return dropped;
    }

    @Override
    public boolean isShutdown() {
        return isShutDown;
    }

    @Override
    public boolean isTerminated() {
        return isShutDown && threads.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return VirtualThread.current().waitFor(this::isTerminated, unit.toMillis(timeout), changed);
    }
}
