package dev.weft.lab.observe;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.lab.observe.Observation.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Selects the log lines that show which node learned what, and replaces node ids with names. */
final class MergedLog {
    /** The fields to show for each event. */
    private static final Map<String, List<String>> FIELDS = Map.ofEntries(
            Map.entry("starting", List.of()),
            Map.entry("node.started", List.of("incarnation")),
            Map.entry("stopped", List.of()),
            Map.entry("suspicion.written", List.of("target", "incarnation", "evidence", "entry")),
            Map.entry("verdict.written", List.of("target", "incarnation", "suspicions", "entry")),
            Map.entry("outage.written", List.of("unreachable")),
            Map.entry("machine.dead", List.of("machine")),
            Map.entry("coordinator.ready", List.of()),
            Map.entry("coordinator.away", List.of()),
            Map.entry("coordinator.in-step", List.of()),
            Map.entry("refuted", List.of("accusation")),
            Map.entry("member-joined", List.of("member")),
            Map.entry("member-left", List.of("member")),
            Map.entry("member-suspected", List.of("member")),
            Map.entry("member-dead", List.of("member", "reason")),
            Map.entry("member-recovered", List.of("member")),
            Map.entry("tunnel.silent", List.of("peers")),
            Map.entry("tunnel.answers", List.of("peers")),
            Map.entry("chat.began", List.of("start")),
            Map.entry("connected", List.of("name")));

    private MergedLog() {}

    static List<LogLine> of(List<LogEntry> entries, Instant begin, Map<String, String> names) {
        List<LogLine> lines = new ArrayList<>();
        for (LogEntry entry : entries) {
            List<String> fields = FIELDS.get(entry.event());
            boolean isOfItself = entry.node().equals(names.get(entry.field("member")));
            // A chat repeats its agent's news of a member, with the whole id.
            boolean isRepeated = entry.field("member").length() > NodeId.SHORT_LENGTH
                    && entry.event().startsWith("member-");
            if (fields != null && !isOfItself && !isRepeated) {
                lines.add(new LogLine(
                        Duration.between(begin, entry.at()).toMillis(), entry.node(), text(entry, fields, names)));
            }
        }
        return List.copyOf(lines);
    }

    private static String text(LogEntry entry, List<String> fields, Map<String, String> names) {
        StringBuilder text = new StringBuilder(entry.event());
        for (String field : fields) {
            String value = entry.field(field);
            for (Map.Entry<String, String> name : names.entrySet()) {
                value = value.replace(name.getKey(), name.getValue());
            }
            text.append(' ').append(field).append('=').append(value.contains(" ") ? '"' + value + '"' : value);
        }
        return text.toString();
    }
}
