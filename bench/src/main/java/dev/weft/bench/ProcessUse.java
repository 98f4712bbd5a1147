package dev.weft.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads statistics of processes and interfaces from {@code /proc}. */
public final class ProcessUse {
    /** USER_HZ; the kernel reports in this unit on every architecture that Java runs on. */
    private static final double TICKS_PER_SECOND = 100.0;

    private ProcessUse() {}

    public static double cpuSeconds(long pid) {
        return cpuSeconds(String.join(" ", lines("/proc/" + pid + "/stat")));
    }

    /** Returns user plus system time. The program name earlier in the line may contain spaces and parentheses. */
    public static double cpuSeconds(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
    }

    /** Resident memory, in millions of bytes. */
    public static double residentMegabytes(long pid) {
        return residentMebibytes(pid) * (1 << 20) / 1e6;
    }

    public static double residentMebibytes(long pid) {
        return residentMebibytes(lines("/proc/" + pid + "/status"));
    }

    /** CPU time, including that of child processes that have exited. */
    public static double cpuSecondsWithChildren(long pid) {
        return cpuSecondsWithChildren(String.join(" ", lines("/proc/" + pid + "/stat")));
    }

    static double cpuSecondsWithChildren(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return cpuSeconds(stat) + (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / TICKS_PER_SECOND;
    }

    public static double residentMebibytes(List<String> status) {
        return number("VmRSS:", status) / 1024.0;
    }

    /** Resident memory that is neither shared nor file-backed, in millions of bytes. */
    public static double privateMegabytes(long pid) {
        return number("RssAnon:", lines("/proc/" + pid + "/status")) * 1024 / 1e6;
    }

    public static int threads(long pid) {
        return (int) number("Threads:", lines("/proc/" + pid + "/status"));
    }

    /** How often each thread has gone to sleep, and so had to be woken. */
    public static Map<String, Long> wakeUpsByThread(long pid) {
        Map<String, Long> counts = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads) {
                try {
                    counts.put(thread.toString(), number("voluntary_ctxt_switches:", lines(thread + "/status")));
                } catch (UncheckedIOException e) {
                    // The thread has just ended.
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the threads of process " + pid, e);
        }
        return counts;
    }

    private static long number(String name, List<String> status) {
        return status.stream()
                .filter(line -> line.startsWith(name))
                .map(line -> Long.parseLong(line.split("\\s+", -1)[1]))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no " + name + " the process has ended"));
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** What an interface in this process's network namespace has sent, with link-layer headers. */
    public static long sentBytes(long pid, String device) {
        return deviceCounter(pid, device, 9);
    }

    public static long receivedBytes(long pid, String device) {
        return deviceCounter(pid, device, 1);
    }

    public static long sentPackets(long pid, String device) {
        return deviceCounter(pid, device, 10);
    }

    private static long deviceCounter(long pid, String device, int column) {
        return lines("/proc/" + pid + "/net/dev").stream()
                .map(line -> line.strip().split(":?\\s+|:", -1))
                .filter(fields -> fields[0].equals(device))
                .mapToLong(fields -> Long.parseLong(fields[column]))
                .sum();
    }
}
