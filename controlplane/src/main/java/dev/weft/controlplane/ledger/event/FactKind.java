package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.SealedKey;
import dev.weft.controlplane.routing.StrandedGuests;
import dev.weft.controlplane.rules.ReservedNames;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The facts that {@link FactText} has words for. The topics that the agent defines are known here by name only. */
public enum FactKind {
    GUEST(Guest.TOPIC.name(), true, EntryTopic.PHONES),
    OFFER(Offer.OFFERED.name(), false, EntryTopic.ROUTES),
    APPROVAL(Offer.APPROVED.name(), true, EntryTopic.ROUTES),
    NAME(ReservedNames.TOPIC, true, EntryTopic.NAMES),
    RENDEZVOUS(Rendezvous.TOPIC.name(), true, EntryTopic.MACHINES),
    HOST_KEY("ssh-host-key", false, EntryTopic.MACHINES),
    FORWARDING("forwarding", false, EntryTopic.ROUTES),
    STRANDED_GUESTS(StrandedGuests.TOPIC.name(), false, EntryTopic.PHONES),
    GATEWAY(Gateway.TOPIC.name(), false, EntryTopic.PHONES),
    PORT_MAPPING("port-mapping", false, EntryTopic.PHONES),
    SEALED_KEY(SealedKey.TOPIC.name(), false, EntryTopic.BOOKKEEPING),
    TUNNELS("tunnels", false, EntryTopic.BOOKKEEPING),
    UNKNOWN("", false, EntryTopic.BOOKKEEPING);

    private final String stated;
    private final boolean byOwners;
    private final EntryTopic topic;

    FactKind(String stated, boolean byOwners, EntryTopic topic) {
        this.stated = stated;
        this.byOwners = byOwners;
        this.topic = topic;
    }

    /** The kind of a statement. A member's own fact never passes for the owners' fact of the same name. */
    public static FactKind of(Stated fact) {
        return Stream.of(values())
                .filter(kind -> kind.stated.equals(fact.topic()) && kind.byOwners == fact.byOwners())
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** What users find it under. */
    public EntryTopic topic() {
        return topic;
    }

    /**
     * Where two statements about one key meet, if neither knew of the other. The result allows no more than either.
     * Unless the topic has a finer rule, any difference removes the fact.
     *
     * @return no fields if the fact is removed
     */
    public Map<String, String> stricter(String key, Map<String, String> one, Map<String, String> other) {
        if (one.equals(other)) {
            return one;
        }
        return switch (this) {
            case GUEST -> stricter(Guest.TOPIC, Guest::stricter, key, one, other);
            case RENDEZVOUS -> stricter(Rendezvous.TOPIC, Rendezvous::stricter, key, one, other);
            default -> Map.of();
        };
    }

    private static <T> Map<String, String> stricter(
            Topic<T> topic,
            BiFunction<T, T, Optional<T>> rule,
            String key,
            Map<String, String> one,
            Map<String, String> other) {
        try {
            return rule.apply(topic.reader().apply(key, one), topic.reader().apply(key, other))
                    .map(topic.writer())
                    .orElse(Map.of());
        } catch (IllegalArgumentException removedOrUnreadable) {
            return Map.of();
        }
    }

    /** Whether agents state it by themselves while all is well. */
    public boolean isRoutine() {
        return this == GATEWAY || this == PORT_MAPPING || this == SEALED_KEY || this == TUNNELS;
    }
}
