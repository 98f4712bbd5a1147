package dev.weft.bench.fleet;

import java.util.List;

/** The kinds of work that an agent's metrics count. */
enum Work {
    ENTRIES("Received", "entries received", "weft_entries_total{"),
    NEW_ENTRIES("Verified", "new entries verified", "weft_entries_total{verdict=\"accepted\""),
    DATAGRAMS("Datagrams", "datagrams received", "weft_datagrams_total{direction=\"received\""),
    SNAPSHOTS("Snapshots", "snapshots with a new view", "weft_view_version"),
    PASSES("Passes", "passes", "weft_reconcile_seconds_count"),
    PROGRAMS("Programs", "child processes", "weft_command_seconds_count");

    final String key;
    final String words;
    private final String prefix;

    Work(String key, String words, String prefix) {
        this.key = key;
        this.words = words;
        this.prefix = prefix;
    }

    double sum(List<String> metrics) {
        return metrics.stream()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
