package dev.weft.chat.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reply to another message. The reference is the first line of the text, so it also reads well in programs without
 * reply support: {@code > beta (picoxvrf/41): lunch?}.
 *
 * @param author the name of the original's author
 * @param reference identifies the original: a prefix of its author's id plus its number, or a direct message's id
 * @param excerpt the start of the original
 * @param answer the rest of the text
 */
public record Reply(String author, String reference, String excerpt, String answer) {
    static final int MAX_EXCERPT_CHARACTERS = 120;

    private static final Pattern FORM = Pattern.compile(
            "> ([^\\n(]{1,80}) \\(([a-z2-7]{8}/[1-9][0-9]{0,12}|[0-9a-f]{32})\\): ([^\\n]{0,1000})\\n(.*)",
            Pattern.DOTALL);

    /** Parses a text as a reply; empty if it is not one. */
    public static Optional<Reply> in(String text) {
        if (!text.startsWith("> ")) {
            return Optional.empty();
        }
        Matcher form = FORM.matcher(text);
        return form.matches()
                ? Optional.of(new Reply(form.group(1), form.group(2), form.group(3), form.group(4)))
                : Optional.empty();
    }

    /** Builds the text of a reply. */
    public static String to(String author, String reference, String answered, String answer) {
        return "> " + author + " (" + reference + "): " + excerpt(answered) + "\n" + answer;
    }

    /** The start of the author's own words, skipping any reply header and quotes. */
    public static String excerpt(String text) {
        String words = in(text).map(Reply::answer).orElse(text);
        String line = words.lines()
                .filter(each -> !each.isBlank() && !each.startsWith(">") && !each.startsWith("```"))
                .findFirst()
                .orElse("…");
        String safe = SafeText.line(FileLink.readable(line)).strip();
        return safe.codePointCount(0, safe.length()) <= MAX_EXCERPT_CHARACTERS
                ? safe
                : safe.substring(0, safe.offsetByCodePoints(0, MAX_EXCERPT_CHARACTERS)) + "…";
    }
}
