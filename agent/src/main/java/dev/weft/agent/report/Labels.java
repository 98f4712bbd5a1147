package dev.weft.agent.report;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers what is hidden, so that a reader can tell what is the same. The number says nothing else of it. */
final class Labels {
    /** Matches a label, which no later step may change. */
    static final String FORM = "<[a-z0-9-]+-[0-9]+>|<hidden>";

    private final Map<String, Map<Object, Integer>> numbers = new HashMap<>();

    String of(String kind, Object value) {
        Map<Object, Integer> given = numbers.computeIfAbsent(kind, any -> new HashMap<>());
        given.putIfAbsent(value, given.size() + 1);
        return "<" + kind + "-" + given.get(value) + ">";
    }

    static String replace(Pattern pattern, String text, UnaryOperator<String> change) {
        return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(change.apply(found.group())));
    }
}
