package dev.weft.lab.page;

import dev.weft.lab.LabActionLog;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node's log line as a sentence, with that node as the subject.
 *
 * @param kind see {@link LabLog.Line}
 * @param entry the ledger entry that the node wrote for it; null if none
 */
record LogSentence(String kind, String text, @Nullable String entry) {
    /**
     * Empty for lines that are not about members.
     *
     * @param names node names by short id
     * @param stopped the short ids of the members that were last seen as absent on purpose
     */
    static Optional<LogSentence> of(Map<String, String> fields, Map<String, String> names, Set<String> stopped) {
        Words words = new Words(fields, names);
        return Optional.ofNullable(
                switch (words.of("event")) {
                    case LabActionLog.EVENT -> new LogSentence("deed", words.of("text"), null);
                    case "node.started" ->
                        words.said(
                                "good",
                                "starts, and tells the others that it is alive",
                                words.of("node") + "/" + words.of("incarnation"));
                    case "stopped" -> words.said("plain", "shuts down cleanly", null);
                    case "suspicion.written" ->
                        words.said(
                                "doubt",
                                words.of("evidence").equals("refused")
                                        ? "finds that the agent on %s is not running, and suspects it"
                                                .formatted(words.name("target"))
                                        : "has had no answer from %s for %s ms, and suspects it"
                                                .formatted(words.name("target"), words.of("unansweredMillis")),
                                words.of("entry"));
                    case "verdict.written" ->
                        stopped.contains(words.of("target"))
                                ? words.said(
                                        "plain",
                                        "confirms that the agent of " + words.name("target") + " has stopped",
                                        words.of("entry"))
                                : words.said("bad", "declares " + words.name("target") + " dead", words.of("entry"));
                    case "outage.written" ->
                        words.of("lastedMillis").equals("0")
                                ? words.said(
                                        "bad",
                                        "has lost contact with %s members at once, and declares them dead"
                                                .formatted(words.of("unreachable")),
                                        words.of("entry"))
                                : words.said("good", "reaches members again that it had lost", words.of("entry"));
                    case "refuted" ->
                        words.said("good", "hears the accusation and refutes it: it is alive", fields.get("entry"));
                    case "member-suspected" -> words.seesAbsent("doubt", "suspect");
                    case "member-dead" -> words.seesAbsent("bad", "dead");
                    case "member-recovered" -> words.sees("good", "alive again");
                    case "member-joined" ->
                        // The others may hear of a newcomer before its own log tells which node it is.
                        names.containsKey(words.of("member"))
                                ? words.sees("good", "join")
                                : words.said("good", "sees a new member join", null);
                    case "member-left" -> words.sees("plain", "leave");
                    case "member-revoked" -> words.sees("bad", "as revoked");
                    case "tunnel.silent" ->
                        words.said(
                                "bad",
                                "gets no WireGuard traffic from %s either, so connections to it now fail at once"
                                        .formatted(words.of("peers")),
                                null);
                    case "tunnel.answers" ->
                        words.said("good", "gets WireGuard traffic from " + words.of("peers") + " again", null);
                    default -> null;
                });
    }

    /** Whether a line about a member says that it has given notice of its absence. */
    static boolean isPlanned(Map<String, String> fields) {
        return Set.of("stopped", "restarting").contains(fields.getOrDefault("reason", ""));
    }

    private record Words(Map<String, String> fields, Map<String, String> names) {
        String of(String field) {
            return fields.getOrDefault(field, "");
        }

        String name(String field) {
            return names.getOrDefault(of(field), of(field));
        }

        LogSentence said(String kind, String text, @Nullable String entry) {
            return new LogSentence(kind, text, entry);
        }

        LogSentence seesAbsent(String kind, String status) {
            return isPlanned(fields) ? sees("plain", "as " + of("reason")) : sees(kind, "as " + status);
        }

        LogSentence sees(String kind, String what) {
            return new LogSentence(kind, "sees " + name("member") + " " + what, null);
        }
    }
}
