package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.program.command.Remedy;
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
    public static String of(String question, PreviewJson preview, WeftCommand command) {
        List<String> lines = new ArrayList<>(List.of(question));
        lines.add(
                !preview.changes().isEmpty()
                        ? "This changes, and nothing else:"
                        : preview.changed() ? "Nobody's access changes." : "Nothing in the network changes.");
        preview.changes().stream()
                .collect(Collectors.groupingBy(PreviewJson.ChangeJson::kind, LinkedHashMap::new, Collectors.toList()))
                .forEach((kind, changes) -> {
                    changes.stream().limit(MAX_LINES).forEach(change -> lines.add(line(change)));
                    if (changes.size() > MAX_LINES) {
                        lines.add("  %-6s  and %d more, which --dry-run --json lists"
                                .formatted(kind, changes.size() - MAX_LINES));
                    }
                });
        lines.addAll(stops(preview));
        preview.decided().stream()
                .collect(
                        Collectors.groupingBy(PreviewJson.DecidedJson::device, LinkedHashMap::new, Collectors.toList()))
                .forEach((device, entries) -> lines.addAll(decided(device, entries, command)));
        if (!preview.keptOut().text().isEmpty()) {
            lines.add("What it closed after the cut stays closed, unless you name it now with --restore: "
                    + preview.keptOut().text());
        }
        if (!preview.restored().text().isEmpty()) {
            lines.add("To be restored: " + preview.restored().text());
        }

        return String.join("\n", lines);
    }

    /** No lines if all goes on working. */
    public static List<String> stops(PreviewJson preview) {
        return section(
                "This stops working:",
                preview.stops().stream()
                        .map(stop -> "  %-6s  %s".formatted(stop.kind(), stop.text()))
                        .toList());
    }

    private static List<String> decided(
            NamedNodeJson device, List<PreviewJson.DecidedJson> entries, WeftCommand command) {
        List<String> told = new ArrayList<>();
        entries.forEach(entry -> told.add(0, "  " + TimeText.local(entry.time()) + "  " + entry.text()));
        List<String> lines = section(
                "This was decided from " + device.name()
                        + " in this machine's console, and stays, except for open invites:",
                told);
        lines.addAll(command.lines(
                Remedy.here("To take it back, with --since TIME for only a part", "weft take-back " + device.name())));
        return lines;
    }

    private static List<String> section(String heading, List<String> items) {
        List<String> lines = new ArrayList<>(items.isEmpty() ? List.of() : List.of(heading));
        items.stream().limit(MAX_LINES).forEach(lines::add);
        if (items.size() > MAX_LINES) {
            lines.add("  and " + (items.size() - MAX_LINES) + " more, which --dry-run --json lists");
        }
        return lines;
    }

    private static String line(PreviewJson.ChangeJson change) {
        return "  %-6s  %s: %s -> %s".formatted(change.kind(), change.subject(), change.before(), change.after())
                + (change.remedy().isEmpty() ? "" : "\n          remedy: " + change.remedy());
    }
}
