package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.Optional;

/**
 * Checks that the first member contacted by a new node makes against its own clock and ledger. The ledger's rules trust
 * the new node's timestamp; these checks keep out any node whose invite has expired or is used up.
 */
final class AdmissionCheck {
    private AdmissionCheck() {}

    /** The reason for refusing the node; empty if it is admitted. */
    static String refusal(Ledger ledger, Entry admission, long wallMillis) {
        Event event = EventCodec.decode(admission);
        if (!(event instanceof Admission joining)) {
            return event instanceof Event.Genesis && !ledger.isFounded() ? "" : "no-admission";
        }
        Invite invite = joining.invite();
        if (!invite.network().equals(ledger.network())) {
            return "foreign-network";
        }
        if (wallMillis > invite.expiresAtMillis()) {
            return "invite-expired";
        }
        if (ledger.withdrawal(invite).isPresent()) {
            return "invite-withdrawn";
        }
        if (ledger.usesOf(invite) >= invite.uses()) {
            return "invite-used-up";
        }
        return "";
    }

    /**
     * The entry that voids the admission: a revocation of the inviter, or an earlier admission that used up the invite.
     */
    static Optional<Entry> overruling(Ledger ledger, Entry admission) {
        return EventCodec.decode(admission) instanceof Admission joining
                ? ledger.overruledBy(joining.invite().inviterId()).or(() -> ledger.usedUpBefore(admission))
                : Optional.empty();
    }

    static Optional<PublicKey32> controlKey(Entry admission) {
        return EventCodec.decode(admission) instanceof Admission joining
                ? Optional.of(joining.controlKey())
                : Optional.empty();
    }
}
