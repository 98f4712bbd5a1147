package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.List;

/**
 * Proof that two instances of a node have signed with the same keys: several entries with the same sequence number and
 * the same predecessor. The node's state was cloned or rolled back, or the node is lying.
 *
 * @param member the author of the entries
 * @param sequence their sequence number
 * @param times when each of them was written, by its author's clock; two or more
 */
public record Fork(NodeId member, long sequence, List<Instant> times) {
    public Fork {
        times = List.copyOf(times);
    }
}
