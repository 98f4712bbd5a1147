package dev.weft.agent.truth;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The first statement that broke each rule. */
final class Falsehoods {
    private final Map<String, String> byRule = new LinkedHashMap<>();
    private String speaker = "";
    private int statements;

    void listenTo(int node, long millis) {
        speaker = "node" + node + " at " + Instant.ofEpochMilli(millis);
    }

    void require(boolean holds, String rule, Object... said) {
        statements++;
        if (!holds) {
            byRule.putIfAbsent(
                    rule,
                    "FALSE " + rule + ": " + speaker + ": "
                            + Stream.of(said).map(Falsehoods::brief).toList());
        }
    }

    static Object brief(Object said) {
        return said instanceof ObjectNode json && json.has("incarnation")
                ? json.deepCopy().retain("name", "status", "since", "reason", "detail", "incarnation", "history")
                : said;
    }

    int statements() {
        return statements;
    }

    List<String> all() {
        return List.copyOf(byRule.values());
    }
}
