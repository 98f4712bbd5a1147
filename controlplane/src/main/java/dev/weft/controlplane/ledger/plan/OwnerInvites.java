package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the invites for owners and for replacements, and withdraws those whose terms can no longer be met. */
final class OwnerInvites {
    private OwnerInvites() {}

    /** An invite, and what its issuer will decide about the machine that joins with it. */
    record Promise(Invite invite, InviteTerms terms) {}

    /** The issuer's promises that no entry of its own has kept yet, and that are not withdrawn. */
    static List<Promise> open(Ledger ledger, NodeId issuer) {
        Map<PublicKey32, Invite> issued = new HashMap<>();
        Map<PublicKey32, Promise> open = new LinkedHashMap<>();
        for (Entry entry : ledger.feeds().counting(issuer)) {
            Event event = EventCodec.decode(entry);
            if (event instanceof InviteIssued(Invite invite)
                    && invite.inviterId().equals(issuer)) {
                issued.put(invite.inviteKey(), invite);
            } else if (event instanceof InviteTerms terms && issued.containsKey(terms.inviteKey())) {
                open.put(terms.inviteKey(), new Promise(issued.get(terms.inviteKey()), terms));
            } else if (event instanceof TermsMet met) {
                open.remove(met.inviteKey());
            }
        }
        return open.values().stream()
                .filter(promise -> ledger.withdrawal(promise.invite()).isEmpty())
                .toList();
    }

    /** For an owner that is about to lose its role: withdraws the invites that would need another signature of it. */
    static List<Event> withdrawalsOf(Ledger ledger, NodeId owner) {
        return withdrawals(
                ledger,
                open(ledger, owner).stream()
                        .filter(promise -> promise.terms().owner()
                                || promise.invite().terms().predecessor().isEmpty()));
    }

    /** Withdraws the unused invites for a member's place, since only one machine can have it. */
    static List<Event> withdrawalsFor(Ledger ledger, NodeId replaced) {
        return withdrawals(
                ledger,
                ledger.records().stream()
                        .filter(issuer -> ledger.rights().wasOwner(issuer.id()))
                        .flatMap(issuer -> open(ledger, issuer.id()).stream())
                        .filter(promise ->
                                replaced.equals(promise.terms().replaces()) && ledger.usesOf(promise.invite()) == 0));
    }

    private static List<Event> withdrawals(Ledger ledger, Stream<Promise> promises) {
        return promises.<Event>flatMap(
                        promise -> withdrawal(ledger, promise.invite().inviteKey()).stream())
                .toList();
    }

    /** The entries that withdraw an invite, and leave in those who have joined with it. */
    static List<InviteWithdrawn> withdrawal(Ledger ledger, PublicKey32 inviteKey) {
        return InviteWithdrawn.of(
                inviteKey,
                ledger.records().stream()
                        .filter(record -> record.invite() != null
                                && record.invite().inviteKey().equals(inviteKey))
                        .map(NodeRecord::id)
                        .toList());
    }
}
