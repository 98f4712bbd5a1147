package dev.weft.program.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses logfmt: {@code key=value key="quoted value"}. */
public final class LogfmtPairs {
    private static final Pattern PAIR =
            Pattern.compile("([A-Za-z][A-Za-z0-9_.-]*)=(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|([^\\s\"]*))(?:\\s+|$)");

    private LogfmtPairs() {}

    /** The pairs of a message that starts with {@code event=}; empty for any other format. */
    static Optional<Map<String, String>> read(String message) {
        return message.startsWith("event=") ? of(message) : Optional.empty();
    }

    /** The pairs of a whole line, in order; empty if the line is not logfmt. */
    public static Optional<Map<String, String>> of(String line) {
        Map<String, String> pairs = new LinkedHashMap<>();
        Matcher matcher = PAIR.matcher(line);
        int end = 0;
        while (end < line.length()) {
            if (!matcher.find(end) || matcher.start() != end) {
                return Optional.empty();
            }
            String quoted = matcher.group(2);
            pairs.put(matcher.group(1), quoted == null ? matcher.group(3) : quoted.replaceAll("\\\\(.)", "$1"));
            end = matcher.end();
        }
        return Optional.of(pairs);
    }
}
