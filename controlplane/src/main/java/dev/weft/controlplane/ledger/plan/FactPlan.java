package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.FactHistory;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.routing.Guest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Works out the entries that state a fact, or remove it. */
public final class FactPlan {
    private FactPlan() {}

    /** Nothing, if the fact is in force already and nobody disputes it. */
    static <T> List<Event> state(Ledger ledger, TrustChange.State<T> change) {
        Topic<T> topic = change.topic();
        if (topic.byOwners() && !ledger.rights().may(ledger.self(), Act.GOVERN)) {
            throw new ControlPlaneException("only an owner can decide this; 'weft role' lists the owners");
        }
        T value = change.value();
        Map<String, String> fields = value == null ? Map.of() : topic.writer().apply(value);
        Slot slot = new Slot(topic.name(), change.key(), topic.byOwners() ? null : ledger.self());
        FactHistory history = ledger.facts().history(slot);
        boolean isGuest = topic.equals(Guest.TOPIC);
        if (history.fields().equals(fields)
                && !history.isConflict()
                && !(isGuest && ledger.retaggings().suspended().contains(slot.key()))) {
            return List.of();
        }
        if (history.fields().isEmpty() && !fields.isEmpty()) {
            (topic.byOwners() ? Limit.OWNERS_FACTS : Limit.OWN_FACTS).requireRoom(ledger);
            if (topic.byOwners()) {

                Limit.ENTRIES.requireRoom(ledger);
            }
        }
        try {
            return events(
                    slot, fields, false, history, isGuest ? ledger.retaggings().seenByGuest(ledger.self()) : List.of());
        } catch (IllegalArgumentException e) {
            throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The entries that replace all statements of this history, whatever the signer's right. */
    public static List<Event> replacing(Slot slot, Map<String, String> fields, FactHistory history) {
        return events(slot, fields, false, history, List.of());
    }

    /** The same for the outcome of a conflict, which owners go on seeing as one. */
    static List<Event> merging(Slot slot, Map<String, String> fields, FactHistory history) {
        return events(slot, fields, true, history, List.of());
    }

    private static List<Event> events(
            Slot slot, Map<String, String> fields, boolean isMerge, FactHistory history, List<Long> seen) {
        List<Long> named = Stream.concat(seen.stream(), history.toName().stream())
                .limit(Superseding.MAX_REPLACED)
                .toList();
        long version = slot.isPassing() ? history.nextPassingVersion() : history.nextVersion();
        Stated stated = new Stated(slot.topic(), slot.member() == null, slot.key(), version, new TreeMap<>(fields));
        // The names come first, so that no member sees the statement in conflict with what it replaces.
        return slot.isPassing() || history.statements().isEmpty()
                ? List.of(stated)
                : List.of(new Superseding(stated.digest(), named, isMerge), stated);
    }
}
