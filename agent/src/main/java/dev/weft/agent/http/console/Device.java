package dev.weft.agent.http.console;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The member or guest for which a link was made, as it was at that time.
 *
 * @param asGuest null for a member
 * @param trusted the machines that are no owners, and that an owner has accepted as able to take the session over
 */
record Device(NodeId id, String name, @Nullable AsGuest asGuest, List<NodeId> trusted) {
    /** What a renewal changes. A renewed guest keeps its id and its address, but may be another phone. */
    record AsGuest(PublicKey32 key, NodeId gateway) {}

    Device {
        trusted = List.copyOf(trusted);
    }

    Device trusting(List<NodeId> machines) {
        return new Device(id, name, asGuest, machines);
    }
}
