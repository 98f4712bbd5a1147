package dev.weft.controlplane;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * What this machine has seen of one member, whichever control plane leads. Lists, explanations, events, hooks and the
 * log only render it.
 *
 * @param incarnation the newest that it covers
 * @param now the present state
 * @param history the latest states, the oldest first. Suspicions are left out, since most come to nothing
 * @param isMissed whether it has failed, or has stayed away for {@link StopNotice#GRACE} after a planned stop, and has
 *     not been seen alive since
 * @param keepsRestarting whether its agent has lately ended and started again and again
 */
public record Account(
        long incarnation, Observation now, List<Observation> history, boolean isMissed, boolean keepsRestarting) {
    /** The two sides of a split notice it within this time of each other. */
    private static final Duration LAG = Duration.ofSeconds(10);

    public Account {
        history = List.copyOf(history);
    }

    /** An account without a past, as a single control plane gives it. */
    public static Account of(Member member, Observation now) {
        return new Account(member.incarnation(), now, List.of(), now.status() == MemberStatus.DEAD, false);
    }

    /** Whether it is missed, and its return would be noticed. With a members file, it would not. */
    public boolean isAbsent() {
        return isMissed && now.status() != MemberStatus.UNKNOWN;
    }

    /** Whether this machine had no contact with the member at that time, or was about to notice that. */
    public boolean wasCutOffAt(Instant time) {
        for (int i = 0; i < history.size(); i++) {
            Observation state = history.get(i);
            if (state.status() == MemberStatus.DEAD
                    && state.reason().isSilence()
                    && !time.isBefore(state.since().minus(LAG))
                    && (i + 1 == history.size()
                            || !time.isAfter(history.get(i + 1).since()))) {
                return true;
            }
        }
        return false;
    }
}
