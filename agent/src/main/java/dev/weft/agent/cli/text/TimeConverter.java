package dev.weft.agent.cli.text;

import java.time.Instant;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a time in the past. */
public final class TimeConverter implements ITypeConverter<TimeConverter.Moment> {
    /**
     * A parsed time.
     *
     * @param shown the time in full; empty if the user typed an exact timestamp
     */
    public record Moment(Instant time, String shown) {}

    @Override
    public Moment convert(String text) {
        TimeText reader = TimeText.here();
        Instant time = reader.parse(text)
                .orElseThrow(
                        () -> new TypeConversionException("'" + text + "' is not a time; write " + TimeText.EXAMPLES));
        return new Moment(time, TimeText.exact(text.strip()).isPresent() ? "" : reader.show(time));
    }
}
