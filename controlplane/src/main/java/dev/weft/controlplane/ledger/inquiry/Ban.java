package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.trust.FactHistory;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.ledger.trust.Statement;
import dev.weft.controlplane.routing.Guest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A removal of a person or a machine that goes on applying to newcomers with that tag or in that place. It is the
 * removal of an owners' fact, which an owner states again before it gives the tag or the place knowingly. So whatever
 * gives it while the ban stands was signed without knowledge of the removal.
 */
public record Ban(FactHistory history) {
    public static String ofTag(String tag) {
        return "tag:" + tag;
    }

    /** A whole id would stand for the successor in the key of a fact. */
    public static String ofPlace(NodeId member) {
        return "member:" + member.shortText();
    }

    /** The bans that these terms would meet. */
    public static Stream<String> keysOf(JoinTerms terms) {
        return Stream.concat(
                terms.withoutPredecessor().tags().stream().map(Ban::ofTag),
                terms.predecessor().stream().map(Ban::ofPlace));
    }

    public static Slot slot(String key) {
        return new Slot(FactKind.BAN.stated(), key, null);
    }

    /** Whether the fact is a ban, or the lifting of one. */
    public static boolean isAbout(Slot slot) {
        return slot.equals(slot(slot.key()));
    }

    /** Empty if there is none, or it has been lifted. */
    public static Optional<Ban> of(Ledger ledger, String key) {
        return Optional.of(new Ban(ledger.facts().history(slot(key))))
                .filter(ban ->
                        !ban.history.heads().isEmpty() && ban.history.fields().isEmpty());
    }

    /** The bans that stand, each with the published invites that give its tag or its place. */
    public static Map<Ban, List<Invite>> standing(Ledger ledger) {
        List<Ban> bans = ledger.facts()
                .histories(FactKind.BAN.stated())
                .flatMap(history -> of(ledger, history.key()).stream())
                .toList();
        Map<String, List<Invite>> invites = bans.isEmpty() ? Map.of() : invites(ledger);
        Map<Ban, List<Invite>> standing = new LinkedHashMap<>();
        bans.forEach(ban -> standing.put(ban, invites.getOrDefault(ban.key(), List.of())));
        return standing;
    }

    /** By key. An admission may arrive before its inviter's feed, which lifts a ban ahead of the invite. */
    public static Map<String, List<Invite>> invites(Ledger ledger) {
        Map<String, List<Invite>> invites = new HashMap<>();
        ledger.rights().appointed().stream()
                .flatMap(owner -> ledger.feeds().counting(owner).stream())
                .flatMap(entry -> EventCodec.ownInvite(entry).stream())
                .forEach(invite -> keysOf(invite.terms())
                        .forEach(key -> invites.computeIfAbsent(key, same -> new ArrayList<>())
                                .add(invite)));
        return invites;
    }

    public static boolean isOpen(Ledger ledger, Invite invite, long wallMillis) {
        return invite.expiresAtMillis() >= wallMillis
                && ledger.usesOf(invite) < invite.uses()
                && ledger.withdrawal(invite).isEmpty();
    }

    /** The members that have joined with the invite. */
    public static List<NodeId> joined(Ledger ledger, Invite invite) {
        return ledger.usesOf(invite) == 0
                ? List.of()
                : ledger.trust().invitees(invite.inviteKey()).stream()
                        .filter(ledger.trust()::isMember)
                        .toList();
    }

    public String key() {
        return history.key();
    }

    public boolean isSignedBy(NodeId owner) {
        return removals(history.heads()).anyMatch(entry -> entry.author().equals(owner));
    }

    private static Stream<Entry> removals(List<Statement> statements) {
        return statements.stream().filter(each -> each.stated().isRemoval()).map(Statement::entry);
    }

    /** The members that it applies to. Its signer has withdrawn each invite that it knew, and named who stays. */
    public List<NodeId> intruders(Ledger ledger, Invite invite) {
        List<NodeId> joined = joined(ledger, invite);
        return joined.isEmpty()
                        || removals(history.statements())
                                .flatMap(removal -> EventCodec.all(
                                        ledger.feeds().counting(removal.author()), InviteWithdrawn.class))
                                .anyMatch(withdrawn -> withdrawn.inviteKey().equals(invite.inviteKey()))
                ? List.of()
                : joined;
    }

    /** The guests that were given the tag of this key. */
    public static List<Guest> guests(Ledger ledger, String key) {
        return Guest.all(ledger.view()).filter(guest -> hasTag(guest, key)).toList();
    }

    /** A sentence for each decision that it has met recently, or has yet to undo. */
    Stream<String> conflicts(
            Ledger ledger, List<Invite> invites, Predicate<Entry> isRecent, Function<NodeId, String> names) {
        Entry ban =
                removals(history.heads()).findFirst().orElse(history.newest().entry());
        Predicate<Entry> undoes = entry -> entry.time() > ban.time() && isRecent.test(entry);
        String unaware = " without knowing that " + names.apply(ban.author()) + " had revoked ";
        Stream<String> ofInvites = invites.stream().flatMap(invite -> {
            List<NodeId> intruders = intruders(ledger, invite);
            String subject = invite.terms()
                    .predecessor()
                    .filter(place -> ofPlace(place).equals(key()))
                    .map(names)
                    .orElse(key());
            String deed = names.apply(invite.inviterId()) + " issued the invite " + invite.name() + unaware + subject;
            return intruders.isEmpty()
                    ? ledger.withdrawal(invite).filter(undoes).stream()
                            .map(withdrawal -> deed + ": it is withdrawn, and whoever joined with it is out")
                    : Stream.of(deed + ", and a machine has joined with it. To put it out: weft revoke "
                            + intruders.stream().map(NodeId::toString).collect(Collectors.joining(" ")));
        });
        Stream<String> ofGuests = ledger.facts()
                .histories(Guest.TOPIC.name())
                .filter(_ -> key().startsWith(ofTag("")))
                .filter(guest -> guest.fields().isEmpty()
                        ? removals(guest.heads()).anyMatch(undoes)
                                && guest.statements().stream()
                                        .filter(earlier -> !earlier.stated().isRemoval())
                                        .limit(1)
                                        .anyMatch(last -> hasTag(
                                                last.stated().key(),
                                                last.stated().fields()))
                        : hasTag(guest.key(), guest.fields()))
                .map(guest -> "an owner gave " + key() + " to the guest " + guest.key() + unaware + key()
                        + (guest.fields().isEmpty()
                                ? ": it is removed"
                                : ". To remove it: weft revoke " + guest.key()));
        return Stream.concat(ofInvites, ofGuests);
    }

    private boolean hasTag(String name, Map<String, String> fields) {
        return Guest.TOPIC
                .read(name, fields)
                .filter(guest -> hasTag(guest, key()))
                .isPresent();
    }

    private static boolean hasTag(Guest guest, String key) {
        return guest.tags().stream().map(Ban::ofTag).anyMatch(key::equals);
    }
}
