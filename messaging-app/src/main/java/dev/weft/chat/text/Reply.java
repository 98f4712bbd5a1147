package dev.weft.chat.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a message answers. It stands in the first line of the text, which also programs show well that know nothing of
 * replies: {@code > beta (picoxvrf/41): lunch?}.
 *
 * @param author what its author was called
 * @param reference which message it is: the beginning of its author's id and its number, or the id of a direct one
 * @param excerpt how it began
 * @param answer the rest of the text
 */
public record Reply(String author, String reference, String excerpt, String answer) {
    static final int MAX_EXCERPT_CHARACTERS = 120;

    private static final Pattern FORM = Pattern.compile(
            "> ([^\\n(]{1,80}) \\(([a-z2-7]{8}/[1-9][0-9]{0,12}|[0-9a-f]{32})\\): ([^\\n]{0,1000})\\n(.*)",
            Pattern.DOTALL);

    /** Whether a text answers something, and what. */
    public static Optional<Reply> in(String text) {
        if (!text.startsWith("> ")) {
            return Optional.empty();
        }
        Matcher form = FORM.matcher(text);
        return form.matches()
                ? Optional.of(new Reply(form.group(1), form.group(2), form.group(3), form.group(4)))
                : Optional.empty();
    }

    /** A text that answers another one. */
    public static String to(String author, String reference, String answered, String answer) {
        return "> " + author + " (" + reference + "): " + excerpt(answered) + "\n" + answer;
    }

    /** How somebody's own words began: not what they answered, and not what they quoted. */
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
