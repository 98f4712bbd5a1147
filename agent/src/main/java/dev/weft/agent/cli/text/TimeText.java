package dev.weft.agent.cli.text;

import dev.weft.controlplane.time.Clock;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a time as users type it ({@code 10:30}, {@code yesterday 18:00}, {@code 2026-12-18 10:30}, {@code 2h}) or as
 * programs write it. The default time zone is this machine's, and a date alone means the beginning of that day.
 */
public record TimeText(Instant now, ZoneId zone) {
    public static final String EXAMPLES = "10:30, yesterday 18:00, 2026-12-18 10:30, 2h ago or 2026-01-02T03:04:05Z";
    public static final String FUTURE_EXAMPLES = "90m, 1d12h, sunday, 2027-01-31, \"2027-01-31 14:00\" or tomorrow";

    private static final Pattern FORM = Pattern.compile(
            "(?:(today|yesterday|tomorrow|(?:mon|tues|wednes|thurs|fri|satur|sun)day|\\d{4}[-/.]\\d{1,2}[-/.]\\d{1,2})(?:[ t]+|$))?(?:at )?(?:(\\d{1,2}):(\\d{2})(?::(\\d{2}))?)?");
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

    static TimeText here() {
        return new TimeText(Instant.ofEpochSecond(Clock.system().epochSeconds()), ZoneId.systemDefault());
    }

    /** A bare duration or time of day lies in the past. */
    Optional<Instant> parse(String typed) {
        return parse(typed, -1);
    }

    /** A bare duration or time of day lies in the future. */
    Optional<Instant> parseFuture(String typed) {
        return parse(typed, 1);
    }

    /** Parses {@code 2h} and {@code in 2h}. */
    static Optional<Duration> fromNow(String typed) {
        return DurationText.parse(DurationText.plain(typed).replaceFirst("(?i)^in ", ""));
    }

    private Optional<Instant> parse(String typed, int direction) {
        String text = DurationText.plain(typed);
        String lower = text.toLowerCase(Locale.ROOT);
        try {
            return exact(text)
                    .or(() -> Optional.of(now).filter(time -> lower.equals("now")))
                    .or(() -> DurationText.parse(text).map(length -> now.plus(length.multipliedBy(direction))))
                    .or(() -> fromNow(text).map(now::plus))
                    .or(() -> DurationText.parse(text.replaceFirst("(?i) ago$", ""))
                            .map(now::minus))
                    .or(() -> ofDay(lower, direction));
        } catch (DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    /** Parses a date and time that names its offset, as in RFC 3339 and as {@link #show} writes it. */
    static Optional<Instant> exact(String text) {
        String iso = text.toUpperCase(Locale.ROOT)
                .replaceFirst("^(\\d{4}-\\d{2}-\\d{2}) (?=\\d)", "$1T")
                .replaceFirst(" ?(?:UTC|GMT|Z)$", "Z")
                .replaceFirst(" ?([+-]\\d{2}):?(\\d{2})$", "$1:$2");
        try {
            return Optional.of(OffsetDateTime.parse(iso).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private Optional<Instant> ofDay(String text, int direction) {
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
            // The nearest occurrence of this time of day in that direction.
            boolean isAhead = today.atTime(time).atZone(zone).toInstant().isAfter(now);
            LocalDate date = isAhead == (direction > 0) ? today : today.plusDays(direction);
            return Optional.of(date.atTime(time).atZone(zone).toInstant());
        }
        if (day.matches("(?!today|yesterday).*day")) {
            DayOfWeek weekday = DayOfWeek.valueOf(day.toUpperCase(Locale.ROOT));
            // "Until Sunday" includes that day.
            ZonedDateTime nearest = today.with(
                            direction > 0
                                    ? TemporalAdjusters.nextOrSame(weekday)
                                    : TemporalAdjusters.previousOrSame(weekday))
                    .atTime(direction > 0 && matcher.group(2) == null ? LocalTime.of(23, 59, 59) : time)
                    .atZone(zone);
            return Optional.of(
                    (nearest.toInstant().isAfter(now) == (direction > 0) ? nearest : nearest.plusWeeks(direction))
                            .toInstant());
        }
        LocalDate date = switch (day) {
            case "today" -> today;
            case "yesterday" -> today.minusDays(1);
            case "tomorrow" -> today.plusDays(1);
            default -> LocalDate.parse(day.replaceAll("[/.]", "-").replaceAll("-(\\d)\\b", "-0$1"));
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
