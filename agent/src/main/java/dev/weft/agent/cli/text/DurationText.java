package dev.weft.agent.cli.text;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations as users type them: {@code 90s}, {@code 1h30m}, {@code 1 day}, {@code 2 weeks}, {@code PT2H}. */
final class DurationText {
    static final String EXAMPLES = "90s, 30m, 1h, 1h30m, 7d, 2w or \"1 day\"";

    private static final Map<String, Duration> UNITS = Map.of(
            "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1),
            "w", Duration.ofDays(7));
    private static final String PIECE =
            "([0-9]{1,8}) ?(s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?)(?![a-z])";
    private static final Pattern FIRST = Pattern.compile(PIECE);
    private static final Pattern WHOLE = Pattern.compile("(?:[0-9]{1,8} ?[a-z]+ ?)+");
    /** ISO 8601 without months and years, which have no fixed length. */
    private static final Pattern ISO = Pattern.compile("p(?:[0-9]+[wd])*(?:t(?:[0-9]+[hms])+)?");
    /** An upper-case M could mean months. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[0-9 ]*M");

    private DurationText() {}

    /** Without the odd spaces that come with pasted text. */
    static String plain(String text) {
        return text.replaceAll("[\\s\\h]+", " ").strip();
    }

    static Optional<Duration> parse(String text) {
        String plain = plain(text);
        if (AMBIGUOUS.matcher(plain).matches()) {
            return Optional.empty();
        }
        String rest = plain.toLowerCase(Locale.ROOT);
        if (ISO.matcher(rest).matches()) {
            rest = rest.replaceAll("[pt]", "");
        }
        if (!WHOLE.matcher(rest).matches()) {
            return Optional.empty();
        }
        Duration sum = Duration.ZERO;
        while (!rest.isEmpty()) {
            Matcher piece = FIRST.matcher(rest);
            if (!piece.lookingAt()) {
                return Optional.empty();
            }
            Duration unit = UNITS.get(piece.group(2).substring(0, 1));
            sum = sum.plus(unit == null ? Duration.ZERO : unit.multipliedBy(Long.parseLong(piece.group(1))));
            rest = rest.substring(piece.end()).stripLeading();
        }
        return Optional.of(sum);
    }
}
