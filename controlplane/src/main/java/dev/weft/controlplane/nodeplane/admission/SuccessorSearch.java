package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.nodeplane.delivery.ActiveRole;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.PeerDirectory;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Calls the addresses of members that may have been replaced: those whose place an invite offers, and the dead, since
 * this node may have missed that invite. One member that finds a successor is enough, so only the inviter and a node
 * that is alone search quickly.
 */
public final class SuccessorSearch {
    private static final long MIN_GAP_MILLIS = 2_000;

    /** Shorter than {@code weft join} waits. */
    private static final long MAX_GAP_MILLIS = 30_000;

    private static final int GAPS_PER_WAIT = 20;

    /** The gaps of the others are longer by this, times the members that they have. */
    private static final int LEISURE = 30;

    private static final int MAX_MEMBERS_PER_TURN = 4;
    private static final int MAX_ENDPOINTS = 4;

    private final CoreClock clock;
    private final Ledger ledger;
    private final PeerDirectory directory;
    private final LedgerMembership members;
    private final ActiveRole activeRole;
    private final Calling calling;

    private List<Invite> offers = List.of();
    private List<NamedEndpoint> dueNames = List.of();
    private long decisions = -1;
    private boolean wasAlone;
    private long beganAt;
    private long nextAt = Long.MAX_VALUE;
    private int turn;

    public SuccessorSearch(
            CoreClock clock,
            PeerDirectory directory,
            LedgerMembership members,
            ActiveRole activeRole,
            Calling calling) {
        this.clock = clock;
        this.ledger = directory.ledger();
        this.directory = directory;
        this.members = members;
        this.activeRole = activeRole;
        this.calling = calling;
    }

    public void ledgerChanged() {
        List<Invite> before = offers;
        if (decisions != ledger.decisions()) {
            decisions = ledger.decisions();
            offers = ledger.trust().overruled().isEmpty() ? List.of() : unusedOffers();
        }
        boolean isAlone = members.present().isEmpty();
        if (offers.isEmpty() && members.dead().isEmpty()) {
            nextAt = Long.MAX_VALUE;
        } else if (nextAt == Long.MAX_VALUE || isAlone != wasAlone || !before.containsAll(offers)) {
            beganAt = clock.millis();
            nextAt = beganAt + gapMillis();
        }
        wasAlone = isAlone;
    }

    private List<Invite> unusedOffers() {
        return ledger.feeds().authors().stream()
                .filter(ledger.rights()::wasOwner)
                .flatMap(owner -> ledger.feeds().counting(owner).stream())
                .filter(entry -> entry.kind() == EventCodec.INVITE_ISSUED)
                .flatMap(entry -> EventCodec.decode(entry) instanceof Event.InviteIssued issued
                        ? Stream.of(issued.invite())
                        : Stream.<Invite>empty())
                .filter(invite -> invite.terms().predecessor().isPresent()
                        && ledger.usesOf(invite) == 0
                        && ledger.withdrawal(invite).isEmpty())
                .toList();
    }

    private boolean isOpen(Invite invite) {
        return clock.wallMillis() <= invite.expiresAtMillis();
    }

    private long gapMillis() {
        long quick = Math.min(MAX_GAP_MILLIS, Math.max(MIN_GAP_MILLIS, (clock.millis() - beganAt) / GAPS_PER_WAIT));
        return isUrgent() ? quick : quick * LEISURE * members.present().size();
    }

    private boolean isUrgent() {
        return members.present().isEmpty()
                || offers.stream()
                        .anyMatch(invite -> isOpen(invite) && invite.inviterId().equals(ledger.self()));
    }

    public long nextWakeMillis() {
        return nextAt;
    }

    public void wake(long now) {
        if (now < nextAt) {
            return;
        }
        List<NodeId> sought = sought();
        nextAt = sought.isEmpty() && members.dead().isEmpty() ? Long.MAX_VALUE : now + gapMillis();
        for (NodeId member : sought) {
            directory.endpointsOf(member).stream().limit(MAX_ENDPOINTS).forEach(calling::call);
        }
        dueNames = sought.stream()
                .filter(member -> !members.isDead(member))
                .flatMap(member -> ledger.record(member).flatMap(NodeRecord::announced).stream())
                .flatMap(announced -> NamedEndpoint.controlIn(announced.services()).stream())
                .toList();
    }

    /** An invite that has expired may have been used at a member that is out of reach. */
    private List<NodeId> sought() {
        boolean leavesItToOthers = members.metered().contains(ledger.self())
                && !members.unmetered().isEmpty();
        List<NodeId> dead = activeRole.isTaken() && !leavesItToOthers ? members.dead() : List.of();
        List<NodeId> others = new ArrayList<>(dead);
        if (!dead.isEmpty()) {
            vacated(offers.stream()).forEach(others::add);
        }
        Collections.rotate(others, turn++);
        return Stream.concat(vacated(offers.stream().filter(this::isOpen)), others.stream())
                .distinct()
                .limit(isUrgent() ? MAX_MEMBERS_PER_TURN : 1)
                .toList();
    }

    private Stream<NodeId> vacated(Stream<Invite> invites) {
        return invites.flatMap(invite -> invite.terms().predecessor().stream())
                .filter(member -> !ledger.trust().replacements().successors().containsKey(member));
    }

    /** The DNS names of the revoked members of the last turn, once. The agent looks those of the dead up anyway. */
    public List<NamedEndpoint> takeDueNames() {
        List<NamedEndpoint> due = dueNames;
        dueNames = List.of();
        return due;
    }
}
