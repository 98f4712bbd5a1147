package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Brings the data plane's verdicts to the core, whose thread must not wait while the kernel is read. */
final class TunnelVerdicts {
    private final Supplier<TunnelReport> source;
    private final Function<TunnelReport, CompletableFuture<Snapshot>> toCore;
    private final Executor thread = Surroundings.current().pool("weft-tunnel-report", 1);
    private CompletableFuture<?> fetching = CompletableFuture.completedFuture(null);

    TunnelVerdicts(Supplier<TunnelReport> source, Function<TunnelReport, CompletableFuture<Snapshot>> toCore) {
        this.source = source;
        this.toCore = toCore;
    }

    /** Completes when the core has them. Callers share a reading that is under way, so nothing queues up. */
    synchronized CompletableFuture<?> fetch() {
        if (fetching.isDone()) {
            fetching = CompletableFuture.supplyAsync(source, thread).thenComposeAsync(toCore, thread);
        }
        return fetching;
    }
}
