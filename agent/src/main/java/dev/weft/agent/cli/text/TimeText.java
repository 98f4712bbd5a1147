package dev.weft.agent.cli.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a past time as users type it ({@code 10:30}, {@code yesterday 18:00}, {@code 2026-12-18 10:30}, {@code 2h
 * ago}) or as programs write it. The default time zone is this machine's.
 */
public record TimeText(Instant now, ZoneId zone) {
    public static final String EXAMPLES = "10:30, yesterday 18:00, 2026-12-18 10:30, 2h ago or 2026-01-02T03:04:05Z";

    private static final Pattern FORM = Pattern.compile(
            "(?:(today|yesterday|\\d{4}-\\d{2}-\\d{2})(?:[ t]+|$))?(?:at )?(?:(\\d{1,2}):(\\d{2})(?::(\\d{2}))?)?");
    private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(\\.\\d+)?Z");
    private static final String LOCAL_PATTERN = "uuuu-MM-dd HH:mm:ss";
    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern(LOCAL_PATTERN, Locale.ROOT);
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern(LOCAL_PATTERN + " xxx", Locale.ROOT);

    /** Rewrites the RFC 3339 times in a text as users read and type them: {@code 2026-12-18 10:30:00}, local time. */
    public static String local(String text) {
        return local(text, ZoneId.systemDefault());
    }

    static String local(String text, ZoneId zone) {
        return TIMESTAMP
                .matcher(text)
                .replaceAll(found -> exact(found.group())
                        .map(time -> LOCAL.format(time.atZone(zone)))
                        .orElse(found.group()));
    }

    Optional<Instant> parse(String typed) {
        String text = typed.strip().replaceAll("[\\s\u00a0]+", " ");
        Optional<Instant> exact = exact(text);
        if (exact.isPresent()) {
            return exact;
        }
        String plain = text.toLowerCase(Locale.ROOT);
        if (plain.equals("now")) {
            return Optional.of(now);
        }
        try {
            return plain.endsWith(" ago")
                    ? DurationText.parse(text.substring(0, text.length() - " ago".length()))
                            .map(now::minus)
                    : ofDay(plain);
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    /** Parses RFC 3339, which allows a space between date and time. */
    static Optional<Instant> exact(String text) {
        try {
            return Optional.of(Instant.parse(text.replaceFirst("^(\\d{4}-\\d{2}-\\d{2}) (?=\\d)", "$1T")));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private Optional<Instant> ofDay(String text) {
        Matcher matcher = FORM.matcher(text);
        if (text.isEmpty() || !matcher.matches()) {
            return Optional.empty();
        }
        LocalDate today = now.atZone(zone).toLocalDate();
        String day = matcher.group(1);
        LocalTime time = matcher.group(2) == null
                ? LocalTime.MIDNIGHT
                : LocalTime.of(number(matcher, 2), number(matcher, 3), number(matcher, 4));
        if (day == null) {
            // The most recent occurrence of this time of day.
            Instant last = today.atTime(time).atZone(zone).toInstant();
            return Optional.of(
                    last.isAfter(now)
                            ? today.minusDays(1).atTime(time).atZone(zone).toInstant()
                            : last);
        }
        LocalDate date = switch (day) {
            case "today" -> today;
            case "yesterday" -> today.minusDays(1);
            default -> LocalDate.parse(day);
        };
        return Optional.of(date.atTime(time).atZone(zone).toInstant());
    }

    private static int number(Matcher matcher, int group) {
        String digits = matcher.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /** Formats the time in full, so that the user can spot a typo. */
    String show(Instant time) {
        ZonedDateTime here = time.truncatedTo(ChronoUnit.SECONDS).atZone(zone);
        return SHOWN.format(here);
    }
}
