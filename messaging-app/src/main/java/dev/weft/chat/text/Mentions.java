package dev.weft.chat.text;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the mentions in a text: {@code @name}, or {@code @all} for everyone. */
public final class Mentions {
    /** Starts every mention; texts without it need no parsing. */
    public static final String SIGN = "@";

    private static final Set<String> EVERYBODY = Set.of("all", "everyone");

    /** A letter of a script that puts no space around a name. The page has the same in markup.js. */
    public static final String UNSPACED =
            "[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}ー\\p{IsHangul}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}\\p{IsMyanmar}]";

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}-]*[\\p{L}\\p{N}])?");
    private static final Pattern POSSIBLE_END = Pattern.compile("(?=" + UNSPACED + ")|(?<=" + UNSPACED + ")(?!-)|$");

    /** Longer than any name with its short id. */
    private static final int MAX_NAME_CHARACTERS = 100;

    /** Does not match inside a word, an email address or a path. */
    private static final Pattern MENTION =
            Pattern.compile("(?:(?<![\\p{L}\\p{N}_@./:-])@|(?<=" + UNSPACED + ")@(?![\\w-]++\\.\\w))(" + WORD + ")");

    /** Quotes and code, in which mentions are ignored. */
    private static final Pattern QUOTES_AND_CODE =
            Pattern.compile("(?ms)^ {0,3}```.*?(?:^ {0,3}```\\s*?$|\\z)|^ {0,3}>.*?$|`[^`\\n]+`");

    private Mentions() {}

    /** The known names that the text mentions, in lower case. */
    public static Set<String> in(String text, Predicate<String> isKnown) {
        Set<String> names = new LinkedHashSet<>();
        if (text.contains(SIGN)) {
            Matcher found = MENTION.matcher(QUOTES_AND_CODE.matcher(text).replaceAll(" "));
            while (found.find()) {
                nameAt(found.group(1), isKnown).ifPresent(name -> names.add(name.toLowerCase(Locale.ROOT)));
            }
        }
        return names;
    }

    /** The longest known name with which the letters after a sign begin, as it was written. */
    public static Optional<String> nameAt(String letters, Predicate<String> isKnown) {
        return POSSIBLE_END
                .matcher(letters)
                .results()
                .takeWhile(end -> end.start() <= MAX_NAME_CHARACTERS)
                .map(end -> letters.substring(0, end.start()))
                .filter(name -> !name.isEmpty() && isKnown.test(name.toLowerCase(Locale.ROOT)))
                .reduce((shorter, longer) -> longer);
    }

    /** Whether a mention can hold the whole name. */
    public static boolean fits(String name) {
        return WORD.matcher(name).matches();
    }

    public static boolean isEverybody(String name) {
        return EVERYBODY.contains(name);
    }

    /**
     * A user who can be mentioned.
     *
     * @param names in lower case
     * @param shortIds the prefixes of references to the user's messages
     * @param longerNames those of people that begin with one of the names, in lower case
     */
    public record Callee(Set<String> names, Set<String> shortIds, Set<String> longerNames) {
        public Callee {
            names = Set.copyOf(names);
            shortIds = Set.copyOf(shortIds);
            longerNames = Set.copyOf(longerNames);
        }

        /** Whether a text mentions or replies to this user. */
        public boolean isCalled(Content content) {
            boolean isAnswered = content.kind() != Content.Kind.TEXT
                    && shortIds.contains(content.target().reference().replaceFirst("/.*", ""));
            Predicate<String> isOwn = name -> names.contains(name) || isEverybody(name);
            return isAnswered
                    || in(content.words(), isOwn.or(longerNames::contains)).stream()
                            .anyMatch(isOwn);
        }
    }
}
