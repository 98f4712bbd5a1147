package dev.weft.chat.conversation;

import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a text that is too long for one message into parts that concatenate to exactly the original. Splits after a
 * line if possible, otherwise after a word, and avoids splitting a user-perceived character.
 */
public final class TextParts {
    /** Maximum number of messages per text. */
    public static final int MAX_PARTS = 16;

    /**
     * Earlier versions write and expect a non-canonical encoding for longer texts, and reject the canonical one as a
     * forgery, so no message is longer than this.
     */
    static final int MAX_CHARACTERS = 3_996;

    /** A part may shrink to {@code 1 / MIN_SHARE} of its full length to end at a line or word boundary. */
    private static final int MIN_SHARE = 2;

    private static final int ZERO_WIDTH_JOINER = 0x200d;

    /** No part but the last is this short. */
    static final int MIN_CHARACTERS = 400;

    private TextParts() {}

    /**
     * The encoded messages: at least one, and more than {@link #MAX_PARTS} if the content is too long to send at once.
     */
    public static List<String> of(Content content) {
        List<String> parts = new ArrayList<>();
        String rest = ContentCodec.encode(content);
        while (parts.size() < MAX_PARTS && fitting(rest) < rest.length()) {
            int end = goodEnd(rest, fitting(rest));
            parts.add(rest.substring(0, end));
            String words = rest.substring(end);
            rest = ContentCodec.encode(
                    content.isEdit()
                            ? new Content(Content.Kind.EDIT_CONTINUED, content.target(), words)
                            : Content.text(words));
        }
        parts.add(rest);
        return List.copyOf(parts);
    }

    /** Whether a split could have produced this text as a part other than the last. */
    public static boolean mayContinue(String text) {
        return text.length() > MIN_CHARACTERS
                && (Character.isWhitespace(text.charAt(text.length() - 1))
                        || Texts.length(text) > ChatLimits.MAX_TEXT_BYTES - MIN_CHARACTERS);
    }

    /** The length of the longest prefix that fits in one message. */
    private static int fitting(String text) {
        int bytes = 0;
        int end = 0;
        while (end < text.length()) {
            int point = text.codePointAt(end);
            bytes += point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
            int next = end + Character.charCount(point);
            if (bytes > ChatLimits.MAX_TEXT_BYTES || next > MAX_CHARACTERS) {
                break;
            }
            end = next;
        }
        return end;
    }

    private static int goodEnd(String text, int end) {
        int least = end / MIN_SHARE;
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
