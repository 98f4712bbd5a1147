package dev.weft.lab.observe;

import dev.weft.program.log.LogfmtPairs;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/**
 * One line from a node's agent log or chat log.
 *
 * @param at by the machine's clock, which all nodes of a lab share
 * @param node the node's name
 * @param event what happened
 * @param fields all fields of the line, including {@code ts} and {@code event}
 */
record LogEntry(Instant at, String node, String event, Map<String, String> fields) {
    /** Returns empty for a line that is not a log record, such as the one that the chat prints for the user. */
    static Optional<LogEntry> parse(String node, String line) {
        return LogfmtPairs.of(line)
                .filter(fields -> fields.containsKey("ts") && fields.containsKey("event"))
                .flatMap(fields -> time(fields.getOrDefault("ts", ""))
                        .map(at -> new LogEntry(at, node, fields.getOrDefault("event", ""), fields)));
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    String field(String name) {
        return fields.getOrDefault(name, "");
    }
}
