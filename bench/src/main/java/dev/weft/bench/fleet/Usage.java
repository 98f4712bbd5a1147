package dev.weft.bench.fleet;

import dev.weft.bench.ProcessUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The CPU time and the wake-ups of some processes, counted from the moment this object is made. */
final class Usage {
    private final List<Long> pids;
    private final double cpuSeconds;
    private final Map<String, Long> wakeUps;

    Usage(List<Long> pids) {
        this.pids = pids;
        this.cpuSeconds = Fleet.cpuSeconds(pids);
        this.wakeUps = wakeUpsByThread();
    }

    double cpuSeconds() {
        return Fleet.cpuSeconds(pids) - cpuSeconds;
    }

    /** Leaves out the threads that have ended meanwhile. */
    long wakeUps() {
        return wakeUpsByThread().entrySet().stream()
                .mapToLong(thread -> thread.getValue() - wakeUps.getOrDefault(thread.getKey(), 0L))
                .sum();
    }

    private Map<String, Long> wakeUpsByThread() {
        Map<String, Long> all = new HashMap<>();
        pids.forEach(pid -> all.putAll(ProcessUse.wakeUpsByThread(pid)));
        return all;
    }
}
