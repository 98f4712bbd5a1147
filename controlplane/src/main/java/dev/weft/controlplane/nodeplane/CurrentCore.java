package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.time.Moment;
import java.util.function.Supplier;

/** A node's core. One that has signed what cannot be stored gives way to a {@link NodeCore#successor}. */
final class CurrentCore implements Supplier<NodeCore> {
    private final Supplier<Ledger> stored;
    private volatile NodeCore core;

    /** @param stored loads the ledger from the store */
    CurrentCore(NodeCore first, Supplier<Ledger> stored) {
        this.core = first;
        this.stored = stored;
    }

    @Override
    public NodeCore get() {
        return core;
    }

    void replace(String storeFailure, Supplier<Moment> time) {
        core = core.successor(stored.get(), storeFailure, time.get());
    }
}
