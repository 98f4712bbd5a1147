package dev.weft.lab.observe;

import dev.weft.lab.observe.Observation.Change;
import dev.weft.lab.observe.Observation.StepReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Describes one node's view at the end of a step, listing only members that changed or are not alive. */
final class ViewText {
    private ViewText() {}

    static String of(StepReport step, String observer) {
        Map<String, String> view = step.views().get(observer);
        if (view == null) {
            return "stopped";
        }
        List<String> parts = new ArrayList<>();
        view.forEach((subject, status) -> {
            List<Change> changes = step.changes().stream()
                    .filter(change -> change.observer().equals(observer)
                            && change.subject().equals(subject))
                    .toList();
            if (!changes.isEmpty()) {
                parts.add(subject + " "
                        + String.join(", ", changes.stream().map(ViewText::text).toList()));
            } else if (!status.equals("alive")) {
                parts.add(subject + " " + status);
            }
        });
        return parts.isEmpty() ? "all alive" : String.join("; ", parts);
    }

    private static String text(Change change) {
        return change.status() + " after " + Words.seconds(change.afterMillis());
    }
}
