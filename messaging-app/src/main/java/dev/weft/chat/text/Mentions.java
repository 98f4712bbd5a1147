package dev.weft.chat.text;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Who is called in a text: {@code @name}, or everybody with {@code @all}. */
public final class Mentions {
    /** What every mention has; texts without it need no closer look. */
    public static final String SIGN = "@";

    private static final Set<String> EVERYBODY = Set.of("all", "everyone");

    /** Not within a word, an address of mail, or a path. */
    private static final Pattern MENTION =
            Pattern.compile("(?<![\\p{L}\\p{N}_@./:-])@([\\p{L}\\p{N}](?:[\\p{L}\\p{N}-]*[\\p{L}\\p{N}])?)");

    /** What somebody else said, and what is code, calls nobody. */
    private static final Pattern NOT_SAID =
            Pattern.compile("(?ms)^ {0,3}```.*?(?:^ {0,3}```\\s*?$|\\z)|^ {0,3}>.*?$|`[^`\\n]+`");

    private Mentions() {}

    /** The names behind the signs, in lower case; somebody may have one of them, or nobody. */
    public static Set<String> in(String text) {
        Set<String> names = new LinkedHashSet<>();
        if (text.contains(SIGN)) {
            Matcher found = MENTION.matcher(NOT_SAID.matcher(text).replaceAll(" "));
            while (found.find()) {
                names.add(found.group(1).toLowerCase(Locale.ROOT));
            }
        }
        return names;
    }

    public static boolean isEverybody(String name) {
        return EVERYBODY.contains(name);
    }

    /**
     * Who may be called.
     *
     * @param names in lower case
     * @param shortIds how references to their messages begin
     */
    public record Callee(Set<String> names, Set<String> shortIds) {
        public Callee {
            names = Set.copyOf(names);
            shortIds = Set.copyOf(shortIds);
        }

        /** Whether a text calls or answers them. */
        public boolean isCalled(String text) {
            boolean isAnswered = Reply.in(text)
                    .filter(reply -> shortIds.contains(reply.reference().replaceFirst("/.*", "")))
                    .isPresent();
            return isAnswered
                    || (text.contains(SIGN)
                            && in(text).stream().anyMatch(name -> names.contains(name) || isEverybody(name)));
        }
    }
}
