package dev.weft.chat.text;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the mentions in a text: {@code @name}, or {@code @all} for everyone. */
public final class Mentions {
    /** Starts every mention; texts without it need no parsing. */
    public static final String SIGN = "@";

    private static final Set<String> EVERYBODY = Set.of("all", "everyone");

    /** Does not match inside a word, an email address or a path. */
    private static final Pattern MENTION =
            Pattern.compile("(?<![\\p{L}\\p{N}_@./:-])@([\\p{L}\\p{N}](?:[\\p{L}\\p{N}-]*[\\p{L}\\p{N}])?)");

    /** Quotes and code, in which mentions are ignored. */
    private static final Pattern QUOTES_AND_CODE =
            Pattern.compile("(?ms)^ {0,3}```.*?(?:^ {0,3}```\\s*?$|\\z)|^ {0,3}>.*?$|`[^`\\n]+`");

    private Mentions() {}

    /** The mentioned names in lower case, whether or not they belong to anyone. */
    public static Set<String> in(String text) {
        Set<String> names = new LinkedHashSet<>();
        if (text.contains(SIGN)) {
            Matcher found = MENTION.matcher(QUOTES_AND_CODE.matcher(text).replaceAll(" "));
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
     * A user who can be mentioned.
     *
     * @param names in lower case
     * @param shortIds the prefixes of references to the user's messages
     */
    public record Callee(Set<String> names, Set<String> shortIds) {
        public Callee {
            names = Set.copyOf(names);
            shortIds = Set.copyOf(shortIds);
        }

        /** Whether a text mentions or replies to this user. */
        public boolean isCalled(Content content) {
            boolean isAnswered = content.kind() != Content.Kind.TEXT
                    && shortIds.contains(content.target().reference().replaceFirst("/.*", ""));
            return isAnswered
                    || in(content.words()).stream().anyMatch(name -> names.contains(name) || isEverybody(name));
        }
    }
}
