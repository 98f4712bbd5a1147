package dev.weft.agent.http.json;

import dev.weft.program.http.Problem;
import java.time.DateTimeException;
import java.time.Instant;

/** Times in requests. */
public final class Times {
    private Times() {}

    /** Parses an RFC 3339 time; anything else is reported as an error in {@code field}. */
    public static Instant parse(String field, String text) {
        try {
            Instant time = Instant.parse(text);
            // Java reads years of ten digits, which overflow when counted in milliseconds.
            long unused = time.toEpochMilli();
            return time;
        } catch (DateTimeException | ArithmeticException e) {
            throw Problem.ofField(field, "'" + text + "' is not a time like 2026-01-02T03:04:05Z");
        }
    }
}
