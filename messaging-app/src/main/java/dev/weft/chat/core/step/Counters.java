package dev.weft.chat.core.step;

import java.util.Map;
import java.util.TreeMap;

/** Counts events by name. Names come only from the code, never from input. */
public final class Counters {
    private final Map<String, Long> counts = new TreeMap<>();

    public void count(String name) {
        count(name, 1);
    }

    public void count(String name, long times) {
        counts.merge(name, times, Long::sum);
    }

    public Map<String, Long> all() {
        return Map.copyOf(counts);
    }
}
