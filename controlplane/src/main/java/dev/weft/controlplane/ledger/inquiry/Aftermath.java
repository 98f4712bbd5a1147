package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.routing.Guest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a change of trust leaves behind that its signer may not expect. */
public final class Aftermath {
    private static final Set<Integer> DECISIONS = Set.of(
            EventCodec.INVITE_ISSUED,
            EventCodec.INVITE_WITHDRAWN,
            EventCodec.REVOKED,
            EventCodec.ROLE_SET,
            EventCodec.ACCESS_RULES,
            EventCodec.STATED);

    private Aftermath() {}

    /** The names of the open invites that a revoked member has issued or joined with. */
    public static List<String> openInvites(NodeId revoked, LedgerCopy ledger, Instant now) {
        return Invites.open(ledger, now)
                // The invite that it joined with would let it rejoin under another name.
                .filter(item -> item.invite().inviterId().equals(revoked)
                        || item.joined().contains(revoked))
                .map(item -> item.invite().name())
                .toList();
    }

    /** Names those of the guests whose present key one of these owners has signed, and may have kept a copy of. */
    public static Optional<String> guestsOf(Set<NodeId> revoked, LedgerCopy ledger, Stream<Guest> staying) {
        Set<String> signed = ledger.entries().stream()
                .filter(entry -> revoked.contains(entry.author())
                        && !ledger.uncounted().withoutRight().contains(entry))
                .flatMap(entry -> EventCodec.decode(entry, Event.Stated.class).stream())
                .filter(fact -> FactKind.of(fact) == FactKind.GUEST)
                .map(fact -> fact.fields().getOrDefault("key", ""))
                .collect(Collectors.toSet());
        List<String> names = staying.filter(guest -> signed.contains(guest.key().toString()))
                .map(Guest::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("the guests that " + (revoked.size() == 1 ? "it" : "they")
                        + " added or changed stay; to remove them too: weft revoke " + String.join(" ", names));
    }

    /** Says until when a copy of this machine's key keeps its role, if it has one. */
    public static Optional<String> keyOfLeaver(LedgerCopy ledger) {
        return ledger.view()
                .member(ledger.self())
                .filter(Member::admin)
                .map(self -> "this machine's key loses its role when another owner hears of the leave; until then a"
                        + " restored backup of it could still sign, so delete its backups");
    }

    /** Names each member whose cut voids decisions that lie before it, because they are on another branch. */
    public static List<String> lostBranches(LedgerCopy before, LedgerCopy after) {
        Set<Entry> voided = Set.copyOf(after.uncounted().cutOff());
        Map<NodeId, Long> ends =
                after.entries().stream().collect(Collectors.toMap(Entry::author, Entry::sequence, Math::max));
        return before.entries().stream()
                .filter(entry -> DECISIONS.contains(entry.kind()) && voided.contains(entry))
                .filter(entry -> entry.sequence() <= ends.getOrDefault(entry.author(), 0L))
                .map(entry -> before.nameOf(entry.author()))
                .distinct()
                .map(name ->
                        name + " has forked, by a restore or a copy, and a revocation keeps only one branch; what it"
                                + " granted on the other is cancelled, so grant again what should stay")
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
