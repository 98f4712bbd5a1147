package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Act;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a machine out that was made an owner while somebody else revoked it or withdrew its invite. Such an entry has
 * no effect on an owner, so members enforce it until an owner has revoked the machine.
 *
 * <p>A thief could backdate one. So each admin above a new owner confirms the promotion, which no later entry can take
 * back.
 */
public record UnheardPromotions(Ledger ledger) {
    /** By owner, the entry that puts it out. */
    Map<NodeId, Entry> closings() {
        Map<NodeId, Entry> closings = new TreeMap<>();
        for (NodeId owner : ledger.rights().appointed()) {
            ledger.trust()
                    .closingOfOwner(owner, signer -> !signer.equals(owner) && isUnaware(signer, owner))
                    .ifPresent(closing -> closings.put(owner, closing));
        }
        return closings;
    }

    /** What this node has yet to confirm. */
    public List<Event> confirmations() {
        NodeId self = ledger.self();
        return ledger.rights().appointed().stream()
                .filter(owner -> ledger.rights().may(self, Act.INVITE)
                        && ledger.trust().isMember(owner)
                        && ledger.trust().ancestors(owner).contains(self)
                        && ledger.trust().closingOfOwner(owner, self::equals).isEmpty()
                        && isUnaware(self, owner))
                .<Event>map(UnheardPromotions::confirmation)
                .toList();
    }

    /** Nobody confirms a recovery, or a promotion by version 0.8. */
    private boolean isUnaware(NodeId signer, NodeId owner) {
        return !ledger.reviews().whoHasSigned(confirmation(owner)).containsKey(signer)
                && ledger.rights().appointmentsOf(owner).stream()
                        .limit(1)
                        .anyMatch(appointment -> !appointment.author().equals(signer)
                                && !appointment
                                        .author()
                                        .equals(ledger.recoveryKeys().signer())
                                && EventCodec.decode(appointment) instanceof RoleSet set
                                && (set.isToBeTaken() || set.upheld().contains(RoleSet.OF_NEWCOMER)));
    }

    private static Event.Heard confirmation(NodeId owner) {
        return new Event.Heard(owner.high());
    }
}
