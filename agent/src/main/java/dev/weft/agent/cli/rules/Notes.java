package dev.weft.agent.cli.rules;

import dev.weft.agent.rules.RulesCheckJson;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prints the agent's notes about rules. */
final class Notes {
    private Notes() {}

    static void print(List<String> notes, String prefix, PrintWriter out) {
        notes.forEach(note -> out.println(prefix + "Note: " + note + "."));
    }

    /** Who loses and who gains access, and what else a signer must know. */
    static List<String> effects(RulesCheckJson check) {
        List<String> lines = new ArrayList<>();
        check.changes().forEach(change -> lines.add(change.text()));
        check.notes().forEach(note -> lines.add("Note: " + note + "."));
        check.cut().forEach(connection -> lines.add("An open connection would end: " + connection));
        return lines;
    }

    /** What looks like a slip. */
    static List<String> warnings(RulesCheckJson check) {
        return Stream.of(
                        check.warnings().stream(),
                        Stream.of(check.refusal()).filter(refusal -> !refusal.isEmpty()),
                        check.broken().stream()
                                .map(fault ->
                                        (fault.line() > 0 ? "line " + fault.line() + ", " : "") + fault.message()))
                .flatMap(some -> some)
                .map(warning -> "Warning: " + warning + ".")
                .toList();
    }
}
