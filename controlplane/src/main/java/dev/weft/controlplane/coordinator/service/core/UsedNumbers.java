package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import java.util.Map;

/** Accepts each signed statement once, also from machines that only visit or have ended their session. */
final class UsedNumbers {
    private static final int MAX_MACHINES = LedgerLimits.MAX_MEMBERS;

    private final Map<NodeId, Long> highest = new LruMap<>(MAX_MACHINES);

    /**
     * Notes the number of a statement.
     *
     * @param stored the highest number that the machine's session has recorded, which outlasts a restart
     * @throws RefusedException unless the number is higher than all before
     */
    void use(NodeId node, long number, long stored) throws RefusedException {
        long before = Math.max(stored, highest.getOrDefault(node, Long.MIN_VALUE));
        if (number <= before) {
            throw new RefusedException(
                    Reason.REPLAYED,
                    "machine " + node.shortText() + " has registered with number " + before + " before",
                    before);
        }
        highest.put(node, number);
    }
}
