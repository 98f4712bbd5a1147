package dev.weft.chat.terminal.drawing;

import dev.weft.chat.terminal.model.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Summarizes consecutive membership changes in one line, by each member's final state. */
public final class MembershipSummary {
    private static final int MAX_NAMES = 3;
    private static final String AWAY = "away";

    /** The singular and plural wording of each event. */
    private static final Map<String, List<String>> WORDS = words();

    private final Map<String, String> last = new LinkedHashMap<>();
    private int size;

    private static Map<String, List<String>> words() {
        Map<String, List<String>> words = new LinkedHashMap<>();
        words.put("joined", List.of("joined", "joined"));
        words.put("back", List.of("is back online", "are back online"));
        words.put(AWAY, List.of("was offline for a while", "were offline for a while"));
        words.put("failed", List.of("went offline", "went offline"));
        words.put("left", List.of("left", "left"));
        words.put("revoked", List.of("was removed", "were removed"));
        words.put("replaced", List.of("was reinstalled", "were reinstalled"));
        return words;
    }

    /** @param event the daemon's name for the event */
    public void add(String name, String event) {
        size++;
        last.merge(name, event, (before, now) -> now.equals("back") ? AWAY : now);
    }

    /** The number of events summarized. */
    public int size() {
        return size;
    }

    public String text() {
        List<String> parts = new ArrayList<>();
        WORDS.forEach((event, words) -> {
            List<String> names = last.keySet().stream()
                    .filter(name -> event.equals(last.get(name)))
                    .toList();
            if (!names.isEmpty()) {
                parts.add(Words.names(names, MAX_NAMES) + " " + words.get(names.size() == 1 ? 0 : 1));
            }
        });
        return String.join("; ", parts);
    }
}
