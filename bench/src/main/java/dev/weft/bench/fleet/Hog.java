package dev.weft.bench.fleet;

import dev.weft.lab.Lab;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Takes nine tenths of one processor for some seconds, if it runs with real-time priority. */
final class Hog {
    private static final long BUSY_NANOS = Duration.ofMillis(450).toNanos();
    private static final long IDLE_NANOS = Duration.ofMillis(50).toNanos();

    private Hog() {}

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        long end = System.nanoTime()
                + Duration.ofSeconds(Long.parseLong(arguments[0])).toNanos();
        while (System.nanoTime() < end) {
            long busyUntil = System.nanoTime() + BUSY_NANOS;
            while (System.nanoTime() < busyUntil) {
                Thread.onSpinWait();
            }
            LockSupport.parkNanos(IDLE_NANOS);
        }
    }

    /** Starts one on each processor. */
    static List<ProcessMark> start(Lab lab, Duration duration) {
        return IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .mapToObj(processor -> LabTool.background(
                        List.of(
                                "taskset",
                                "--cpu-list",
                                Integer.toString(processor),
                                "chrt",
                                "--rr",
                                "1",
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xint",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Hog.class.getName(),
                                Long.toString(duration.toSeconds())),
                        lab.environment(),
                        lab.folder().path().resolve("hog.log")))
                .toList();
    }
}
