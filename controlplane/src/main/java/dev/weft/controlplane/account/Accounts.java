package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.StopNotice;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns what the control planes say into one account of each member. A plain object for one thread. */
public final class Accounts {
    private static final long NOT_CATCHING_UP = Long.MIN_VALUE;

    /** At most one for each member. */
    private final Map<NodeId, AccountKeeper> keepers = new HashMap<>();

    private final Instant ranUntil;
    private final Instant startedAt;

    /** Until when nobody counts as missed; see {@link #restored}. */
    private long patientUntil = Long.MIN_VALUE;

    private boolean isAlone;

    /** Until when the accounts stand still; see {@link #setCatchingUp}. */
    private long caughtUpBy = NOT_CATCHING_UP;

    private boolean isWaiting;

    /**
     * @param stored the accounts of the others that this machine's last run kept
     * @param ranUntil the last time at which that run is known to have been under way
     */
    public Accounts(Map<NodeId, Account> stored, Instant ranUntil, Moment at) {
        this.ranUntil = ranUntil;
        this.startedAt = Instant.ofEpochMilli(at.wallMillis());
        stored.forEach((id, account) -> keepers.put(id, new AccountKeeper(account, ranUntil, startedAt)));
    }

    /**
     * A restored machine has seen nobody yet, and the others may not know where it is. So it misses a member only once
     * it has been in touch with another for the time that a stopped one is given.
     */
    Accounts restored() {
        isAlone = true;
        return this;
    }

    /**
     * What a machine has missed arrives piece by piece, and a view in between was never true. So the accounts wait
     * while the plane knows that more is coming, but not for long.
     */
    public void setCatchingUp(boolean isCatchingUp, Moment at) {
        if (!isCatchingUp) {
            caughtUpBy = NOT_CATCHING_UP;
        } else if (caughtUpBy == NOT_CATCHING_UP) {
            caughtUpBy = at.millis() + AccountKeeper.CATCH_UP_MILLIS;
        }
    }

    /**
     * Takes a plane's snapshot, and returns it with the accounts and their states.
     *
     * @param inherited the members that keep their state, because the plane has only just taken over
     */
    public Snapshot see(Snapshot said, Set<NodeId> inherited, Moment at) {
        Map<NodeId, StopNotice.Purpose> notices = StopNotice.in(said.view());
        Map<NodeId, Account> accounts = new HashMap<>();
        List<Member> members = new ArrayList<>();
        isWaiting = at.millis() < caughtUpBy;
        for (Member member : said.view().members()) {
            AccountKeeper known = keepers.get(member.id());
            Account account = known != null && isWaiting && mayWait(known.account(), member.status())
                    ? known.account()
                    : update(member, said, inherited, notices.get(member.id()), at);
            accounts.put(member.id(), account);
            members.add(member.withStatus(account.now().status()));
        }
        keepers.keySet().retainAll(accounts.keySet());
        if (isAlone || at.millis() < patientUntil) {
            patientUntil = isAlone ? at.millis() + StopNotice.GRACE.toMillis() : patientUntil;
            isAlone = members.stream()
                    .noneMatch(member -> member.status() == MemberStatus.ALIVE
                            && !member.id().equals(said.self()));
            accounts.replaceAll((id, its) ->
                    new Account(its.incarnation(), its.now(), its.history(), false, its.keepsRestarting()));
        } else {
            patientUntil = Long.MIN_VALUE;
        }
        return new Snapshot(
                said.version(), said.self(), said.standing(), said.view().withMembers(members), said.reach(), accounts);
    }

    /** A removal is urgent, and no further entry changes that a members file has taken over. */
    private static boolean mayWait(Account account, MemberStatus said) {
        MemberStatus shown = account.now().status();
        return !shown.isGone() && !said.isGone() && (said != MemberStatus.UNKNOWN || shown == said);
    }

    private Account update(
            Member member, Snapshot said, Set<NodeId> inherited, StopNotice.@Nullable Purpose notice, Moment at) {
        boolean isSelf = member.id().equals(said.self());
        Observation seen = isSelf
                ? ofSelf(member)
                : weigh(member, said.account(member).now(), inherited, Instant.ofEpochMilli(at.wallMillis()));
        AccountKeeper keeper = keepers.computeIfAbsent(
                member.id(),
                id -> new AccountKeeper(
                        new Account(member.incarnation(), seen, List.of(), false, false), ranUntil, startedAt));
        Observation was = keeper.account().now();
        boolean isSameLife = member.incarnation() == keeper.account().incarnation();
        boolean isOwn = said.self().equals(was.witness());
        boolean mayBeUnrecorded = (isOwn && was.reason() == Reason.OUTAGE)
                || (was.status() == MemberStatus.DEAD && isSameLife && (isOwn || was.reason() == Reason.COORDINATOR));
        keeper.see(seen, member, isSelf ? null : notice, mayBeUnrecorded, at);
        return keeper.account();
    }

    /** When {@link #see} has to be called again, although no plane has news; {@link Long#MAX_VALUE} if never. */
    public long nextWakeMillis() {
        if (isWaiting) {
            return caughtUpBy;
        }
        return keepers.values().stream()
                .mapToLong(AccountKeeper::nextWakeMillis)
                .reduce(isAlone || patientUntil == Long.MIN_VALUE ? Long.MAX_VALUE : patientUntil, Math::min);
    }

    /** Whatever others have written, this machine knows that it runs. */
    private Observation ofSelf(Member self) {
        return self.status().isGone()
                ? Observation.of(self)
                : new Observation(MemberStatus.ALIVE, startedAt, Reason.NONE, null);
    }

    private Observation weigh(Member member, Observation said, Set<NodeId> inherited, Instant clock) {
        AccountKeeper keeper = keepers.get(member.id());
        if (keeper != null && inherited.contains(member.id())) {
            return keeper.account().now();
        } else if (said.reason() == Reason.COORDINATOR) {
            return said.from(clock);
        }
        boolean isUnchecked = said.status() == MemberStatus.DEAD && said.reason() == Reason.REPORTED;
        if (isUnchecked
                && keeper != null
                && keeper.account().now().status() == MemberStatus.DEAD
                && keeper.account().incarnation() == member.incarnation()) {
            return keeper.account().now();
        }
        AccountKeeper accuser = keepers.get(member.cause().author());
        if (keeper == null
                || said.witness() == null
                || accuser == null
                || !keeper.isFromAfar(member.cause(), said.since(), accuser.account())) {
            return said;
        }
        // Whoever is cut off accuses everybody. That counts only from when this machine has found the same.
        Observation was = keeper.account().now();
        if (isUnchecked) {
            return new Observation(MemberStatus.SUSPECT, clock, Reason.REPORTED, said.witness());
        } else if (said.reason() == Reason.REPORTED && was.status() == MemberStatus.ALIVE) {
            return was.because(Reason.NONE);
        }
        boolean isOwnSilence = said.status() == MemberStatus.DEAD && said.reason() != Reason.REFUSED;
        return (isOwnSilence ? said.because(Reason.SILENT) : said).from(clock);
    }
}
