package dev.weft.controlplane.ledger.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The parts that sentences about entries have in common. */
public final class Phrases {
    private Phrases() {}

    /** {@code a, b and c} */
    public static String list(List<String> items) {
        int last = items.size() - 1;
        return last < 1
                ? String.join("", items)
                : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
    }

    /** {@code a, b, c and 2 more} */
    public static String some(List<String> items, int most) {
        return String.join(", ", items.subList(0, Math.min(items.size(), most)))
                + (items.size() > most ? " and " + (items.size() - most) + " more" : "");
    }

    /** {@code 1 guest}, {@code 2 guests} */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** The two largest units that are not zero, such as {@code 1 hour 30 minutes}. */
    public static String duration(Duration length) {
        List<String> parts = new ArrayList<>(List.of(
                count(length.toDays(), "day"),
                count(length.toHoursPart(), "hour"),
                count(length.toMinutesPart(), "minute"),
                count(length.toSecondsPart(), "second")));
        parts.removeIf(part -> part.startsWith("0"));
        return parts.isEmpty() ? "less than a second" : String.join(" ", parts.subList(0, Math.min(2, parts.size())));
    }
}
