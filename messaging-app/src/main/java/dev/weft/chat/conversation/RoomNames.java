package dev.weft.chat.conversation;

import dev.weft.chat.conversation.ChatRefusedException.Reason;
import java.text.Normalizer;
import java.util.Locale;

/** Validates room names: any visible text on one line is allowed. */
public final class RoomNames {
    private RoomNames() {}

    /** Normalizes a name: trims it and collapses whitespace. */
    public static String of(String typed) throws ChatRefusedException {
        String name = Normalizer.normalize(typed, Normalizer.Form.NFC)
                .replaceAll("[\\s\\p{Z}\\p{Cc}]+", " ")
                .strip()
                // Users write '#' before a name to mark it as a room.
                .replaceFirst("^#(?!\\ufe0f) *", "");
        if (name.codePoints().allMatch(point -> Character.getType(point) == Character.FORMAT || point == ' ')) {
            throw new ChatRefusedException(Reason.EMPTY, "a room needs a name that people can see");
        }
        int length = name.codePointCount(0, name.length());
        if (length > ChatLimits.MAX_ROOM_NAME_CHARACTERS) {
            throw new ChatRefusedException(
                    Reason.TOO_LONG,
                    "the name of a room has at most " + ChatLimits.MAX_ROOM_NAME_CHARACTERS
                            + " characters; this one has " + length);
        }
        if (Texts.isRefused(name)) {
            throw new ChatRefusedException(Reason.EMPTY, "the name of a room has to be text in Unicode");
        }
        return name;
    }

    /** Whether users would read the two names as the same. */
    public static boolean isSame(String one, String other) {
        return folded(one).equals(folded(other));
    }

    private static String folded(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
}
