package dev.weft.lab.observe;

import dev.weft.lab.network.LabState;
import java.util.List;

/** Formats node lists and durations for the page. */
final class Words {
    private Words() {}

    /** {@code node1, node2 and node3}. */
    static String nodes(List<Integer> numbers) {
        return list(numbers.stream().map(LabState::nameOf).toList());
    }

    static String list(List<String> words) {
        int last = words.size() - 1;
        return last < 1
                ? String.join("", words)
                : String.join(", ", words.subList(0, last)) + " and " + words.get(last);
    }

    static String seconds(long millis) {
        return millis == Long.MAX_VALUE ? "no time" : "%.2f s".formatted(millis / 1000.0);
    }
}
