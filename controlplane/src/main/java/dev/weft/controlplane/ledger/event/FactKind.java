package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.SealedKey;
import dev.weft.controlplane.routing.StrandedGuests;
import dev.weft.controlplane.rules.ReservedNames;
import java.util.stream.Stream;

/** The facts that {@link FactText} has words for. The topics that the agent defines are known here by name only. */
public enum FactKind {
    GUEST(Guest.TOPIC.name(), true, EntryTopic.PHONES),
    OFFER(Offer.OFFERED.name(), false, EntryTopic.ROUTES),
    APPROVAL(Offer.APPROVED.name(), true, EntryTopic.ROUTES),
    NAME(ReservedNames.TOPIC, true, EntryTopic.NAMES),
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

    /** Whether agents state it by themselves while all is well. */
    public boolean isRoutine() {
        return this == GATEWAY || this == PORT_MAPPING || this == SEALED_KEY || this == TUNNELS;
    }
}
