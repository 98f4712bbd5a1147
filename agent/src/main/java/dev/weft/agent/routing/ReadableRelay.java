package dev.weft.agent.routing;

import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import java.util.Optional;

/** Finds a relay that sees a member's packets in the clear, because their tunnel cannot be nested. */
public final class ReadableRelay {
    private ReadableRelay() {}

    /** The one between this node and the member, if there is one. */
    public static Optional<Member> to(NodeId member, Snapshot snapshot) {
        return Optional.ofNullable(snapshot.reach().relays().get(member))
                .filter(relay -> !RelayPorts.canNest(snapshot.view(), snapshot.self(), member, relay))
                .flatMap(snapshot.view()::member);
    }
}
