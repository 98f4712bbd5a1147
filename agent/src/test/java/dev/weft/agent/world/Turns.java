package dev.weft.agent.world;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets real threads run one at a time, in the order of the {@link Timeline}. A thread that has to wait carries out the
 * timeline's actions until one of them names the next thread. The test's own thread takes its turns like any other.
 */
final class Turns {
    /** In real time. By then the thread whose turn it is waits for something outside the world. */
    private static final long STUCK_SECONDS = 120;

    private final Timeline time;
    private final Thread driver = Thread.currentThread();
    private volatile Thread running = driver;
    private final AtomicLong count = new AtomicLong();
    private @Nullable Thread next;
    private @Nullable Throwable failure;

    Turns(Timeline time) {
        this.time = time;
    }

    /** For an action of the timeline: this thread goes on after it. */
    void resume(Thread thread) {
        next = thread;
    }

    /** Lets the test fail as soon as the thread whose turn it is waits. */
    void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
    }

    /** Returns when an action has resumed this thread. */
    void waitForTurn() {
        handOver();
        awaitTurn();
    }

    /** For a thread that ends, or is about to wait. */
    void handOver() {
        next = null;
        while (next == null && failure == null) {
            try {
                time.step();
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        }
        give(failure == null ? Objects.requireNonNull(next) : driver);
    }

    /** Gives a thread its turn out of order. */
    void give(Thread thread) {
        count.incrementAndGet();
        running = thread;
        if (!thread.equals(Thread.currentThread())) {
            LockSupport.unpark(thread);
        }
    }

    void giveBack() {
        give(driver);
    }

    void awaitTurn() {
        boolean isDriver = driver.equals(Thread.currentThread());
        boolean wasInterrupted = false;
        long seen = -1;
        long sinceNanos = 0;
        while (!running.equals(Thread.currentThread())) {
            if (!isDriver) {
                LockSupport.park();
            } else if (seen != count.get()) {
                seen = count.get();
                sinceNanos = System.nanoTime();
            } else if (System.nanoTime() - sinceNanos > TimeUnit.SECONDS.toNanos(STUCK_SECONDS)) {
                AssertionError stuck = new AssertionError(running.getName() + " waits outside its surroundings");
                stuck.setStackTrace(running.getStackTrace());
                throw stuck;
            } else {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
            wasInterrupted |= Thread.interrupted();
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        Throwable cause = failure;
        if (isDriver && cause != null) {
            failure = null;
            throw new AssertionError("the world has failed: " + cause, cause);
        }
    }
}
