package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Observation.Reason;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Tells from the ledger why this node shows members as suspect or dead, and who is alive only by hearsay. */
final class LedgerEvidence {
    private LedgerEvidence() {}

    /** @param isHeard whether a datagram has just come from the member itself */
    static Map<NodeId, Account> of(View shown, Ledger ledger, Predicate<NodeId> isHeard) {
        Map<NodeId, Account> accounts = new HashMap<>();
        for (Member member : shown.members()) {
            if (member.status() == MemberStatus.SUSPECT || member.status() == MemberStatus.DEAD) {
                ledger.record(member.id())
                        .ifPresent(record -> accounts.put(
                                member.id(), Account.of(member, observation(member, record, ledger.self()))));
            } else if (member.status() == MemberStatus.ALIVE && !isHeard.test(member.id())) {
                accounts.put(
                        member.id(), Account.of(member, Observation.of(member).because(Reason.REPORTED)));
            }
        }
        return accounts;
    }

    private static Observation observation(Member member, NodeRecord record, NodeId self) {
        boolean isAccuser = record.accusers().contains(self);
        List<NodeId> refused = record.refused();
        NodeId witness = member.cause().author();
        Reason reason;
        if (member.status() == MemberStatus.SUSPECT && !isAccuser && !witness.equals(self)) {
            reason = Reason.REPORTED;
        } else if (!refused.isEmpty()) {
            reason = Reason.REFUSED;
            witness = refused.contains(self) ? self : refused.get(0);
        } else if (record.isDeadByOutage()) {
            reason = Reason.OUTAGE;
        } else {
            reason = Reason.SILENT;
            witness = isAccuser ? self : witness;
        }
        return new Observation(member.status(), member.since(), reason, witness);
    }
}
