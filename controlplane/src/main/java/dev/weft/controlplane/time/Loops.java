package dev.weft.controlplane.time;

import dev.weft.controlplane.surroundings.Surroundings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which of a program's loops and recurring tasks keep failing, hang or have ended. The thread that asks does the
 * judging, so a loop need not work to be reported. Safe for all threads.
 */
public final class Loops {
    private static final Loops PROCESS = new Loops();

    /** A loop keeps failing once this many turns in a row have failed, over {@link #FAILING_MILLIS} or more. */
    static final int FAILING_TURNS = 3;

    static final long FAILING_MILLIS = 5_000;

    /** Longer than any turn should take, and than any loop waits before it tries again. */
    static final long MAX_TURN_MILLIS = 120_000;

    private static final long LOG_GAP_MILLIS = 60_000;
    private static final long IDLE = Long.MAX_VALUE;
    private static final Logger LOG = LoggerFactory.getLogger(Loops.class);

    private final Clock clock;

    /** The names are constants in the code, which bounds their number. */
    private final Map<String, Loop> open = new ConcurrentSkipListMap<>();

    public Loops() {
        this(Clock.system());
    }

    public Loops(Clock clock) {
        this.clock = clock;
    }

    /** The loops of this process. Only the code that launches a program should ask them for their failures. */
    public static Loops ofProcess() {
        return Surroundings.current().edge(Loops.class, () -> PROCESS);
    }

    /** Begins to watch a loop, in place of any earlier one with that name. */
    public Loop open(String name) {
        Loop loop = new Loop(name);
        open.put(name, loop);
        return loop;
    }

    /** Forgets all loops, for a program that starts again within its process. */
    public void clear() {
        open.clear();
    }

    /** A sentence for each loop that does not work. */
    public List<String> failures() {
        return open.values().stream()
                .map(Loop::failure)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** How many turns of each loop have failed, in a row or not. */
    public Map<String, Long> failedTurns() {
        Map<String, Long> counts = new TreeMap<>();
        open.forEach((name, loop) -> counts.put(name, loop.failedTurns()));
        return counts;
    }

    /** One loop, whose turns follow each other. */
    public final class Loop implements AutoCloseable {
        private final String name;
        private volatile long turnSinceMillis = IDLE;
        private volatile boolean hasEnded;
        private long failedTurns;
        private long failedInARow;
        private long firstFailureMillis;
        private long lastFailureMillis;
        private long nextLogMillis = Long.MIN_VALUE;
        private String cause = "";

        private Loop(String name) {
            this.name = name;
        }

        /** Runs a turn, and returns whether it completed. It never throws, which would silently cancel a timer. */
        public boolean run(Runnable turn) {
            turnSinceMillis = clock.monotonicMillis();
            try {
                turn.run();
                worked();
                return true;
            } catch (RuntimeException | Error e) {
                failed(e);
                // A turn that a shutdown has interrupted is expected to fail.
                if (!Thread.currentThread().isInterrupted()) {
                    log(e);
                }
                return false;
            } finally {
                turnSinceMillis = IDLE;
            }
        }

        /** Starts a thread that must last, and reports it for good if it ends with an exception. */
        public CompletableFuture<Void> start(String thread, Runnable work) {
            return Surroundings.current().start(thread, () -> {
                try {
                    work.run();
                } catch (RuntimeException | Error e) {
                    hasEnded = true;
                    failed(e);
                }
            });
        }

        /** Notes a good turn of a loop that catches its own failures. */
        public synchronized void worked() {
            failedInARow = 0;
        }

        /** Notes a failed turn of such a loop, and logs it only if the loop keeps failing. */
        public synchronized void failed(Throwable e) {
            long now = clock.monotonicMillis();
            if (failedInARow == 0 || now - lastFailureMillis > MAX_TURN_MILLIS) {
                failedInARow = 0;
                firstFailureMillis = now;
            }
            lastFailureMillis = now;
            failedInARow++;
            failedTurns++;
            // Every member may read the health, so the exception's message is left to the log.
            cause = e.getClass().getSimpleName();
            if (!failure().isEmpty()) {
                log(e);
            }
        }

        private synchronized void log(Throwable e) {
            if (hasEnded || lastFailureMillis >= nextLogMillis) {
                nextLogMillis = lastFailureMillis + LOG_GAP_MILLIS;
                LOG.atError()
                        .addKeyValue("task", name)
                        .addKeyValue("failures", failedTurns)
                        .setCause(e)
                        .log("task.failed");
            }
        }

        private synchronized long failedTurns() {
            return failedTurns;
        }

        private synchronized String failure() {
            long now = clock.monotonicMillis();
            long since = turnSinceMillis;
            if (hasEnded) {
                return "the task '" + name + "' has ended (" + cause + ")";
            }
            if (since != IDLE && now - since > MAX_TURN_MILLIS) {
                return "the task '" + name + "' has been stuck for " + (now - since) / 1_000 + " s";
            }
            boolean keepsFailing = failedInARow >= FAILING_TURNS
                    && lastFailureMillis - firstFailureMillis >= FAILING_MILLIS
                    && now - lastFailureMillis <= MAX_TURN_MILLIS;
            return keepsFailing ? "the task '" + name + "' keeps failing (" + cause + ")" : "";
        }

        /** Stops watching a loop that has ended as planned. */
        @Override
        public void close() {
            open.remove(name, this);
        }
    }
}
