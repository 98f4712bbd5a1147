package dev.weft.chat.store.sqlite;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * What stands in the index of words, and how it is asked. SQLite takes for a word whatever stands between blanks and
 * signs. Scripts that are written without blanks would be one long word, so each of their signs becomes one, and what
 * somebody looks for a row of them. An emoji becomes a word too. Both sides pass through {@link #words}, so they fit.
 */
final class SearchWords {
    static final int MAX_WORDS = 16;

    /** Changes when {@link #words} does: an index of another form is made anew. */
    static final int FORM = 2;

    /** Begins the word that stands for an emoji; nobody types it. */
    private static final char EMOJI = '\ue000';

    private SearchWords() {}

    /** Empty when there is nothing to look for; else all of the words, each of them or its beginning. */
    static String match(String typed) {
        return Arrays.stream(typed.replaceAll("\\p{Cntrl}", " ").strip().split("\\s+", -1))
                .map(SearchWords::words)
                .filter(word -> word.codePoints().anyMatch(SearchWords::isOfWords))
                .limit(MAX_WORDS)
                .map(word -> "\"" + word.replace("\"", "\"\"") + "\"*")
                .collect(Collectors.joining(" "));
    }

    private static boolean isOfWords(int point) {
        return Character.isLetterOrDigit(point) || point == EMOJI;
    }

    /** Whether the index has such a text in another form than the text itself. */
    static boolean isSpecial(String text) {
        boolean isAscii = text.getBytes(StandardCharsets.UTF_8).length == text.length();
        return !isAscii && text.codePoints().anyMatch(point -> isAlone(point) || isEmoji(point));
    }

    /** A text as SQLite is to take it apart. */
    static String words(String text) {
        if (!isSpecial(text)) {
            return text;
        }
        StringBuilder words = new StringBuilder(2 * text.length());
        boolean wasAlone = false;
        for (int point : text.codePoints().toArray()) {
            boolean isAlone = isAlone(point);
            if (isEmoji(point)) {
                words.append(' ')
                        .append(EMOJI)
                        .append(Integer.toHexString(point))
                        .append(' ');
            } else if (!isIgnored(point)) {
                words.append(isAlone || (wasAlone && Character.isLetterOrDigit(point)) ? " " : "")
                        .appendCodePoint(point);
                wasAlone = isAlone || (wasAlone && !Character.isLetterOrDigit(point));
            }
        }
        return words.toString().strip();
    }

    /** Signs of scripts that have no blanks between words, or words within words. */
    private static boolean isAlone(int point) {
        if (point >= 0x20000 && point <= 0x3ffff) {
            return true; // ideographs, also those that this Java does not know yet
        }
        if (point < 0x0e00 || !Character.isLetter(point)) {
            return false;
        }
        return switch (Character.UnicodeScript.of(point)) {
            case HAN, HIRAGANA, KATAKANA, HANGUL, BOPOMOFO, THAI, LAO, KHMER, MYANMAR, TIBETAN -> true;
            default -> false;
        };
    }

    /** Also those that are newer than this Java. */
    private static boolean isEmoji(int point) {
        boolean isInTheirRange = point >= 0x1f000 && point <= 0x1faff;
        return !isIgnored(point) && (isInTheirRange || Character.getType(point) == Character.OTHER_SYMBOL);
    }

    /** Joiners, and what only gives an emoji another look. */
    private static boolean isIgnored(int point) {
        return point == 0x200d || (point >= 0xfe00 && point <= 0xfe0f) || (point >= 0x1f3fb && point <= 0x1f3ff);
    }
}
