package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.time.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Account} of one member. A control plane knows only the present, and its ledger holds what every side
 * of a split has written, so neither can say what this machine has seen.
 *
 * <pre>
 *   the plane says              the account was   it becomes
 *   the same state              any               the same, since the same time, with the newer evidence
 *   suspect                     any               suspect; the state before resumes if nothing comes of it
 *   dead                        not dead          dead, and missed
 *   dead, after a notice        not dead          dead, and missed once the grace is over
 *   alive                       dead              alive, since now or since its agent started
 *   nothing yet                 dead              the same, until there is a new incarnation
 * </pre>
 */
final class AccountKeeper {
    static final int MAX_HISTORY = 32;

    /** So many restarts, each within {@link #CALM_MILLIS} of the one before, are no longer routine. */
    static final int MAX_RESTARTS = 5;

    static final long CALM_MILLIS = 180_000;

    /** A coordinator sends its statuses and the entries apart, and repeats what is lost after a heartbeat. */
    static final long CATCH_UP_MILLIS = 2_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Instant startedAt;
    private Account account;

    /** Whether the next incarnation follows a restart that no change of a setting explains. */
    private boolean hasEnded;

    private int restarts;
    private long calmAt = NEVER;
    private long graceEndsAt = NEVER;
    private long heldUntil = NEVER;

    /** @param startedAt since when this machine's own agent runs */
    AccountKeeper(Account first, Instant startedAt) {
        this.account = first;
        this.startedAt = startedAt;
    }

    Account account() {
        return account;
    }

    long nextWakeMillis() {
        return Math.min(heldUntil, Math.min(calmAt, graceEndsAt));
    }

    /** @param said what the plane says of that incarnation */
    void see(Observation said, long incarnation, StopNotice.@Nullable Purpose notice, Moment at) {
        boolean isRenewed = incarnation > account.incarnation();
        Observation seen = withNotice(unlessOutdated(said, isRenewed, at), notice, isRenewed);
        boolean isAway = seen.status() == MemberStatus.DEAD;
        boolean isExcused = isAway && seen.reason().isPlanned() && !account.isMissed() && at.millis() < graceEndsAt;
        graceEndsAt = isExcused ? Math.min(graceEndsAt, at.millis() + StopNotice.GRACE.toMillis()) : NEVER;
        if (isAway && !isExcused && seen.reason().isPlanned()) {
            seen = notice == null
                    ? seen.because(said.reason())
                    : seen.reason() == Reason.RESTARTING ? seen.because(Reason.OVERDUE) : seen;
        }
        List<Observation> history = new ArrayList<>(account.history());
        Observation now = enter(seen, history, isRenewed, Instant.ofEpochMilli(at.wallMillis()));
        countRestarts(isRenewed, at.millis());
        hasEnded = notice == null ? isAway && seen.reason() == Reason.REFUSED : notice != StopNotice.Purpose.SETTINGS;
        boolean isMissed = switch (now.status()) {
            case DEAD -> !isExcused;
            case SUSPECT, UNKNOWN -> account.isMissed();
            case ALIVE, LEFT, REVOKED -> false;
        };
        account = new Account(incarnation, now, history, isMissed, restarts >= MAX_RESTARTS);
    }

    /**
     * The coordinator has a member for dead that left it without a goodbye. That verdict shows for a moment when the
     * member announces its return to that plane, or when this machine starts with an old ledger.
     */
    private Observation unlessOutdated(Observation said, boolean isRenewed, Moment at) {
        Observation was = account.now();
        boolean isSudden = said.reason() == Reason.COORDINATOR
                && said.status() == MemberStatus.DEAD
                && was.status() == MemberStatus.ALIVE;
        if (!isSudden || at.millis() >= heldUntil) {
            heldUntil = NEVER;
        } else if (isRenewed || was.reason() == Reason.UNCHECKED) {
            heldUntil = Math.min(heldUntil, at.millis() + CATCH_UP_MILLIS);
        }
        return heldUntil == NEVER ? said : was.because(Reason.UNCHECKED);
    }

    private Observation withNotice(Observation said, StopNotice.@Nullable Purpose notice, boolean isRenewed) {
        Observation was = account.now();
        boolean staysDead = said.reason() == Reason.UNCHECKED
                && (was.status() == MemberStatus.DEAD || account.isMissed())
                && !isRenewed;
        Observation seen = staysDead ? was : said;
        // Where nobody checks, nothing would ever call a restart overdue.
        if (notice == StopNotice.Purpose.SHUTDOWN || (notice != null && seen.status() != MemberStatus.UNKNOWN)) {
            return seen.because(notice == StopNotice.Purpose.SHUTDOWN ? Reason.STOPPED : Reason.RESTARTING);
        }
        // A restarted member's announcement arrives before the coordinator has heard from it.
        return seen.reason() == Reason.COORDINATOR && was.reason().isPlanned() ? seen.because(was.reason()) : seen;
    }

    /** Dates the state, and enters it in the history. */
    private Observation enter(Observation seen, List<Observation> history, boolean isRenewed, Instant clock) {
        Observation was = account.now();
        if (seen.status() == MemberStatus.SUSPECT) {
            return seen.from(was.status() == MemberStatus.SUSPECT ? was.since() : dated(seen, was, clock));
        }
        Observation last = history.isEmpty() ? null : history.get(history.size() - 1);
        if (last != null && last.status() == seen.status()) {
            // It has come and gone again while this machine was not looking.
            boolean wasUnseen = seen.status() == MemberStatus.DEAD
                    && isRenewed
                    && seen.since().isBefore(startedAt)
                    && seen.since().isAfter(last.since());
            history.set(history.size() - 1, wasUnseen ? seen : seen.from(last.since()));
        } else if (last == null) {
            history.add(seen);
        } else {
            boolean hasStarted =
                    hasEnded || last.reason().isPlanned() || seen.since().isBefore(startedAt);
            // An announcement from behind a split, or from before it, says nothing of when the split ended.
            boolean isDated = !seen.status().isUndoubted() || (isRenewed && hasStarted);
            history.add(seen.from(isDated ? dated(seen, last, clock) : clock));
        }
        if (history.size() > MAX_HISTORY) {
            history.remove(0);
        }
        return history.get(history.size() - 1);
    }

    /** An entry's time is nearer to the event than its arrival here, unless it contradicts what this machine saw. */
    private static Instant dated(Observation seen, Observation before, Instant clock) {
        return seen.since().isAfter(before.since()) && seen.since().isBefore(clock) ? seen.since() : clock;
    }

    private void countRestarts(boolean isRenewed, long now) {
        if (now >= calmAt) {
            restarts = 0;
            calmAt = NEVER;
        }
        if (isRenewed && hasEnded) {
            restarts++;
            calmAt = now + CALM_MILLIS;
        }
    }
}
