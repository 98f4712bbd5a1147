package dev.weft.agent.cli.command;

import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.agent.decision.json.PreviewJson.DecidedJson;
import dev.weft.program.command.Remedy;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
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
        byDevice(preview).forEach(entries -> lines.addAll(decided(entries)));
        if (!preview.keptOut().text().isEmpty()) {
            lines.add("What it removed after the cutoff stays removed, unless you name it now with --restore: "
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

    private static Collection<List<DecidedJson>> byDevice(PreviewJson preview) {
        return preview.decided().stream()
                .collect(Collectors.groupingBy(entry -> entry.device().id(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static List<String> decided(List<DecidedJson> entries) {
        List<String> told = new ArrayList<>();
        entries.forEach(entry -> told.add(
                0,
                "  %-12s  %s  %s"
                        .formatted(
                                switch (entry.fate()) {
                                    case DecidedJson.UNDONE -> "is undone";
                                    case DecidedJson.CLOSED -> "stays closed";
                                    default -> entry.fate();
                                },
                                TimeText.local(entry.time()),
                                entry.text())));
        return section("This was decided from " + entries.getLast().device().name() + " in a console:", told);
    }

    /** The commands that undo what stays of the decisions from the devices that are shut out. */
    static List<String> undoing(PreviewJson preview, String verb, WeftCommand command) {
        return byDevice(preview).stream()
                .flatMap(entries -> entries.stream()
                        .filter(entry -> entry.fate().equals(DecidedJson.STAYS))
                        .limit(1))
                .flatMap(first -> command
                        .lines(Remedy.on(
                                "an owner",
                                "Decisions from " + first.device().name()
                                        + " stay in force. To undo them, or with a later time only a part",
                                // By id, since its name is free for another device now.
                                "weft " + verb + " " + first.device().id() + " --since "
                                        + Instant.parse(first.time())
                                                .minusMillis(1)
                                                .truncatedTo(ChronoUnit.SECONDS)))
                        .stream())
                .toList();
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
