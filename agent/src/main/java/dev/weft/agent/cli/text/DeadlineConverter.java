package dev.weft.agent.cli.text;

import java.time.Duration;
import java.time.Instant;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a time in the future, given as a duration or as a date. */
public final class DeadlineConverter implements ITypeConverter<DeadlineConverter.Deadline> {
    /** When something ends. */
    public interface Deadline {
        /** How long it is until then. Ask when sending the request, since a date draws nearer while a prompt waits. */
        Duration left();

        /** Such as {@code for 2h} or {@code until 2027-01-31 14:00:00 +01:00}. */
        String text();
    }

    private record After(Duration left) implements Deadline {
        @Override
        public String text() {
            return "for " + DurationConverter.text(left);
        }
    }

    private record At(Instant time) implements Deadline {
        @Override
        public Duration left() {
            // At least a second, because to the agent 0 may mean never.
            return Duration.ofSeconds(
                    Math.max(1, Duration.between(TimeText.here().now(), time).toSeconds()));
        }

        @Override
        public String text() {
            return "until " + TimeText.here().show(time);
        }
    }

    @Override
    public Deadline convert(String text) {
        TimeText reader = TimeText.here();
        return TimeText.fromNow(text).<Deadline>map(After::new).orElseGet(() -> {
            Instant time = reader.parseFuture(text)
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + text + "' is neither a duration nor a time; write " + TimeText.FUTURE_EXAMPLES));
            if (!time.isAfter(reader.now())) {
                throw new TypeConversionException("'" + text + "' has passed: it is " + reader.show(reader.now()));
            }
            return new At(time);
        });
    }
}
