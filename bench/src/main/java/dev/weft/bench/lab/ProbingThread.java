package dev.weft.bench.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Watches, through {@code /proc}, the thread with which an agent probes and answers probes. */
final class ProbingThread {
    private static final String NAME = "weft-nodeplane";
    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(1);

    /** What a request causes is published and reaches the status within this time. */
    private static final Duration AFTERMATH = Duration.ofMillis(500);

    private final Path task;

    ProbingThread(long pid) throws IOException {
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
            task = tasks.filter(ProbingThread::isIt)
                    .findFirst()
                    .orElseThrow(() -> new IOException("the agent has no thread " + NAME));
        }
    }

    private static boolean isIt(Path task) {
        try {
            return Files.readString(task.resolve("comm")).strip().equals(NAME);
        } catch (IOException ended) {
            return false;
        }
    }

    /**
     * The longest time for which the thread did not wait for datagrams, until shortly after the request has ended. It
     * includes waiting for the disk, the garbage collector and a free core.
     */
    double longestHeldMillis(Future<?> request) throws IOException {
        long now = System.nanoTime();
        long idleAt = now;
        long pendingAt = now;
        long longest = 0;
        while (now - pendingAt < AFTERMATH.toNanos() || idleAt != now) {
            LockSupport.parkNanos(BETWEEN_SAMPLES.toNanos());
            boolean isIdle = Files.readString(task.resolve("wchan")).contains("poll");
            now = System.nanoTime();
            longest = Math.max(longest, now - idleAt);
            idleAt = isIdle ? now : idleAt;
            pendingAt = request.isDone() ? pendingAt : now;
        }
        return longest / 1e6;
    }
}
