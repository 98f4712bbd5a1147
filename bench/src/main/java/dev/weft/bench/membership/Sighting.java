package dev.weft.bench.membership;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Locale;
import java.util.Optional;

/**
 * One timestamped report from a node.
 *
 * @param observer the reporting node
 * @param atMillis the time, by the machine's real-time clock
 * @param kind the type of report
 * @param member the member concerned; empty if the report is about the observer
 * @param count how many members the observer sees alive after it
 */
record Sighting(String observer, long atMillis, Kind kind, String member, int count) {
    /** A holder class, so that only readers of sightings load the parser, not the nodes whose startup is measured. */
    private static final class Reader {
        static final ObjectMapper JSON = new ObjectMapper();
    }

    /**
     * The types of report: membership changes, which Serf also logs, and bench-only events. Repeats the contract's
     * constants because an enum cannot be extended.
     */
    enum Kind {
        /** The node has loaded and is waiting for the start command. */
        READY,
        /** The node has begun to communicate. */
        STARTED,
        JOINED,
        LEFT,
        SUSPECTED,
        DEAD,
        RECOVERED,
        UPDATED,
        REVOKED,
        /** Only the number of members alive changed. */
        COUNT,
        /** The node has left and announced it. */
        GONE,
        /** The node was stopped without notifying its peers, to continue in its own process. */
        STOPPED
    }

    /** One line of JSON, as a node prints it. */
    String line() {
        // Built by hand, because a JSON library would keep a fresh JVM busy and distort the measurement. Names need no
        // escaping.
        return "{\"by\":\"" + observer + "\",\"at\":" + atMillis + ",\"event\":\""
                + kind.name().toLowerCase(Locale.ROOT) + "\",\"member\":\"" + member + "\",\"alive\":" + count + "}";
    }

    /** Parses a sighting. Returns empty for other output, such as a JVM warning. */
    static Optional<Sighting> parse(String line) {
        if (!line.startsWith("{")) {
            return Optional.empty();
        }
        try {
            JsonNode node = Reader.JSON.readTree(line);
            if (!node.path("at").isIntegralNumber()
                    || !node.path("event").isTextual()
                    || !node.path("by").isTextual()) {
                return Optional.empty();
            }
            return Optional.of(new Sighting(
                    node.path("by").asText(),
                    node.path("at").asLong(),
                    Kind.valueOf(node.path("event").asText().toUpperCase(Locale.ROOT)),
                    node.path("member").asText(""),
                    node.path("alive").asInt(0)));
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether this sighting carries a count of live members. */
    boolean counts() {
        return kind != Kind.READY && kind != Kind.STARTED && kind != Kind.GONE && kind != Kind.STOPPED;
    }

    /** Whether this sighting reports the member as suspect or dead. */
    boolean accuses() {
        return kind == Kind.SUSPECTED || kind == Kind.DEAD;
    }
}
