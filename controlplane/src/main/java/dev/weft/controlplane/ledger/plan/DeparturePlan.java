package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.inquiry.Departure;
import dev.weft.controlplane.ledger.trust.Act;
import java.util.List;

/**
 * Works out what a remaining owner signs so that the key of an admin or an owner that has left can decide nothing more.
 * The leave cannot do that by itself: a copy of the key could sign one under an old number, and so void what it had
 * closed.
 */
public final class DeparturePlan {
    private DeparturePlan() {}

    /** What this node has yet to sign. */
    public static List<TrustChange> due(Ledger ledger) {
        return !ledger.rights().may(ledger.self(), Act.GOVERN)
                ? List.of()
                : ledger.records().stream()
                        .filter(record -> record.isAdmin()
                                && record.status() == MemberStatus.LEFT
                                && !ledger.feeds().isCatchingUp(record.id()))
                        .<TrustChange>map(record -> new TrustChange.Retire(record.id()))
                        .toList();
    }

    /** A demotion, which leaves all as it is. Where that is impossible, or would uphold too much, a revocation. */
    static List<Event> events(Ledger ledger, NodeRecord member, long wallMillis) {
        Entry leave = Departure.of(ledger, member.id()).map(Departure::leave).orElse(null);
        if (leave == null || !member.isAdmin() || member.status() != MemberStatus.LEFT) {
            return List.of();
        }
        if (new Departure(leave).laterDecisions(ledger).isEmpty()) {
            try {
                return new RolePlan(ledger, member, Role.MEMBER, wallMillis).events();
            } catch (ControlPlaneException beyondALimit) {
                // The revocation below takes its place.
            }
        }
        Cut end = ledger.feeds()
                .exactCutOfHeld(leave.author(), entry -> entry.time() <= leave.time(), Revocation::toName)
                .orElseThrow();
        return new RevocationPlan(ledger, leave.author(), end, wallMillis).events(Readmissions.NONE, true);
    }
}
