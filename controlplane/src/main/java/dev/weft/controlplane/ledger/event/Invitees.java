package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An inviter's word that these nodes have joined. The time of an admission is the newcomer's own word, so nothing else
 * tells a member from the finder of an expired token. It has no effect on who is a member.
 */
public final class Invitees {
    /** So few that the entry fits into an introduction, beside an admission. */
    public static final int MAX_PER_STATEMENT = 8;

    public static final Topic<List<NodeId>> TOPIC = new Topic<>(
            "invitees",
            false,
            ids -> Map.of("members", ids.stream().map(NodeId::toString).collect(Collectors.joining(","))),
            (key, fields) -> Stream.of(Topic.required(fields, "members").split(",", -1))
                    .map(NodeId::parse)
                    .toList());

    private Invitees() {}

    /** Those whose joining the entry confirms, by this fact or as a {@link Event.TermsMet}. */
    public static List<NodeId> confirmedBy(Entry entry) {
        return EventCodec.decode(entry, Event.Stated.class)
                .filter(fact -> FactKind.of(fact) == FactKind.INVITEES)
                .flatMap(fact -> TOPIC.read(fact.key(), fact.fields()))
                .or(() -> EventCodec.decode(entry, Event.TermsMet.class).map(met -> List.of(met.invitee())))
                .orElse(List.of());
    }
}
