package dev.weft.chat.store.sqlite;

import dev.weft.chat.conversation.Texts;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Prepares texts and queries for the search index. SQLite splits words at spaces and punctuation. Text in a script
 * without spaces would be one long word, so each of its characters becomes a word, and a search term becomes a phrase.
 * Each emoji becomes a word too. Texts and queries both pass through {@link #words}, so they match.
 */
final class SearchWords {
    static final int MAX_WORDS = 16;

    /** Must change whenever {@link #words} does; an index in a different form is rebuilt. */
    static final int FORM = 4;

    /** Prefix of the word that represents an emoji; a character that users do not type. */
    private static final char EMOJI = '\ue000';

    private SearchWords() {}

    /** A query that requires every typed word as a prefix; empty if there is nothing to search for. */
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

    /**
     * What is indexed of a message: its author's own words and the names of its files, never the header or a quote in
     * it.
     */
    static String ofMessage(String text) {
        return words(Texts.searched(text));
    }

    /** Whether the text must be transformed before it is indexed. */
    private static boolean isSpecial(String text) {
        boolean isAscii = text.getBytes(StandardCharsets.UTF_8).length == text.length();
        return !isAscii && text.codePoints().anyMatch(point -> isAlone(point) || isEmoji(point));
    }

    /** Transforms a text for SQLite's tokenizer. */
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

    /** Whether the character belongs to a script that omits spaces between words or joins words together. */
    private static boolean isAlone(int point) {
        if (point >= 0x20000 && point <= 0x3ffff) {
            return true; // ideographs, including those unknown to this Java version
        }
        if (point < 0x0e00 || !Character.isLetter(point)) {
            return false;
        }
        return switch (Character.UnicodeScript.of(point)) {
            case HAN, HIRAGANA, KATAKANA, HANGUL, BOPOMOFO, THAI, LAO, KHMER, MYANMAR, TIBETAN -> true;
            default -> false;
        };
    }

    /** Includes emoji newer than this Java version. */
    private static boolean isEmoji(int point) {
        boolean isInTheirRange = point >= 0x1f000 && point <= 0x1faff;
        return !isIgnored(point) && (isInTheirRange || Character.getType(point) == Character.OTHER_SYMBOL);
    }

    /** Joiners, variation selectors and skin tone modifiers. */
    private static boolean isIgnored(int point) {
        return point == 0x200d || (point >= 0xfe00 && point <= 0xfe0f) || (point >= 0x1f3fb && point <= 0x1f3ff);
    }
}
