package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.trust.Trust.Fate;
import org.jspecify.annotations.Nullable;

/**
 * A decision against an owner.
 *
 * @param fate what a revocation leaves of the target
 * @param demotion null for a revocation
 */
record Removal(NodeId target, Fate fate, @Nullable RoleChange demotion) {
    @Nullable
    Entry entry() {
        return demotion == null ? fate.cause() : demotion.entry();
    }
}
