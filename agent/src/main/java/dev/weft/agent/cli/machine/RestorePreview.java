package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.text.TimeText;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.ledger.inquiry.Difference;
import dev.weft.controlplane.time.Clock;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** What a restore is about to do, in lines for people. */
final class RestorePreview {
    /** Of each label; {@code --json} has all. */
    private static final int MAX_LINES = 40;

    private final List<Line> lines = new ArrayList<>();

    /**
     * @param label {@code restores}, {@code replaces}, {@code keeps}, {@code undoes}, {@code warning} or {@code note}
     */
    record Line(String label, String text) {}

    void add(String label, String text) {
        lines.add(new Line(label, text));
    }

    void addChanges(String label, StoredState before, StoredState after) {
        Difference.of(
                        new Governance.Preview(before.ledger(), after.ledger()),
                        Instant.ofEpochSecond(Clock.system().epochSeconds()))
                .forEach(change -> add(
                        label,
                        change.kind().word() + " " + change.subject() + ": " + change.before() + " -> "
                                + change.after()));
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }

    void print(PrintWriter out) {
        lines.stream()
                .collect(Collectors.groupingBy(Line::label, LinkedHashMap::new, Collectors.toList()))
                .forEach((label, all) -> {
                    all.stream()
                            .limit(MAX_LINES)
                            .forEach(line -> out.printf("%-9s %s%n", label, TimeText.local(line.text())));
                    if (all.size() > MAX_LINES) {
                        out.printf("%-9s %d more, which --dry-run --json lists%n", label, all.size() - MAX_LINES);
                    }
                });
        out.flush();
    }
}
