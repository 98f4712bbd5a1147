package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.command.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/**
 * Finds a wrong clock by entries from the future. An old entry proves nothing, so only the machine that is behind can
 * tell.
 */
public final class ClockFindings {
    /** Even the clocks of unmaintained machines differ by less. */
    public static final Duration TOLERATED = Duration.ofMinutes(1);

    private ClockFindings() {}

    /** Only a live member has dated its state itself. */
    public static List<Finding> of(Snapshot snapshot, Instant now) {
        return snapshot.view().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE
                        && !member.id().equals(snapshot.self())
                        && member.since().isAfter(now.plus(TOLERATED)))
                .max(Comparator.comparing(Member::since))
                .map(member -> Code.CLOCK_WRONG
                        .found(
                                member.name() + " wrote an entry at "
                                        + member.since().truncatedTo(ChronoUnit.SECONDS)
                                        + ", which by this machine's clock is still to come: one of the two clocks is or was wrong")
                        .mendedBy(Code.CLOCK_WRONG
                                .remedy()
                                .and(Remedy.on(
                                        member.name(),
                                        "If " + member.name() + "'s is the wrong one",
                                        "timedatectl set-ntp true"))))
                .stream()
                .toList();
    }
}
