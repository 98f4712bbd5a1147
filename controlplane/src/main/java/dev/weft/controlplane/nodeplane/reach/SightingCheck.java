package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import java.net.Inet4Address;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds out which reports of this node's endpoint still hold. A peer that a new outer address has cut off is as silent
 * as one that sees the announced endpoint, but only the second answers through its direct tunnel.
 */
final class SightingCheck {
    /** Longer than a round trip by a geostationary satellite at each end. */
    static final long MILLIS = 2_500;

    final long endMillis;
    private final Set<NodeId> asked;

    /** The far end of each tunnel that has answered. */
    private final Map<NodeId, Endpoint> answered = new HashMap<>();

    SightingCheck(Set<NodeId> asked, long nowMillis) {
        this.asked = asked;
        endMillis = nowMillis + MILLIS;
    }

    void heard(NodeId peer, Endpoint at) {
        if (asked.contains(peer)) {
            answered.put(peer, at);
        }
    }

    /**
     * A tunnel in a LAN, or in the other address family, says nothing of the outer address. If nobody has answered, the
     * fault may be here.
     */
    boolean disproves(NodeId reporter, Endpoint seen) {
        Endpoint at = answered.get(reporter);
        return at == null
                ? asked.contains(reporter) && !answered.isEmpty()
                : (Contact.isPrivate(at) && !Contact.isPrivate(seen))
                        || (at.address() instanceof Inet4Address) != (seen.address() instanceof Inet4Address);
    }
}
