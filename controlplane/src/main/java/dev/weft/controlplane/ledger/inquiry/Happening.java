package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTopic;
import java.util.Set;
import java.util.function.Function;

/**
 * What one entry means to a user.
 *
 * @param isRoutine whether agents write such entries by themselves while all is well
 */
record Happening(Set<EntryTopic> topics, boolean isRoutine, Sentence sentence) {
    /** Worded only on demand. It asks for the name of each member or guest that it concerns, shown or not. */
    interface Sentence {
        String with(Function<NodeId, String> names);
    }

    static Happening notable(EntryTopic topic, Sentence sentence) {
        return new Happening(Set.of(topic), false, sentence);
    }

    static Happening routine(EntryTopic topic, Sentence sentence) {
        return new Happening(Set.of(topic), true, sentence);
    }
}
