package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a change of trust leaves behind that its signer may not expect. */
public final class Aftermath {
    private Aftermath() {}

    /** The members that are no longer in the view, because their admission has stopped counting. */
    public static List<Member> alsoOut(View before, View after) {
        return before.members().stream()
                .filter(member -> after.member(member.id()).isEmpty())
                .toList();
    }

    /** The names of the open invites that a revoked member has issued or joined with. */
    public static List<String> openInvites(NodeId revoked, LedgerCopy ledger, Instant now) {
        return Invites.of(ledger, now).stream()
                .filter(item -> item.state() == Invites.State.OPEN
                        // The invite that it joined with would let it rejoin under another name.
                        && (item.invite().inviterId().equals(revoked)
                                || item.joined().contains(revoked)))
                .map(item -> item.invite().name())
                .toList();
    }

    /** Warns if the change takes the last owner away. */
    public static Optional<String> noOwner(View before, View after) {
        if (!after.owners().bySeniority().isEmpty()
                || before.owners().bySeniority().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("no owner would be left, so nobody could change the network's rules or roles"
                + (after.owners().isRecoverable() ? " without the recovery phrase" : "")
                + "; 'weft role set NODE owner' makes another");
    }
}
