package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.ledger.trust.Act;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Withdraws the invites of a machine that is put out or leaves, since whoever has the machine may have its tokens. */
final class OpenInvites {
    private static final int MAX_WITHDRAWN = 500;

    private OpenInvites() {}

    /** Nothing that a thief has issued may hold up its revocation, so what does not fit is left open. */
    static List<InviteWithdrawn> withdrawal(Ledger ledger, TrustChange.WithdrawAll all, long wallMillis) {
        if (!ledger.rights().may(ledger.self(), Act.withdrawInviteOf(all.issuer()))) {
            return List.of();
        }
        return Invites.open(ledger.copy(), Instant.ofEpochMilli(wallMillis))
                .map(Invites.Item::invite)
                .filter(invite ->
                        invite.inviterId().equals(all.issuer()) && !all.except().contains(invite.name()))
                .limit(Math.min(MAX_WITHDRAWN, Limit.roomForEntries(ledger) / 2))
                .flatMap(invite -> OwnerInvites.withdrawal(ledger, invite.inviteKey()).stream())
                .toList();
    }

    /**
     * For the machines that a recovery has put out. If a thief had revoked its signer, that could not do it at once.
     */
    static Stream<InviteWithdrawn> afterRecovery(Ledger ledger, long wallMillis) {
        NodeId key = ledger.recoveryKeys().signer();
        return ledger.records().stream()
                .map(NodeRecord::id)
                .filter(node -> ledger.overruledBy(node)
                        .filter(cause -> cause.author().equals(key))
                        .isPresent())
                .flatMap(lost -> withdrawal(ledger, new TrustChange.WithdrawAll(lost, Set.of()), wallMillis).stream());
    }
}
