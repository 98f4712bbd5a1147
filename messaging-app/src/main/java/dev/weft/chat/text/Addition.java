package dev.weft.chat.text;

import java.util.List;
import java.util.Optional;

/**
 * A reply that changes how the original message is shown: an emoji reaction, or an edit or deletion by its author.
 * Programs without support for additions show it as an ordinary reply.
 *
 * @param value the emoji or the new text; empty for a deletion
 * @param reference the original message, as in {@link Reply}
 */
public record Addition(Kind kind, String value, String reference) {
    /** The supported reactions; any other emoji is an ordinary reply. */
    public static final List<String> EMOJI = List.of("👍", "❤️", "😂", "🎉", "👀", "✅");

    /** The prefix of a reply that edits the message. */
    public static final String EDITED = "✎ ";

    /** The text of a reply that deletes the message. */
    public static final String TAKEN_BACK = "✕ taken back";

    private static final String QUOTE = "> ";
    /** The variation selector for colour emoji, which only some keyboards insert. */
    private static final String COLOURED = "\ufe0f";

    /** Only a message's author can edit or delete it. */
    public enum Kind {
        REACTION,
        EDIT,
        DELETION
    }

    public static Optional<Addition> in(String text) {
        return text.startsWith(QUOTE) ? Reply.in(text).flatMap(Addition::in) : Optional.empty();
    }

    private static Optional<Addition> in(Reply reply) {
        String answer = reply.answer();
        if (answer.startsWith(EDITED)) {
            return Optional.of(new Addition(Kind.EDIT, answer.substring(EDITED.length()), reply.reference()));
        }
        if (answer.equals(TAKEN_BACK)) {
            return Optional.of(new Addition(Kind.DELETION, "", reply.reference()));
        }
        return EMOJI.stream()
                .filter(emoji -> bare(emoji).equals(bare(answer.strip())))
                .findFirst()
                .map(emoji -> new Addition(Kind.REACTION, emoji, reply.reference()));
    }

    /** The prefixes that an addition's reply text can start with. */
    public static List<String> beginnings() {
        return java.util.stream.Stream.concat(EMOJI.stream().map(Addition::bare), List.of(EDITED, TAKEN_BACK).stream())
                .toList();
    }

    private static String bare(String emoji) {
        return emoji.replace(COLOURED, "");
    }
}
