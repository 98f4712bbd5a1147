package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.inquiry.Ban;
import dev.weft.controlplane.routing.Guest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Works out the entries that sign a {@link Ban}, lift it, and apply it to what did not know of it. */
final class BanPlan {
    private static final Map<String, String> LIFTED = Map.of("lifted", "yes");

    private BanPlan() {}

    /** A place that an owner has knowingly offered to a successor stays open when only the cut is moved. */
    static List<Event> onPlace(Ledger ledger, NodeRecord member, long wallMillis) {
        String key = Ban.ofPlace(member.id());
        boolean isOffered = ledger.overruledBy(member.id()).isPresent()
                && (ledger.view().successors().containsKey(member.id())
                        || !live(ledger, key, wallMillis).isEmpty());
        return isOffered || member.terms().isEphemeral() ? List.of() : sign(ledger, key, wallMillis);
    }

    /** A guest from which a line of the rules has taken the tag is not to be removed for it. */
    static List<Event> onTag(Ledger ledger, String tag, long wallMillis) {
        String key = Ban.ofTag(tag);
        return Ban.guests(ledger, key).isEmpty() ? sign(ledger, key, wallMillis) : List.of();
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<Event> sign(Ledger ledger, String key, long wallMillis) {
        if (!ledger.view().owners().contains(ledger.self())
                || Ban.of(ledger, key).isPresent()) {
            return List.of();
        }
        List<Event> events = new ArrayList<>();
        live(ledger, key, wallMillis)
                .forEach(invite -> events.addAll(OwnerInvites.withdrawal(ledger, invite.inviteKey())));
        events.addAll(state(ledger, key, Map.of()));
        return events;
    }

    private static List<Invite> live(Ledger ledger, String key, long wallMillis) {
        return Ban.invites(ledger).getOrDefault(key, List.of()).stream()
                .filter(invite -> Ban.isOpen(ledger, invite, wallMillis)
                        || !Ban.joined(ledger, invite).isEmpty())
                .toList();
    }

    /** What an owner signs before it lets somebody in on these terms. */
    static List<Event> lift(Ledger ledger, JoinTerms terms) {
        return Ban.keysOf(terms)
                .filter(key -> Ban.of(ledger, key).isPresent())
                .flatMap(key -> state(ledger, key, LIFTED).stream())
                .toList();
    }

    private static List<Event> state(Ledger ledger, String key, Map<String, String> fields) {
        return FactPlan.replacing(Ban.slot(key), fields, ledger.facts().history(Ban.slot(key)));
    }

    /**
     * Any owner withdraws an open invite. Only the ban's signer puts devices out: if others did, a thief's ban would
     * outlast a recovery under their names.
     */
    static Stream<Event> due(Ledger ledger, long wallMillis) {
        List<Event> events = new ArrayList<>();
        Ban.standing(ledger).forEach((ban, invites) -> {
            boolean isOwn = ban.isSignedBy(ledger.self());
            for (Invite invite : successorLast(ledger, invites)) {
                List<NodeId> intruders = isOwn ? ban.intruders(ledger, invite) : List.of();
                if (!intruders.isEmpty()) {
                    events.addAll(Event.InviteWithdrawn.of(invite.inviteKey(), List.of()));
                    // An owner does not depend on its invite.
                    intruders.stream()
                            .filter(node -> ledger.rights().wasOwner(node) && !node.equals(ledger.self()))
                            .forEach(owner -> events.addAll(Revocation.upTo(
                                    ledger, owner, ledger.feeds().headSequence(owner))));
                } else if (Ban.isOpen(ledger, invite, wallMillis)) {
                    events.addAll(OwnerInvites.withdrawal(ledger, invite.inviteKey()));
                }
            }
            if (isOwn && ban.key().startsWith(Ban.ofTag(""))) {
                Ban.guests(ledger, ban.key())
                        .forEach(guest -> events.addAll(
                                FactPlan.state(ledger, new TrustChange.State<>(Guest.TOPIC, guest.name(), null))));
            }
        });
        return events.stream().distinct();
    }

    /** Were the holder of a place put out first, a second claimant would be a member until the next entry arrives. */
    private static List<Invite> successorLast(Ledger ledger, List<Invite> invites) {
        Collection<NodeId> successors = ledger.view().successors().values();
        return invites.stream()
                .sorted(Comparator.comparing(
                        invite -> invite.terms().predecessor().isPresent()
                                && Ban.joined(ledger, invite).stream().anyMatch(successors::contains)))
                .toList();
    }
}
