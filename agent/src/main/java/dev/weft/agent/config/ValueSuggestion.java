package dev.weft.agent.config;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Suggests a correction for an invalid value by fixing its quotes, brackets or letter case. Suggests only values that
 * the reader accepts.
 */
final class ValueSuggestion {
    private static final int MAX_LENGTH = 300;
    private static final Set<String> YES = Set.of("yes", "on", "y", "1");
    private static final Set<String> NO = Set.of("no", "off", "n", "0");

    private ValueSuggestion() {}

    /** The corrected line, tolerating variant spellings of the key; empty if no close match is valid. */
    static Optional<String> of(String key, String written) {
        return written.isEmpty() || written.length() > MAX_LENGTH
                ? Optional.empty()
                : ConfigKey.of(key)
                        .map(ConfigKey::key)
                        .flatMap(known -> candidates(written).stream()
                                .map(value -> known + " = " + value)
                                .filter(AgentConfigReader::accepts)
                                .findFirst());
    }

    /** The value as written comes first, so that only the wrong parts change. */
    private static Set<String> candidates(String written) {
        // Strips all kinds of quotes and normalizes unusual whitespace.
        String bare = written.replaceAll("[\\[\\]\"'`\u2018-\u201f\u00ab\u00bb\u2032\u2033]", "")
                .replaceAll("[\\p{Z}\\s\u200b\ufeff]+", " ")
                .strip();
        String lower = bare.toLowerCase(Locale.ROOT);
        Set<String> candidates = new LinkedHashSet<>(List.of(written, bare, lower));
        candidates.add(lower.replaceFirst("^\\+?0+(?=\\d)", ""));
        if (YES.contains(lower) || NO.contains(lower)) {
            candidates.add(String.valueOf(YES.contains(lower)));
        }
        // Whoever writes that means a switch, and no name or file of that spelling.
        if (Set.of("true", "false", "yes", "no", "on").contains(lower)) {
            return candidates;
        }
        candidates.add(quoted(bare));
        candidates.add(quoted(lower));
        candidates.add(Arrays.stream(bare.split("[,; ]+"))
                .filter(element -> !element.isEmpty())
                .map(ValueSuggestion::quoted)
                .collect(Collectors.joining(", ", "[", "]")));
        return candidates;
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\") + "\"";
    }
}
