package dev.weft.controlplane.ledger;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Compares what the owners have decided with what would count after a change of trust, and works out the entries that
 * keep each decision as it is. They are signed before the change, so no member sees the decision lapse.
 */
final class Restatements {
    static final String RULES = "rules";

    private final Ledger now;
    private final Ledger then;
    private final MemberNames names;

    /** @param then see {@link Draft#supposing} */
    Restatements(Ledger now, Ledger then) {
        this.now = now;
        this.then = then;
        this.names = new MemberNames(now.view());
    }

    /**
     * The entries for the members whose role would change, by the word for each in {@link Readmissions#decisions}.
     *
     * @param isKept given the role now and the role then
     */
    SortedMap<String, List<Event>> roles(BiPredicate<Role, Role> isKept) {
        SortedMap<String, List<Event>> events = new TreeMap<>();
        for (Member member : now.view().members()) {
            Role role = now.view().owners().roleOf(member);
            boolean changes = then.view()
                    .member(member.id())
                    .filter(MemberNames::isCurrent)
                    .map(then.view().owners()::roleOf)
                    .filter(other -> other != role && isKept.test(role, other))
                    .isPresent();
            if (changes && MemberNames.isCurrent(member) && !member.id().equals(now.self())) {
                events.put("role:" + names.of(member.id()), List.of(roleSet(member.id(), role)));
            }
        }
        return events;
    }

    private RoleSet roleSet(NodeId member, Role role) {
        RoleSet present = RolePlan.roleSet(now, member, role, then.rights().nextVersion(member));
        if (role == Role.OWNER) {
            return present;
        }
        List<Long> upheld = Stream.concat(present.upheld().stream(), supersededFacts(member))
                .distinct()
                .limit(RoleSet.MAX_UPHELD)
                .sorted()
                .toList();
        return new RoleSet(member, role, present.version(), upheld);
    }

    /**
     * The hashes of the member's statements that lose to a later one now, and would return. Its demotion has to uphold
     * them, or they could not be restored.
     */
    private Stream<Long> supersededFacts(NodeId member) {
        Set<Long> inForce = then.facts().mattering(member, Long.MAX_VALUE);
        return then.feeds().counting(member).stream()
                .filter(entry ->
                        inForce.contains(entry.sequence()) && then.rights().isByOwner(entry))
                .filter(entry -> EventCodec.decode(entry) instanceof Stated stated
                        && stated.byOwners()
                        && stated.version() + 1 < new Slot(stated.topic(), stated.key()).nextVersion(now))
                .map(Entry::shortHash);
    }

    /**
     * The removals of the facts that would return. One that has merely changed goes too: its earlier form may hold a
     * lost key, and its present form may be a thief's.
     */
    SortedMap<String, List<Event>> removals() {
        Map<Slot, Map<String, String>> present = ownersFacts(now);
        SortedMap<String, List<Event>> events = new TreeMap<>();
        ownersFacts(then).forEach((slot, fields) -> {
            if (!fields.equals(present.get(slot))) {
                events.put(word(slot), List.of(stated(slot, Map.of(), slot.nextVersion(then))));
            }
        });
        return events;
    }

    /** The statements that leave every fact exactly as it is. */
    List<Event> facts() {
        Map<Slot, Map<String, String>> present = ownersFacts(now);
        Map<Slot, Map<String, String>> later = ownersFacts(then);
        return Stream.concat(present.keySet().stream(), later.keySet().stream())
                .distinct()
                .filter(slot -> !Objects.equals(present.get(slot), later.get(slot)))
                .<Event>map(slot -> stated(
                        slot,
                        present.getOrDefault(slot, Map.of()),
                        Math.max(slot.nextVersion(now), slot.nextVersion(then))))
                .toList();
    }

    private record Slot(String topic, String key) {
        long nextVersion(Ledger ledger) {
            return ledger.facts().nextVersion(ledger.self(), topic, true, key);
        }
    }

    private static Map<Slot, Map<String, String>> ownersFacts(Ledger ledger) {
        Map<Slot, Map<String, String>> facts =
                new TreeMap<>(Comparator.comparing(Slot::topic).thenComparing(Slot::key));
        ledger.view().facts().shelves().forEach((shelf, stated) -> {
            if (shelf.byOwners()) {
                stated.forEach(fact -> facts.put(new Slot(shelf.topic(), fact.key()), fact.value()));
            }
        });
        return facts;
    }

    private static Stated stated(Slot slot, Map<String, String> fields, long version) {
        return new Stated(slot.topic(), true, slot.key(), version, new TreeMap<>(fields));
    }

    private String word(Slot slot) {
        String key = slot.key();
        for (Member member : now.view().members()) {
            key = key.replace(member.id() + " ", names.of(member.id()) + ":");
        }
        return (slot.topic().equals(Offer.APPROVED.name()) ? Offer.OFFERED.name() : slot.topic()) + ":" + key;
    }

    /** The network's rules that would lapse, to apply beside those that return: then neither version opens anything. */
    List<Event> lapsingRules() {
        List<String> lapsing = new ArrayList<>(networkRules(now));
        lapsing.removeAll(networkRules(then));
        return beside(lapsing);
    }

    /** The network's rules as they are, in place of any that would return. */
    List<Event> rules() {
        List<String> present = networkRules(now);
        if (Set.copyOf(present).equals(Set.copyOf(networkRules(then)))) {
            return List.of();
        }
        String first = then.asNetworkRules(now.self(), present.isEmpty() ? "" : present.get(0));
        List<Event> events = new ArrayList<>(parts(RulesText.replacing(first, then.rulesSinceFork(now.self()))));
        events.addAll(beside(present.stream().skip(1).toList()));
        return events;
    }

    private List<Event> beside(List<String> texts) {
        return texts.stream()
                .<Event>flatMap(text -> parts(then.publishedRules().besideNetworkRules(now.self(), text)).stream())
                .toList();
    }

    private static List<AccessRules> parts(String text) {
        try {
            return RulesText.split(text, 0);
        } catch (IllegalArgumentException e) {
            throw new ControlPlaneException(
                    "the network's rules are too long to be signed again: apply shorter ones first", e);
        }
    }

    /** Trials end by themselves, so they are not kept. */
    private static List<String> networkRules(Ledger ledger) {
        return ledger.rules().stream()
                .filter(rules -> !rules.isTrial() && ledger.founder().equals(Optional.of(rules.author())))
                .map(rules -> RulesText.withoutPlace(rules.text()))
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }
}
