package dev.weft.agent.doctor;

import dev.weft.agent.diagnosis.ClockFindings;
import dev.weft.agent.finding.Code;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.program.command.Remedy;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Checks that this machine's clock is plausible; token expiry and WireGuard handshakes depend on it. */
final class ClockCheck {
    private static final String TOPIC = "clock";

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

        String synchronised = property("NTPSynchronized");
        String says = "it says " + text(now);
        if (newest.isAfter(now.plus(ClockFindings.TOLERATED))) {
            String evidence = says + ", and another member wrote at " + text(newest) + ": one of the two is wrong";
            return synchronised.equals("yes")
                    ? forPerson(
                            Code.CLOCK_WRONG,
                            evidence
                                    + ". A time service sets this one, so run 'weft doctor' on the others; the entry keeps its time")
                    : unset(Code.CLOCK_WRONG, evidence);
        }
        return switch (synchronised) {
            case "yes" -> Check.fine(TOPIC, says + ", set by a time service");
            case "no" -> unset(Code.CLOCK_UNSYNCHRONISED, says + ", and no time service sets it");
            default -> Check.fine(TOPIC, says + "; whether a time service sets it is not known");
        };
    }

    /** The usual remedy only switches on a service that is installed and off. */
    private Check unset(Code code, String evidence) {
        if (!property("CanNTP").equals("yes")) {
            return forPerson(
                    code, evidence + ". Install a time service, such as chrony; a container has its host's clock");
        }
        return property("NTP").equals("yes")
                ? forPerson(
                        code,
                        evidence + ". The time service is on, but has reached no server yet; it needs UDP port 123")
                : Check.found(TOPIC, code, evidence);
    }

    private static Check forPerson(Code code, String text) {
        return Check.found(TOPIC, code, text).mendedBy(Remedy.PERSON);
    }

    private static String text(Instant time) {
        return time.truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString();
    }

    private String property(String name) {
        try {
            return runner.has("timedatectl")
                    ? runner.run(List.of("timedatectl", "show", "-p", name, "--value"))
                            .strip()
                    : "";
        } catch (MachineException e) {
            return "";
        }
    }
}
