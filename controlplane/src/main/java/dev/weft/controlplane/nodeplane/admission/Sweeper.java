package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.MeshAddresses;
import dev.weft.controlplane.identity.MeshAddresses.Claim;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.AddressesKept;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Gone;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Outbox;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Removes the ephemeral members that have been absent for as long as their invite allows. This is the task of the most
 * senior owner that is present.
 *
 * <p>It measures an absence by its own monotonic clock, and only while it is evidently not cut off itself: it sees
 * another member alive, and more than half of the permanent members. Otherwise it begins again.
 */
public final class Sweeper {
    static final long PERIOD_MILLIS = 10_000;

    /** A longer gap between two checks means that this machine was suspended. */
    private static final long MAX_GAP_MILLIS = 3 * PERIOD_MILLIS;

    /** A permanent member that died this long before an ephemeral one is no sign of the same partition. */
    private static final long EARLIER_DEATH_MILLIS = 3_600_000;

    private final NodeId self;
    private final CoreClock clock;
    private final CoreConfig config;
    private final ActiveRole activeRole;
    private final Ledger ledger;
    private final LedgerMembership members;
    private final EntryIntake intake;
    private final Outbox outbox;

    /** Holds only members. */
    private Map<Incarnation, Long> absentSince = Map.of();

    private long checkedAt;
    private long nextAt = Long.MAX_VALUE;

    public Sweeper(
            NodeId self,
            CoreClock clock,
            CoreConfig config,
            ActiveRole activeRole,
            Ledger ledger,
            LedgerMembership members,
            EntryIntake intake,
            Outbox outbox) {
        this.self = self;
        this.clock = clock;
        this.config = config;
        this.activeRole = activeRole;
        this.ledger = ledger;
        this.members = members;
        this.intake = intake;
        this.outbox = outbox;
    }

    /** Schedules a check. A network without ephemeral members never needs one. */
    public void ledgerChanged() {
        if (!ledger.rights().wasOwner(self)) {
            return;
        }
        if (!ledger.tombstones().lapsed().isEmpty()) {
            nextAt = Math.min(nextAt, clock.millis());
        } else if (nextAt == Long.MAX_VALUE && hasWork()) {
            nextAt = clock.millis() + PERIOD_MILLIS;
        }
    }

    private boolean hasWork() {
        return !ledger.tombstones().lapsed().isEmpty()
                || ledger.records().stream().anyMatch(record -> record.terms().isEphemeral());
    }

    public long nextWakeMillis() {
        return nextAt;
    }

    public void wake(long now) {
        if (now < nextAt) {
            return;
        }
        Map<Incarnation, Long> before = now - checkedAt > MAX_GAP_MILLIS ? Map.of() : absentSince;
        checkedAt = now;
        absentSince = new HashMap<>();
        nextAt = now + PERIOD_MILLIS;
        if (members.isSynced() && isJudge() && intake.hasRoom()) {
            List<NodeRecord> permanent = ledger.records().stream()
                    .filter(record -> !record.terms().isEphemeral())
                    .toList();
            List<NodeRecord> due = new ArrayList<>();
            for (NodeRecord record : ledger.records()) {
                if (isRemovable(record) && isAbsent(record, permanent)) {
                    long since = before.getOrDefault(record.incarnation(), now);
                    absentSince.put(record.incarnation(), since);
                    if (now - since >= allowedMillis(record)) {
                        due.add(record);
                    }
                }
            }
            forget(due);
        }
        nextAt = hasWork() ? now + PERIOD_MILLIS : Long.MAX_VALUE;
    }

    /** Only one owner signs, since every list is held for good. */
    private boolean isJudge() {
        return ledger.view().owners().bySeniority().stream()
                .filter(owner -> owner.equals(self)
                        || (members.isPresent(owner)
                                && ledger.view()
                                        .member(owner)
                                        .filter(member -> !FeatureLevel.isOutdated(member))
                                        .isPresent()))
                .findFirst()
                .filter(self::equals)
                .isPresent();
    }

    /** An admin would take those whom it invited with it. */
    private boolean isRemovable(NodeRecord record) {
        return record.terms().isEphemeral()
                && !record.isAdmin()
                && !ledger.rights().wasPromoted(record.id())
                && !ledger.view().successors().containsKey(record.id());
    }

    private boolean isAbsent(NodeRecord record, List<NodeRecord> permanent) {
        MemberStatus status = record.status();
        return status.isGone()
                || (status == MemberStatus.DEAD && seesEnough(permanent, record.diedAtMillis() - EARLIER_DEATH_MILLIS));
    }

    /** @param since permanent members that died before this time are left out of the count */
    private boolean seesEnough(List<NodeRecord> permanent, long since) {
        long alive = permanent.stream()
                .filter(record -> record.status() == MemberStatus.ALIVE)
                .count();
        long missing = permanent.stream()
                .filter(record -> record.status() == MemberStatus.SUSPECT
                        || (record.status() == MemberStatus.DEAD && record.diedAtMillis() >= since))
                .count();
        return !activeRole.isPassive()
                && alive > missing
                && members.present().stream()
                        .anyMatch(other -> members.status(other).orElseThrow() == MemberStatus.ALIVE);
    }

    /** A judge that is cut off needs a round of probes to find that out, which is long in a large network. */
    private long allowedMillis(NodeRecord record) {
        return Math.max(
                record.terms().ephemeralSeconds() * 1_000,
                2 * config.detector().probePeriodMillis() * members.present().size());
    }

    private void forget(List<NodeRecord> due) {
        Set<Gone> news = new HashSet<>(ledger.tombstones().lapsed());
        for (NodeRecord record : due) {
            Invite invite = Objects.requireNonNull(record.invite());
            news.add(new Gone(record.id(), ForgettingCodec.inviteOf(invite.inviteKey())));
            outbox.log(
                    "member.forgotten",
                    "member",
                    record.name(),
                    "id",
                    record.id().shortText(),
                    "status",
                    record.status().word());
        }
        if (news.isEmpty()) {
            return;
        }
        keepAddresses(due.stream().map(NodeRecord::id).collect(Collectors.toSet()));
        Set<Gone> all = new HashSet<>(ledger.tombstones().loose());
        all.addAll(news);
        for (Forgotten list : ForgettingCodec.lists(all)) {
            List<Gone> named = ForgettingCodec.isFull(list)
                    ? list.members()
                    : list.members().stream().filter(news::contains).toList();
            if (!named.isEmpty() && intake.hasRoom()) {
                intake.publish(new Forgotten(named));
            }
        }
    }

    /** Otherwise a member would move to the address that it had to leave to one of these. */
    private void keepAddresses(Set<NodeId> leaving) {
        List<Claim> displaced = MeshAddresses.displaced(ledger.view().ipv4Range(), ledger.claims()).stream()
                .filter(claim -> !leaving.contains(claim.node()))
                .toList();
        for (int from = 0; from < displaced.size(); from += AddressesKept.MAX_MEMBERS) {
            SortedMap<NodeId, Integer> attempts = new TreeMap<>();
            displaced
                    .subList(from, Math.min(displaced.size(), from + AddressesKept.MAX_MEMBERS))
                    .forEach(claim -> attempts.put(claim.node(), claim.firstAttempt()));
            intake.publish(new AddressesKept(attempts));
        }
    }
}
