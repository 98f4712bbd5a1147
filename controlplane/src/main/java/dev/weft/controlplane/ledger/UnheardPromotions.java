package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Act;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                    .closingOfOwner(owner, entry -> !entry.author().equals(owner) && binds(entry, owner))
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
                        && ledger.trust()
                                .closingOfOwner(owner, entry -> entry.author().equals(self))
                                .isEmpty()
                        && isUnaware(self, owner))
                .<Event>map(UnheardPromotions::confirmation)
                .toList();
    }

    /** An owner needs no backdating, and its withdrawal lists those whom it knows as staying. */
    private boolean binds(Entry closing, NodeId owner) {
        return ledger.rights().isByOwner(closing)
                ? closing.kind() == EventCodec.INVITE_WITHDRAWN
                        && appointer(owner).isPresent()
                : isUnaware(closing.author(), owner);
    }

    boolean isUnaware(NodeId signer, NodeId owner) {
        return ledger.reviews().signed(confirmation(owner)).map(Entry::author).noneMatch(signer::equals)
                && appointer(owner).filter(other -> !other.equals(signer)).isPresent();
    }

    /** Empty for a recovery and for a promotion by version 0.8, which hold in any case. */
    private Optional<NodeId> appointer(NodeId owner) {
        return ledger.rights().appointmentsOf(owner).stream()
                .findFirst()
                .filter(appointment -> EventCodec.decode(appointment) instanceof RoleSet set && set.saysWhen())
                .map(Entry::author)
                .filter(author -> !author.equals(ledger.recoveryKeys().signer()));
    }

    private static Event.Heard confirmation(NodeId owner) {
        return new Event.Heard(owner.high());
    }
}
