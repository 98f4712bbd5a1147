package dev.weft.agent.cli.command;

import dev.weft.agent.http.json.PreviewJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The preview of a change of trust, for people. */
public final class PreviewText {
    /** Of each kind; {@code --json} has all. */
    private static final int MAX_LINES = 40;

    private PreviewText() {}

    /** The question, and below it what would change. */
    public static String of(String question, PreviewJson preview) {
        List<String> lines = new ArrayList<>(List.of(question));
        lines.add(preview.changes().isEmpty() ? "Nothing in the network changes." : "This changes, and nothing else:");
        preview.changes().stream()
                .collect(Collectors.groupingBy(PreviewJson.ChangeJson::kind, LinkedHashMap::new, Collectors.toList()))
                .forEach((kind, changes) -> {
                    changes.stream().limit(MAX_LINES).forEach(change -> lines.add(line(change)));
                    if (changes.size() > MAX_LINES) {
                        lines.add("  %-6s  and %d more, which --dry-run --json lists"
                                .formatted(kind, changes.size() - MAX_LINES));
                    }
                });
        if (!preview.keptOut().text().isEmpty()) {
            lines.add("What it closed after the cut stays closed, unless you name it now with --restore: "
                    + preview.keptOut().text());
        }
        if (!preview.restored().text().isEmpty()) {
            lines.add("To be restored: " + preview.restored().text());
        }
        preview.notes().forEach(note -> lines.add("Note: " + note + "."));
        return String.join("\n", lines);
    }

    private static String line(PreviewJson.ChangeJson change) {
        return "  %-6s  %s: %s -> %s".formatted(change.kind(), change.subject(), change.before(), change.after())
                + (change.remedy().isEmpty() ? "" : "\n          remedy: " + change.remedy());
    }
}
