package dev.weft.agent.cli.rules;

import dev.weft.agent.rules.RulesCheckJson;
import java.io.PrintWriter;
import java.util.List;

/** Prints the agent's notes about rules. */
final class Notes {
    private Notes() {}

    static void print(List<String> notes, String prefix, PrintWriter out) {
        notes.forEach(note -> out.println(prefix + "Note: " + note + "."));
    }

    /** Prints who loses and who gains access, and what else a signer must know. */
    static void print(RulesCheckJson check, PrintWriter out) {
        check.changes().forEach(change -> out.println(change.text()));
        if (!check.open().isEmpty()) {
            out.println("Open all the same, as the agent is older there: " + String.join(", ", check.open()));
        }
        print(check.notes(), "", out);
    }
}
