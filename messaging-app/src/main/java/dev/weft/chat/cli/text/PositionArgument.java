package dev.weft.chat.cli.text;

import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.program.command.CliException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** A position in the conversation as a user specifies it: a message id or a time. */
public final class PositionArgument {
    /** The author follows the time in a position; zeros sort before every author. */
    private static final String NOBODY = "0".repeat(48);

    private PositionArgument() {}

    /** Converts the typed position to the daemon's format. */
    public static String order(DaemonClient daemon, String typed) throws DaemonException {
        Optional<Instant> time = time(typed, LocalDateTime.now(ZoneId.systemDefault()));
        if (time.isPresent()) {
            long hybrid = HybridTime.of(Math.max(0, time.get().toEpochMilli()));
            return HexFormat.of().toHexDigits(hybrid) + NOBODY;
        }
        try {
            JsonNode explanation = daemon.explain(typed);
            return explanation.at("/item/order").asString();
        } catch (DaemonException e) {
            if (e.status() == 0) {
                throw e;
            }
            throw new CliException(
                    "--before: '" + typed + "' is neither a message's id nor a time, such as 10:30, 2026-12-18 or"
                            + " \"2026-12-18 10:30\"",
                    e);
        }
    }

    public static Optional<Instant> time(String typed, LocalDateTime now) {
        String text = typed.strip().replace(' ', 'T');
        ZoneId here = ZoneId.systemDefault();
        List<Function<String, Instant>> forms = List.of(
                Instant::parse,
                form -> LocalDateTime.parse(form).atZone(here).toInstant(),
                form -> LocalDate.parse(form).atStartOfDay(here).toInstant(),
                form -> LocalTime.parse(form)
                        .atDate(now.toLocalDate())
                        .atZone(here)
                        .toInstant());
        for (Function<String, Instant> form : forms) {
            try {
                return Optional.of(form.apply(text));
            } catch (DateTimeException e) {
                // It may have the next form.
            }
        }
        return Optional.empty();
    }
}
