package dev.weft.chat.text;

/**
 * Sanitizes text from other machines for a terminal. No control character gets through, so a message cannot move the
 * cursor, change colours, inject input in the user's name, or reverse the surrounding text.
 */
public final class SafeText {
    /** Replaces a removed character. */
    static final char REPLACEMENT = '\ufffd';

    private static final int NEXT_LINE = 0x85;

    private SafeText() {}

    /** Sanitizes a text, turning every line break into a space. */
    public static String line(String text) {
        return lines(text).replace('\n', ' ');
    }

    /** Sanitizes a text, normalizing line breaks to line feeds. */
    public static String lines(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        text.replace("\r\n", "\n").codePoints().forEach(point -> append(point, safe));
        return safe.toString();
    }

    private static void append(int point, StringBuilder safe) {
        if (point == '\n' || point == NEXT_LINE || point == '\u2028' || point == '\u2029') {
            safe.append('\n');
            return;
        }
        if (point == '\t') {
            safe.append(' ');
            return;
        }
        switch (Character.getType(point)) {
            case Character.CONTROL, Character.SURROGATE, Character.PRIVATE_USE -> safe.append(REPLACEMENT);
            case Character.UNASSIGNED -> appendUnknown(point, safe);
            case Character.FORMAT -> appendFormat(point, safe);
            default -> safe.appendCodePoint(point);
        }
    }

    /**
     * Keeps characters newer than this Java version, such as recent emoji, but not noncharacters or code points
     * reserved for invisible characters.
     */
    private static void appendUnknown(int point, StringBuilder safe) {
        boolean isNothing = (point & 0xfffe) == 0xfffe || (point >= 0xfdd0 && point <= 0xfdef);
        boolean isInvisible =
                point == 0x2065 || (point >= 0xfff0 && point <= 0xfff8) || (point >= 0xe0000 && point <= 0xe0fff);
        if (isNothing || isInvisible) {
            safe.append(REPLACEMENT);
        } else {
            safe.appendCodePoint(point);
        }
    }

    /**
     * Keeps joiners, which words and emoji need; visibly replaces text direction controls; drops other format
     * characters.
     */
    private static void appendFormat(int point, StringBuilder safe) {
        boolean joins = point == '\u200c' || point == '\u200d';
        boolean turns = (point >= '\u202a' && point <= '\u202e') || (point >= '\u2066' && point <= '\u2069');
        if (joins) {
            safe.appendCodePoint(point);
        } else if (turns) {
            safe.append(REPLACEMENT);
        }
    }
}
