package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.identity.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Gives an owners' fact its sentences in the activity, its line in previews, its merge and its report as a conflict.
 *
 * @param subject what a key stands for, such as "the alias photos"; throws {@link IllegalArgumentException} if invalid
 * @param words the value for people, given the names of members
 * @param stricter where two different values meet; empty if that removes the fact
 * @param command the command that states the fact of a key
 */
public record FactDescription<T>(
        Topic<T> topic,
        UnaryOperator<String> subject,
        BiFunction<T, Function<NodeId, String>, String> words,
        BiFunction<T, T, Optional<T>> stricter,
        UnaryOperator<String> command) {

    String statement(Event.Stated fact, Function<NodeId, String> names) {
        return fact.isRemoval()
                ? "removed " + subject.apply(fact.key())
                : "set " + subject.apply(fact.key()) + " to "
                        + words.apply(topic.reader().apply(fact.key(), fact.fields()), names);
    }

    Map<String, String> merge(String key, Map<String, String> one, Map<String, String> other) {
        return FactKind.stricter(topic, stricter, key, one, other);
    }
}
