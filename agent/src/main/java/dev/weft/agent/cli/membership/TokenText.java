package dev.weft.agent.cli.membership;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the invite token in pasted text: wrapped or quoted by a mail program, in quotation marks, followed by a full
 * stop, or among other words. The token's checksum decides what matches, so nothing is guessed.
 */
final class TokenText {
    private static final Pattern PREFIX = Pattern.compile("weft[1-4]-");
    private static final int MAX_PIECES = 256;
    /** Invisible characters that programs insert: byte-order mark, zero-width spaces, soft hyphen. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\uFEFF\\u200B-\\u200D\\u2060\\u00AD]");
    /** Separators between the parts of a wrapped token: whitespace, mail quote markers and line continuations. */
    private static final Pattern BETWEEN = Pattern.compile("[\\s\\u00A0>|=\\\\]+");

    private static final Pattern PIECE = Pattern.compile("[A-Za-z0-9_-]*");

    private final Predicate<String> isToken;

    /** @param isToken whether a text is a complete, unaltered token */
    TokenText(Predicate<String> isToken) {
        this.isToken = isToken;
    }

    /** The distinct, complete tokens in a text; there may be several or none. */
    List<String> find(String text) {
        String visible = INVISIBLE.matcher(text).replaceAll("");
        Set<String> found = new LinkedHashSet<>();
        for (Matcher beginning = PREFIX.matcher(visible); beginning.find(); ) {
            String token = startingAt(visible.substring(beginning.start()));
            if (!token.isEmpty()) {
                found.add(token);
            }
        }
        return List.copyOf(found);
    }

    /** Adds parts only until the token is complete, since the text after it may look like another part. */
    private String startingAt(String text) {
        StringBuilder token = new StringBuilder();
        for (String word : BETWEEN.split(text, MAX_PIECES)) {
            Matcher piece = PIECE.matcher(word);
            int end = piece.lookingAt() ? piece.end() : 0;
            token.append(word, 0, end);
            if (isToken.test(token.toString())) {
                return token.toString();
            }
            if (end < word.length()) {
                return "";
            }
        }
        return "";
    }
}
