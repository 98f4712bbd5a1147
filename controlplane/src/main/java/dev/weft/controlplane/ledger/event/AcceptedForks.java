package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Fork;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An owner's word that a member's forks come from restores. It ends their report, and changes nothing about which
 * entries count. A further fork is reported again.
 *
 * @param places the number of each fork, and how many entries have it
 */
public record AcceptedForks(String places) {
    /** The key is the member's id. */
    public static final Topic<AcceptedForks> TOPIC = new Topic<>(
            "accepted-forks",
            true,
            forks -> Map.of("places", forks.places()),
            (key, fields) -> new AcceptedForks(Topic.required(fields, "places")));

    /** @param forks all those of one member */
    public static AcceptedForks of(List<Fork> forks) {
        return new AcceptedForks(forks.stream()
                .map(fork -> fork.sequence() + ":" + fork.times().size())
                .sorted()
                .collect(Collectors.joining(",")));
    }

    /** A thief with an owner's keys must not be able to hide its fork from the other owners. */
    public static boolean isIndependent(NodeId signer, NodeId member, List<NodeId> owners) {
        return !signer.equals(member) || owners.equals(List.of(member));
    }
}
