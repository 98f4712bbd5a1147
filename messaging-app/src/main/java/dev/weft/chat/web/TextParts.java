package dev.weft.chat.web;

import dev.weft.chat.conversation.ChatLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a text that is too long for one message into parts that concatenate to exactly the original. Splits after a
 * line if possible, otherwise after a word, and avoids splitting a user-perceived character.
 */
final class TextParts {
    /** Maximum number of messages per text. */
    static final int MAX_PARTS = 16;

    /**
     * Earlier versions write and expect a non-canonical encoding for longer texts, and reject the canonical one as a
     * forgery, so no message is longer than this.
     */
    static final int MAX_CHARACTERS = 3_996;

    /** A part may shrink to {@code 1 / MIN_SHARE} of its full length to end at a line or word boundary. */
    private static final int MIN_SHARE = 2;

    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private TextParts() {}

    /** Returns at least one part; more than {@link #MAX_PARTS} if the text is too long to send at once. */
    static List<String> of(String text) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        while (start < text.length() && parts.size() <= MAX_PARTS) {
            int end = fitting(text, start);
            if (end < text.length()) {
                end = goodEnd(text, start, end);
            }
            parts.add(text.substring(start, end));
            start = end;
        }
        return parts.isEmpty() ? List.of(text) : List.copyOf(parts);
    }

    /** The end of the longest substring from {@code start} that fits in one message. */
    private static int fitting(String text, int start) {
        int bytes = 0;
        int end = start;
        while (end < text.length()) {
            int point = text.codePointAt(end);
            bytes += point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
            int next = end + Character.charCount(point);
            if (bytes > ChatLimits.MAX_TEXT_BYTES || next - start > MAX_CHARACTERS) {
                break;
            }
            end = next;
        }
        return end;
    }

    private static int goodEnd(String text, int start, int end) {
        int least = start + (end - start) / MIN_SHARE;
        int line = text.lastIndexOf('\n', end - 1) + 1;
        if (line > least) {
            return line;
        }
        for (int place = end; place > least; place--) {
            if (Character.isWhitespace(text.charAt(place - 1))) {
                return place;
            }
        }
        for (int place = end; place > least; place = text.offsetByCodePoints(place, -1)) {
            if (!belongsToBefore(text, place)) {
                return place;
            }
        }
        return end;
    }

    /**
     * Whether the code point at {@code place} continues the previous character, such as an accent or the rest of an
     * emoji.
     */
    private static boolean belongsToBefore(String text, int place) {
        int point = text.codePointAt(place);
        return switch (Character.getType(point)) {
            case Character.NON_SPACING_MARK,
                    Character.COMBINING_SPACING_MARK,
                    Character.ENCLOSING_MARK,
                    Character.FORMAT,
                    Character.MODIFIER_SYMBOL -> true;
            default -> text.codePointBefore(place) == ZERO_WIDTH_JOINER;
        };
    }
}
