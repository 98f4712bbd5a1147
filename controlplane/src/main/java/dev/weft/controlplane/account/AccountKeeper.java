package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.time.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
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
 *   dead, and a notice arrives  dead and missed   stopped, since now
 *   alive, long after a notice  alive             suspect, which people read as stopped
 *   alive                       dead              alive, since now or since its agent started
 *   old news of a new life      dead              the same for a moment, in which the rest arrives
 *   an old accusation           not doubted       the same for a moment, in which its refutation arrives
 *   suspect, in a new life      dead              the same
 *   nothing yet                 dead or unknown   the same, until there is fresh news of a new life
 * </pre>
 */
final class AccountKeeper {
    static final int MAX_HISTORY = 32;

    /** So many restarts, each within {@link #CALM_MILLIS} of the one before, are no longer routine. */
    static final int MAX_RESTARTS = 5;

    static final long CALM_MILLIS = 180_000;

    /**
     * Entries arrive in pieces, and apart from a coordinator's statuses. What is lost is repeated after a heartbeat.
     */
    static final long CATCH_UP_MILLIS = 2_000;

    /** A plane that works has found a stopped member gone by then. */
    static final long STOPPING_MILLIS = 5_000;

    /** News takes no longer, so an entry that seems older was held up, or has a wrong clock. */
    static final long LAG_MILLIS = 10_000;

    /** Clocks that are kept in time differ by less. */
    private static final long SKEW_MILLIS = 1_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Instant ranUntil;
    private final Instant startedAt;
    private Account account;

    /** Whether the next incarnation follows a restart that no change of a setting explains. */
    private boolean hasEnded;

    private int restarts;
    private long calmAt = NEVER;
    private long graceEndsAt = NEVER;
    private long heldUntil = NEVER;
    private long returnsAt = NEVER;
    private long stoppedBy = NEVER;
    private boolean hasStopped;
    private StopNotice.@Nullable Purpose lastNotice;

    /** Whether the notice that holds was here before this run began. */
    private boolean isNoticeOld = true;

    private @Nullable EntryRef accusation;
    private boolean isFromAfar;

    /** Until when news of the time before this run may still arrive. */
    private Instant catchesUpUntil;

    /** @param startedAt since when this machine's own agent runs */
    AccountKeeper(Account first, Instant ranUntil, Instant startedAt) {
        this.ranUntil = ranUntil;
        this.account = first;
        this.startedAt = startedAt;
        this.catchesUpUntil = startedAt.plus(StopNotice.GRACE);
    }

    Account account() {
        return account;
    }

    long nextWakeMillis() {
        return LongStream.of(heldUntil, returnsAt, hasStopped ? NEVER : stoppedBy, calmAt, graceEndsAt)
                .min()
                .orElseThrow();
    }

    /**
     * Whether the accusation comes from behind a split. That is settled when it arrives, whatever befalls its author
     * later.
     */
    boolean isFromAfar(EntryRef entry, Instant signedAt, Account accuser) {
        if (!entry.equals(accusation)) {
            accusation = entry;
            isFromAfar = accuser.wasCutOffAt(signedAt);
        }
        return isFromAfar;
    }

