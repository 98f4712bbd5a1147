package dev.weft.bench.membership;

import dev.weft.bench.Figure;
import dev.weft.bench.TextTable;
import java.util.ArrayList;
import java.util.List;

/** Formats the results as a text table. */
final class Report {
    private Report() {}

    /** One row per figure, one column per outcome. */
    static List<String> table(List<Outcome> outcomes) {
        List<List<String>> rows = new ArrayList<>();
        List<String> head = new ArrayList<>(List.of("median of the runs"));
        outcomes.forEach(outcome -> head.add(outcome.heading()));
        rows.add(head);
        for (Figure figure : Figure.values()) {
            List<String> row = new ArrayList<>(List.of(figure.words));
            outcomes.forEach(outcome -> row.add(outcome.of(figure).text(figure.decimals)));
            if (row.stream().skip(1).anyMatch(cell -> !cell.equals("-"))) {
                rows.add(row);
            }
        }
        return TextTable.aligned(rows);
    }
}
