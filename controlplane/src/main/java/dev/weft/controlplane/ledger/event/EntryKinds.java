package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.feed.Entry;
import java.util.List;
import java.util.OptionalInt;

/** The names of the entry kinds. */
public final class EntryKinds {
    private static final String OTHER = "kind-";

    private EntryKinds() {}

    /** The kind's name; {@code kind-N} for a kind that this version does not know. */
    public static String word(int number) {
        EventType type = EventType.of(number);
        return type == EventType.UNKNOWN ? OTHER + number : type.word;
    }

    /** The kind with that name; empty if there is none. */
    public static OptionalInt parse(String text) {
        OptionalInt known = EventType.known()
                .filter(type -> type.word.equals(text))
                .mapToInt(type -> type.kind)
                .findFirst();
        if (known.isPresent() || !text.matches(OTHER + "[0-9]{1,5}")) {
            return known;
        }
        int number = Integer.parseInt(text.substring(OTHER.length()));
        return number <= Entry.MAX_KIND ? OptionalInt.of(number) : OptionalInt.empty();
    }

    /** The names of all kinds that this version knows. */
    public static List<String> words() {
        return EventType.known().map(type -> type.word).toList();
    }
}