    /**
     * @param said what the plane says of the member's present incarnation
     * @param mayBeUnrecorded whether the account rests on a verdict that the ledger may lack: a coordinator's, or one
     *     of this machine
     */
    void see(Observation said, Member member, StopNotice.@Nullable Purpose notice, boolean mayBeUnrecorded, Moment at) {
        long incarnation = member.incarnation();
        boolean isHearsay = said.status() == MemberStatus.ALIVE && said.reason() == Reason.REPORTED;
        boolean wasAway = account.now().status() == MemberStatus.DEAD || account.isMissed();
        boolean mayBeBack = wasAway && incarnation > account.incarnation();
        boolean isStarting = at.wallMillis() < catchesUpUntil.toEpochMilli();
        boolean isStale = isStale(said.since(), isStarting, at);
        boolean isOld =
                isStale && (isHearsay || said.status() == MemberStatus.SUSPECT || said.status() == MemberStatus.DEAD);
        // A life that began long ago may have ended, as its notice says, or as only the coordinator would know.
        boolean isUnproven = said.status() == MemberStatus.SUSPECT
                || (isStale && (said.reason() == Reason.UNCHECKED || (isHearsay && notice != null)));
        // A return in the time when this machine was off is told with its own date.
        boolean isToldLate = isHearsay
                && said.since().isBefore(startedAt)
                && dated(said, account.now(), Instant.ofEpochMilli(at.wallMillis()))
                        .equals(said.since());
        if (!isOld || at.millis() >= returnsAt) {
            returnsAt = NEVER;
        } else if (returnsAt == NEVER && mayBeBack && said.status() != MemberStatus.SUSPECT) {
            // What this machine has missed arrives life by life, each announcement before the verdict that followed it.
            // A coordinator's verdicts are in no ledger, so after a start or under another plane only a probe may tell.
            boolean mayLackVerdict =
                    !isToldLate && (isStarting || AccountEvents.plane(member).isPresent());
            returnsAt = at.millis() + (isHearsay && mayLackVerdict ? LAG_MILLIS : CATCH_UP_MILLIS);
        } else if (returnsAt == NEVER && mayBeUnrecorded && said.status() != MemberStatus.DEAD) {
            // No answer has ended that. This machine has left the coordinator, or a restore has replaced its entries.
            returnsAt = at.millis() + LAG_MILLIS;
        } else if (returnsAt == NEVER
                && (wasAway || !isHearsay)
                && notice != null
                && lastNotice == null
                && !isNoticeOld) {
            // It may have started again long ago, and the entry that says so comes next.
            returnsAt = at.millis() + CATCH_UP_MILLIS;
        } else if (returnsAt == NEVER
                && !isHearsay
                && (isStarting || said.status() == MemberStatus.SUSPECT || said.reason() == Reason.REPORTED)
                && account.now().status().isUndoubted()) {
            // An old accusation may have been refuted long ago, unless this run has checked it.
            returnsAt = at.millis() + CATCH_UP_MILLIS;
        }
        if (returnsAt != NEVER || (mayBeBack && isUnproven)) {
            follow(account.now(), account.incarnation(), lastNotice, at);
        } else {
            follow(isHearsay ? said.because(Reason.NONE) : said, incarnation, notice, at);
        }
    }

    /** A start brings all that was missed, and a clock that was ahead can have dated that close to the present. */
    private boolean isStale(Instant signed, boolean isStarting, Moment at) {
        long ageMillis = at.wallMillis() - signed.toEpochMilli();
        return Math.abs(ageMillis) >= LAG_MILLIS
                || (isStarting && (signed.isBefore(startedAt) || ageMillis < -SKEW_MILLIS));
    }

    private void follow(Observation said, long incarnation, StopNotice.@Nullable Purpose notice, Moment at) {
        boolean isRenewed = incarnation > account.incarnation();
        isNoticeOld &= notice != null && !(isRenewed && lastNotice != null);
        lastNotice = notice;
        Observation seen = withNotice(unlessOutdated(said, at), notice, isRenewed);
        stoppedBy = notice == null ? NEVER : Math.min(isRenewed ? NEVER : stoppedBy, at.millis() + STOPPING_MILLIS);
        hasStopped = at.millis() >= stoppedBy
                || (notice != null && !isRenewed && account.now().status() != MemberStatus.ALIVE);
        if (hasStopped && seen.status() == MemberStatus.ALIVE) {
            seen = new Observation(MemberStatus.SUSPECT, Instant.ofEpochMilli(at.wallMillis()), seen.reason(), null);
        }
        boolean isAway = seen.status() == MemberStatus.DEAD;
        boolean isExcused = isAway && seen.reason().isPlanned() && !account.isMissed() && at.millis() < graceEndsAt;
        graceEndsAt =
                !isExcused ? NEVER : graceEndsAt == NEVER ? at.millis() + graceMillis(isRenewed, at) : graceEndsAt;
        if (isAway && !isExcused && seen.reason().isPlanned()) {
            seen = notice == null
                    ? seen.because(said.reason())
                    : seen.reason() == Reason.RESTARTING ? seen.because(Reason.OVERDUE) : seen;
        }
        List<Observation> history = new ArrayList<>(account.history());
        Observation now = enter(seen, history, isRenewed, Instant.ofEpochMilli(at.wallMillis()));
        Instant soon = Instant.ofEpochMilli(at.wallMillis() + LAG_MILLIS);
        if (now.status() == MemberStatus.ALIVE && now.reason() != Reason.UNCHECKED && soon.isBefore(catchesUpUntil)) {
            catchesUpUntil = soon;
        }
        countRestarts(isRenewed, at.millis());
        hasEnded = notice == null ? isAway && seen.reason() == Reason.REFUSED : notice != StopNotice.Purpose.SETTINGS;
        boolean isMissed = switch (now.status()) {
            case DEAD -> !isExcused;
            case SUSPECT, UNKNOWN -> account.isMissed();
            case ALIVE, LEFT, REVOKED -> false;
        };
        account = new Account(incarnation, now, history, isMissed, restarts >= MAX_RESTARTS);
    }

