package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.FactHistory;
import dev.weft.controlplane.ledger.trust.PublishedFacts;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.ledger.trust.Rights;
import dev.weft.controlplane.ledger.trust.Statement;
import dev.weft.controlplane.ledger.trust.Trust;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A decision that may take an access away, whether or not it counts.
 *
 * @param last the entry that completes it
 * @param entries all that a member needs to read it
 */
public record Closing(Entry last, List<Entry> entries) {
    /** What has to be decided again, so that a closing holds although it does not count. */
    public sealed interface Remedy {}

    public record Revoke(NodeId member, long cut) implements Remedy {}

    public record Demote(NodeId member, Role role) implements Remedy {}

    public record Withdraw(Invite invite, List<NodeId> staying) implements Remedy {}

    /** @param isConflict whether it meets a statement that it did not know of */
    public record State(Slot slot, Map<String, String> fields, boolean isConflict) implements Remedy {}

    /** @param text to apply beside the present rules */
    public record Rules(String text) implements Remedy {}

    /** Those among one author's entries that it has not replaced itself. */
    static List<Closing> in(List<Entry> feed, Ledger ledger) {
        Map<List<?>, List<Entry>> bySubject = new LinkedHashMap<>();
        for (Entry entry : feed) {
            switch (EventCodec.decode(entry)) {
                case Revoked revoked
                when revoked.part() == 1 -> bySubject.put(List.of(entry.kind(), revoked.target()), List.of(entry));
                case RoleSet set -> {
                    bySubject.put(List.of(entry.kind(), set.target()), List.of(entry));
                    if (set.role() == Role.OWNER) {
                        // What it has closed in that role stays, also if it was demoted since.
                        bySubject.put(List.of(Role.OWNER, set.target()), List.of(entry));
                    }
                }
                case InviteWithdrawn part ->
                    bySubject
                            .computeIfAbsent(List.of(entry.kind(), part.inviteKey()), key -> new ArrayList<>())
                            .add(entry);
                default -> {}
            }
        }
        return Stream.of(
                        bySubject.values().stream(),
                        PublishedFacts.headsIn(feed).stream()
                                .map(head -> Stream.concat(head.namings().keySet().stream(), Stream.of(head.entry()))
                                        .toList()),
                        feed.stream()
                                .limit(1)
                                .flatMap(
                                        first -> ledger.publishedRules().networkRulesIn(first.author(), feed).stream()))
                .flatMap(some -> some)
                .map(entries -> new Closing(entries.getLast(), entries))
                .toList();
    }

    /** The same, with the entries that show how its author became an owner. */
    Closing after(List<Entry> appointments) {
        return new Closing(
                last, Stream.concat(appointments.stream(), entries.stream()).toList());
    }

    boolean isVoid(Ledger ledger) {
        Rights rights = ledger.rights();
        return !isWithinCut(last, ledger)
                || !(rights.isByOwner(last)
                        || switch (EventCodec.decode(last)) {
                            case Revoked revoked -> rights.permitsAsAdmin(last, Act.revoke(revoked.target()));
                            case InviteWithdrawn _ ->
                                !rights.wasOwner(last.author()) && rights.permitsAsAdmin(last, Act.INVITE);
                            default -> false;
                        });
    }

    /** Whether a sync passes the entry on. */
    public static boolean isWithinCut(Entry entry, Ledger ledger) {
        return ledger.feeds().holds(entry)
                && ledger.feeds()
                        .mayCount(entry, ledger.trust().fate(entry.author()).end());
    }

    /** Whether an admin in its author's place could have decided this. */
    boolean isForAdmins(Remedy remedy, Ledger ledger) {
        NodeId author = last.author();
        return switch (remedy) {
            case Revoke(NodeId member, var _) ->
                (!ledger.rights().wasOwner(member) || new UnheardPromotions(ledger).isUnaware(author, member))
                        && ledger.trust().ancestors(member).contains(author);
            case Withdraw(Invite invite, var _) ->
                invite.inviterId().equals(author)
                        || ledger.trust().ancestors(invite.inviterId()).contains(author);
            default -> false;
        };
    }

