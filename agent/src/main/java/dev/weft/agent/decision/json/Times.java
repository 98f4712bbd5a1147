package dev.weft.agent.decision.json;

import dev.weft.program.http.Problem;
import java.time.DateTimeException;
import java.time.Instant;

/** Times in requests. */
public final class Times {
    /** A browser's clock may be a little ahead of the agent's. */
    private static final long MAX_AHEAD_SECONDS = 60;

    private Times() {}

    /** Parses the time of a theft. One in the future would void nothing, and a cut is final. */
    public static Instant parseSince(String text, Instant now) {
        Instant since = parse("since", text);
        if (since.isAfter(now.plusSeconds(MAX_AHEAD_SECONDS))) {
            throw Problem.ofField(
                    "since",
                    since + " lies in the future, since this machine's clock says " + now
                            + ": check that clock and its time zone, or name an earlier time");
        }
        return since;
    }

    /** Parses an RFC 3339 time; anything else is reported as an error in {@code field}. */
    public static Instant parse(String field, String text) {
        try {
            Instant time = Instant.parse(text);
            // Java reads years of ten digits, which overflow when counted in milliseconds.
            var _ = time.toEpochMilli();
            return time;
        } catch (DateTimeException | ArithmeticException e) {
            throw Problem.ofField(field, "'" + text + "' is not a time like 2026-01-02T03:04:05Z");
        }
    }
}
