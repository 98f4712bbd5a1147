package dev.weft.lab.observe;

import dev.weft.lab.process.GrowingLog;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.NodeFolder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The logs of all nodes in a lab, merged into one timeline. */
final class NodeLogs {
    private final LabFolder folder;
    private final List<String> nodes;
    private final Map<Path, GrowingLog> logs = new HashMap<>();
    private final List<LogEntry> entries = new ArrayList<>();

    NodeLogs(LabFolder folder, List<String> nodes) {
        this.folder = folder;
        this.nodes = List.copyOf(nodes);
    }

    /** Returns the entries from {@code begin} on, sorted by time. */
    List<LogEntry> since(Instant begin) {
        for (String node : nodes) {
            NodeFolder own = folder.node(node);
            readOn(node, own.agentLog());
            readOn(node, own.chatLog());
        }
        return entries.stream()
                .filter(entry -> !entry.at().isBefore(begin))
                .sorted(Comparator.comparing(LogEntry::at))
                .toList();
    }

    boolean has(Instant begin, Predicate<LogEntry> wanted) {
        return since(begin).stream().anyMatch(wanted);
    }

    private void readOn(String node, Path log) {
        logs.computeIfAbsent(log, GrowingLog::new)
                .newLines()
                .forEach(line -> LogEntry.parse(node, line).ifPresent(entries::add));
    }
}