    /**
     * Empty if nothing is open that it closes, or an owner has knowingly decided otherwise.
     *
     * @param isKept whether a fact that is no more open now is stated too, so that its name is not free, and an edit
     *     that has yet to arrive meets it
     */
    Optional<Remedy> remedy(Ledger ledger, boolean isKept) {
        return switch (EventCodec.decode(last)) {
            case Revoked revoked
            when ledger.trust().isMember(revoked.target()) || isLowerCut(revoked, ledger) ->
                Optional.of(new Revoke(revoked.target(), revoked.cut()));
            case RoleSet set
            when ledger.trust().isMember(set.target())
                    && set.role().compareTo(ledger.rights().roleOf(set.target())) < 0
                    && !ledger.rights().history(set.target()).names(last) ->
                Optional.of(new Demote(set.target(), set.role()));
            case InviteWithdrawn part -> withdrawal(part, ledger);
            case Event.Stated stated -> statement(stated, ledger, isKept);
            case Event.AccessRules _
            when !ledger.publishedRules().isReplacedByOther(last) ->
                rules().map(RulesText::withoutPlace)
                        .filter(text ->
                                !text.isEmpty() && !ledger.networkRules().contains(text))
                        .map(Rules::new);
            default -> Optional.empty();
        };
    }

    /** It has also put out those whom the machine invited after it. */
    private static boolean isLowerCut(Revoked revoked, Ledger ledger) {
        Trust.Fate fate = ledger.trust().fate(revoked.target());
        return fate.isCut() && revoked.cut() < fate.cut() && ledger.trust().wasAdmin(revoked.target());
    }

    /**
     * Whether it revokes a machine that is out anyway, or has yet to turn up. Nobody settles such a closing, because it
     * is needed again if the other reason becomes void too.
     */
    boolean isDormant(Ledger ledger) {
        return EventCodec.decode(last) instanceof Revoked
                && remedy(ledger, true).isEmpty();
    }

    /** The text as it was signed, if this is one of rules. */
    public Optional<String> rules() {
        return new RulesVersion(entries.stream()
                        .filter(entry -> entry.kind() == last.kind())
                        .toList())
                .text();
    }

    private Optional<Remedy> withdrawal(InviteWithdrawn part, Ledger ledger) {
        List<NodeId> staying = EventCodec.all(entries, InviteWithdrawn.class)
                .flatMap(each -> each.admitted().stream())
                .distinct()
                .toList();
        return ledger.trust()
                .published(part.inviteKey())
                .filter(invite -> !staying.containsAll(ledger.trust().mayUse(invite)))
                .map(invite -> new Withdraw(invite, staying));
    }

    private Optional<Remedy> statement(Event.Stated stated, Ledger ledger, boolean isKept) {
        Slot slot = ledger.facts().slot(last.author(), stated);
        FactHistory history = ledger.facts().history(slot);
        Statement own = new Statement(last, stated, Map.of());
        Map<String, String> fields = FactKind.of(stated).stricter(slot.key(), history.fields(), stated.fields());
        boolean isNew = isKept && FactKind.of(stated) != FactKind.VACATED_NAME;
        // A ban is a removal, so it stands only where one is stated.
        boolean isBanToKeep = isKept
                && stated.isRemoval()
                && (history.heads().isEmpty() || !history.fields().isEmpty());
        if ((history.fields().isEmpty() && !isNew)
                || (FactKind.of(stated) == FactKind.BAN && !isBanToKeep)
                || history.statements().stream().anyMatch(later -> later.replaces(own))) {
            return Optional.empty();
        }
        Set<Long> known = EventCodec.all(entries, Event.Superseding.class)
                .flatMap(naming -> naming.replaced().stream())
                .collect(Collectors.toSet());
        boolean isConflict = !fields.equals(stated.fields())
                || history.heads().stream()
                        .anyMatch(head -> !known.contains(head.entry().shortHash()));
        return fields.equals(history.fields()) && !isNew
                ? Optional.empty()
                : Optional.of(new State(slot, fields, isConflict));
    }
}