    /** A grace that an earlier run has begun goes on, but leaves this run the time to hear of a return. */
    private long graceMillis(boolean isRenewed, Moment at) {
        List<Observation> history = account.history();
        Observation last = history.isEmpty() ? null : history.getLast();
        long passed = isRenewed || last == null || last.status() != MemberStatus.DEAD
                ? 0
                : at.wallMillis() - last.since().toEpochMilli();
        return Math.max(LAG_MILLIS, StopNotice.GRACE.toMillis() - Math.max(0, passed));
    }

    /**
     * The coordinator suspects before it judges, so a verdict without a suspicion is one that this machine has missed.
     * The member may since have left that plane without a goodbye, or come back to it, and the entries that say so
     * follow.
     */
    private Observation unlessOutdated(Observation said, Moment at) {
        Observation was = account.now();
        if (was.status() == MemberStatus.DEAD
                && said.status() == MemberStatus.DEAD
                && Set.of(Reason.SILENT, Reason.OUTAGE, Reason.REFUSED).contains(was.reason())
                && said.since().isBefore(was.since().minusMillis(LAG_MILLIS))) {
            // A verdict from long before this absence does not explain it. A restored machine gets such ones back.
            return was;
        }
        boolean isSudden = said.reason() == Reason.COORDINATOR
                && said.status() == MemberStatus.DEAD
                && was.status().isUndoubted();
        heldUntil = isSudden && at.millis() < heldUntil ? Math.min(heldUntil, at.millis() + CATCH_UP_MILLIS) : NEVER;
        return heldUntil == NEVER ? said : was.because(Reason.UNCHECKED);
    }

    private Observation withNotice(Observation said, StopNotice.@Nullable Purpose notice, boolean isRenewed) {
        Observation was = account.now();
        boolean isNoNews = said.reason() == Reason.UNCHECKED
                && (was.status() == MemberStatus.DEAD || was.status() == MemberStatus.UNKNOWN || account.isMissed())
                && !isRenewed;
        Observation seen = isNoNews ? was : said;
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
        Observation last = history.isEmpty() ? null : history.getLast();
        Observation now;
        if (last == null) {
            now = seen.since().isAfter(clock) ? seen.from(clock) : seen;
        } else if (last.status() != seen.status()) {
            boolean hasStarted =
                    hasEnded || last.reason().isPlanned() || seen.since().isBefore(startedAt);
            // An announcement from behind a split, or from before it, says nothing of when the split ended.
            boolean isDated = !seen.status().isUndoubted() || (isRenewed && hasStarted);
            now = seen.from(isDated ? dated(seen, last, clock) : clock);
        } else if (seen.status() != MemberStatus.DEAD) {
            now = seen.from(last.since());
        } else if (isRenewed && seen.since().isBefore(startedAt) && seen.since().isAfter(last.since())) {
            // It has come and gone again while this machine was not looking.
            now = seen;
        } else {
            // It may have run for long after contact was lost.
            now = seen.from(seen.reason().isPlanned() && !last.reason().isPlanned() ? clock : last.since());
        }
        append(history, now);
        return now;
    }

    /** Adds the state if it is a new one, or an absence with a new reason. */
    static void append(List<Observation> history, Observation now) {
        Observation last = history.isEmpty() ? null : history.getLast();
        if (now.status() != MemberStatus.SUSPECT
                && (last == null
                        || last.status() != now.status()
                        || !last.since().equals(now.since())
                        || (now.status() == MemberStatus.DEAD && last.reason() != now.reason()))) {
            history.add(now);
        }
        if (history.size() > MAX_HISTORY) {
            history.remove(0);
        }
    }

    /**
     * An entry's time is nearer to the event than its arrival here, if it is fresh or of the time when this machine was
     * off. But a slow clock can date an accusation, however fresh it looks, into a time in which the member was there.
     * One that is far behind repeats the time of an earlier entry, so only a date after all that were stored is new.
     */
    private Instant dated(Observation seen, Observation before, Instant clock) {
        Instant signed = isNoticeOld ? ranUntil : seen.since();
        boolean isAccused = seen.status() == MemberStatus.SUSPECT || seen.status() == MemberStatus.DEAD;
        boolean isCredible = isNoticeOld
                || (!isAccused && signed.isAfter(clock.minusMillis(LAG_MILLIS)))
                || (clock.isBefore(catchesUpUntil) && signed.isAfter(ranUntil) && signed.isBefore(startedAt));
        return isCredible && signed.isAfter(before.since()) && signed.isBefore(clock) ? signed : clock;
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
