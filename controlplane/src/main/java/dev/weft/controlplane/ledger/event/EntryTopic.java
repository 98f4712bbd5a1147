package dev.weft.controlplane.ledger.event;

import java.util.Locale;
import java.util.stream.Stream;

/** What an entry is about, in the words by which users filter the ledger. */
public enum EntryTopic {
    MACHINES("members", "invites"),
    PHONES("guests"),
    ROUTES("exits"),
    NAMES,
    RULES("tags"),
    ROLES("recovery"),
    SERVICES,
    AVAILABILITY,
    /** What agents write for each other. */
    BOOKKEEPING;

    private final String synonyms;

    EntryTopic(String... synonyms) {
        this.synonyms = String.join(" ", synonyms);
    }

    /** The name that users type and programs read. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The topic with this name or synonym, in the singular or the plural.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static EntryTopic parse(String typed) {
        String word = typed.strip().toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(topic -> Stream.of((topic.word() + " " + topic.synonyms).split(" "))
                        .anyMatch(known -> known.equals(word) || known.equals(word + "s")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("'" + typed + "' is not a topic; choose from "
                        + String.join(
                                ", ", Stream.of(values()).map(EntryTopic::word).toList())));
    }
}
