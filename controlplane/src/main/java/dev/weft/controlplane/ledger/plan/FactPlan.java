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
import dev.weft.controlplane.ledger.trust.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Works out the entries that state a fact, or remove it. */
public final class FactPlan {
    private FactPlan() {}

    /** Nothing, if the fact is in force already and nobody disputes it. */
    static <T> List<Event> state(Ledger ledger, TrustChange.State<T> change, long wallMillis) {
        Topic<T> topic = change.topic();
        if (topic.byOwners() && !ledger.rights().may(ledger.self(), Act.GOVERN)) {
            throw new ControlPlaneException("only an owner can decide this; 'weft role' lists the owners");
        }
        T value = change.value();
        Map<String, String> fields = value == null ? Map.of() : topic.writer().apply(value);
        Slot slot = new Slot(topic.name(), change.key(), topic.byOwners() ? null : ledger.self());
        FactHistory history = ledger.facts().history(slot);
        if (history.fields().equals(fields) && !history.isConflict()) {
            return List.of();
        }
        if (history.fields().isEmpty() && !fields.isEmpty()) {
            (topic.byOwners() ? Limit.OWNERS_FACTS : Limit.OWN_FACTS).requireRoom(ledger, wallMillis);
            if (topic.byOwners()) {
                Limit.DECISIONS.requireRoom(ledger, wallMillis);
                Limit.ENTRIES.requireRoom(ledger, wallMillis);
            }
        }
        try {
            return replacing(slot, fields, history);
        } catch (IllegalArgumentException e) {
            throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The entries that replace all statements of these histories, whatever the signer's right. */
    public static List<Event> replacing(Slot slot, Map<String, String> fields, FactHistory... histories) {
        return events(slot, fields, false, List.of(histories), List.of());
    }

    /**
     * The same for the outcome of a conflict, which owners go on seeing as one.
     *
     * @param released a party to the conflict that no longer counts, and may be the only one
     */
    static List<Event> merging(Slot slot, Map<String, String> fields, FactHistory history, Statement... released) {
        return events(slot, fields, true, List.of(history), List.of(released));
    }

    private static List<Event> events(
            Slot slot,
            Map<String, String> fields,
            boolean isMerge,
            List<FactHistory> histories,
            List<Statement> released) {
        long version =
                histories.stream().mapToLong(FactHistory::nextVersion).max().orElseThrow();
        Stated stated = new Stated(slot.topic(), slot.member() == null, slot.key(), version, new TreeMap<>(fields));
        // The oldest are those that checkpoints keep. Naming them lets the statements in between be released.
        List<Long> replaced = Stream.concat(
                        Stream.concat(
                                histories.stream().flatMap(history -> history.heads().stream()), released.stream()),
                        histories.stream()
                                .flatMap(history -> history.statements().stream())
                                .sorted(Comparator.comparingLong(
                                        statement -> statement.stated().version())))
                .map(statement -> statement.entry().shortHash())
                .distinct()
                .limit(Superseding.MAX_REPLACED)
                .toList();
        // The names come first, so that no member sees the statement in conflict with what it replaces.
        return replaced.isEmpty()
                ? List.of(stated)
                : List.of(new Superseding(stated.digest(), replaced, isMerge), stated);
    }
}
