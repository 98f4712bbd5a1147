package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.trust.FactHistory;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.ledger.trust.Statement;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares what the owners have decided with what would count after a change of trust, and works out the entries that
 * keep each decision as it is. They are signed before the change, so no member sees the decision lapse.
 *
 * @param then a {@link Draft} with the change
 */
record Restatements(Ledger now, Ledger then, long wallMillis) {
    /** The entries for the members whose role would rise, by the word for each in {@link Readmissions#decisions}. */
    SortedMap<String, List<Event>> roles() {
        MemberNames names = new MemberNames(now.view());
        SortedMap<String, List<Event>> events = new TreeMap<>();
        for (Member member : now.view().members()) {
            Role role = now.view().owners().roleOf(member);
            boolean changes = then.view()
                    .member(member.id())
                    .filter(MemberNames::isCurrent)
                    .map(then.view().owners()::roleOf)
                    .filter(other -> other.compareTo(role) > 0)
                    .isPresent();
            if (changes && MemberNames.isCurrent(member) && !member.id().equals(now.self())) {
                events.put("role:" + names.of(member.id()), List.of(roleSet(member.id(), role)));
            }
        }
        return events;
    }

    /**
     * A demotion also upholds the member's statements that would return, or they could not be restored. So it does
     * those that count now, or the edits that others have made of them would seem to rest on void ones.
     */
    private RoleSet roleSet(NodeId member, Role role) {
        Stream<Entry> counting = now.facts()
                .histories()
                .flatMap(history -> history.statements().stream())
                .filter(statement ->
                        statement.author().equals(member) && statement.stated().byOwners())
                .map(Statement::entry);
        return RolePlan.roleSet(
                now,
                member,
                role,
                then.rights().history(member),
                Stream.concat(then.facts().restingOn(member).stream(), counting).toList(),
                wallMillis);
    }

    /**
     * The statements that {@link FactKind#closed close} the facts that would return. One that has merely changed is
     * closed too: its earlier form may hold a lost key, and its present form may be a thief's.
     */
    SortedMap<String, List<Event>> removals() {
        MemberNames names = new MemberNames(now.view());
        Map<Slot, Map<String, String>> present = ownersFacts(now);
        SortedMap<String, List<Event>> events = new TreeMap<>();
        ownersFacts(then).forEach((slot, fields) -> {
            Map<String, String> changed = present.get(slot);
            if (!fields.equals(changed)) {
                FactHistory history = then.facts().history(slot);
                FactKind kind = FactKind.of(history.newest().stated());
                events.put(
                        word(slot, names),
                        FactPlan.replacing(
                                slot, kind.closed(Objects.requireNonNullElse(changed, Map.of()), fields), history));
            }
        });

        return events;
    }

    /** Whether the owners' facts or the network's rules would change. */
    boolean differ() {
        return !ownersFacts(now).equals(ownersFacts(then))
                || !Set.copyOf(now.networkRules()).equals(Set.copyOf(then.networkRules()));
    }

    private static Map<Slot, Map<String, String>> ownersFacts(Ledger ledger) {
        Map<Slot, Map<String, String>> facts =
                new TreeMap<>(Comparator.comparing(Slot::topic).thenComparing(Slot::key));
        ledger.view().facts().shelves().forEach((shelf, stated) -> {
            if (shelf.byOwners() && !shelf.topic().equals(FactKind.BAN.stated())) {
                stated.forEach(fact -> facts.put(new Slot(shelf.topic(), fact.key(), null), fact.value()));
            }
        });
        return facts;
    }

    private String word(Slot slot, MemberNames names) {
        String key = slot.key();
        for (Member member : now.view().members()) {
            key = key.replace(member.id() + " ", names.of(member.id()) + ":");
        }
        return (slot.topic().equals(Offer.APPROVED.name()) ? Offer.OFFERED.name() : slot.topic()) + ":" + key;
    }

    /** The network's rules that would lapse, to apply beside those that return: then neither version opens anything. */
    List<Event> lapsingRules(String revoked) {
        List<String> lapsing = new ArrayList<>(now.networkRules());
        lapsing.removeAll(then.networkRules());
        lapsing.replaceAll(text -> RulesText.withSide(text, new RulesText.Side(true, revoked)));
        return RulesPlan.beside(then, lapsing);
    }
}
