package dev.weft.agent.doctor;

import dev.weft.agent.finding.Code;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Checks that this machine's clock is plausible; token expiry and WireGuard handshakes depend on it. */
final class ClockCheck {
    private static final String TOPIC = "clock";
    /** Even the clocks of unmaintained machines differ by less. */
    static final Duration TOLERATED = Duration.ofMinutes(1);

    private final CommandRunner runner;
    private final Instant now;

    ClockCheck(CommandRunner runner, Instant now) {
        this.runner = runner;
        this.now = now;
    }

    /** Timestamps from other members cannot be in the future. */
    Check check(List<KnownMember> others) {
        Instant newest = others.stream()
                .map(KnownMember::since)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);

        if (newest.isAfter(now.plus(TOLERATED))) {
            return Check.found(
                    TOPIC,
                    Code.CLOCK_WRONG,
                    "it says " + text(now) + ", and another member wrote at " + text(newest)
                            + ": one of the two is wrong");
        }
        return switch (synchronised()) {
            case "yes" -> Check.fine(TOPIC, "it says " + text(now) + ", set by a time service");
            case "no" ->
                Check.found(TOPIC, Code.CLOCK_UNSYNCHRONISED, "it says " + text(now) + ", and no time service sets it");
            default -> Check.fine(TOPIC, "it says " + text(now) + "; whether a time service sets it is not known");
        };
    }

    private static String text(Instant time) {
        return time.truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString();
    }

    private String synchronised() {
        try {
            return runner.has("timedatectl")
                    ? runner.run(List.of("timedatectl", "show", "-p", "NTPSynchronized", "--value"))
                            .strip()
                    : "";
        } catch (MachineException e) {
            return "";
        }
    }
}
