package dev.weft.chat.agent;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Queues the callbacks from an agent link so that tests can await them in order. */
final class Heard implements AgentListener {
    private static final long DEADLINE_SECONDS = 10;

    final BlockingQueue<AgentView> views = new LinkedBlockingQueue<>();
    final BlockingQueue<String> causes = new LinkedBlockingQueue<>();
    final BlockingQueue<String> announcements = new LinkedBlockingQueue<>();

    @Override
    public void members(AgentView view) {
        views.add(view);
    }

    @Override
    public void unreachable(String cause) {
        causes.add(cause);
    }

    @Override
    public void announced(String problem) {
        announcements.add(problem);
    }

    /** Waits for the first matching element and discards those before it. */
    static <T> T await(BlockingQueue<T> queue, Predicate<T> wanted) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_SECONDS);
        T last = null;
        while (true) {
            T next = queue.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw new AssertionError(
                        "no matching callback within " + DEADLINE_SECONDS + " s; the last was " + last);
            }
            if (wanted.test(next)) {
                return next;
            }
            last = next;
        }
    }
}
