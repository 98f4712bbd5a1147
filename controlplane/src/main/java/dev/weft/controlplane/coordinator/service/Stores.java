package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.service.core.Effects;
import dev.weft.controlplane.coordinator.service.core.Effects.Saved;
import dev.weft.controlplane.feed.AgeFile;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.Pruning;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.AgeClock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Persists the core's state. Data that cannot be written is buffered and retried; the buffer does not grow, because the
 * core accepts nothing new in the meantime.
 */
final class Stores implements AutoCloseable {
    private static final long RETRY_MILLIS = 2_000;

    private final FeedStore ledger;
    private final RegistrationStore registrations;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<NodeId, Pruning> prunings = new LinkedHashMap<>();
    private final Map<NodeId, Saved> machines = new LinkedHashMap<>();
    private String failure = "";
    private long checkAt;
    private Runnable saveAge = () -> {};

    Stores(FeedStore ledger, RegistrationStore registrations) {
        this.ledger = ledger;
        this.registrations = registrations;
    }

    void keep(AgeClock clock, AgeFile file) {
        saveAge = () -> file.saveIfDue(clock);
    }

    /**
     * Writes a step's data.
     *
     * @return the problem that prevents writing; empty if there is none
     */
    String write(Effects.Step step, long now) {
        entries.addAll(step.entries());
        step.prunings().forEach(pruning -> prunings.put(pruning.author(), pruning));
        machines.putAll(step.registrations());
        boolean isDue = now >= checkAt;
        if ((step.isToBeStored() && failure.isEmpty()) || isDue) {
            checkAt = now + RETRY_MILLIS;
            failure = flush();
            if (failure.isEmpty() && isDue) {
                saveAge.run();
                failure = ledger.maintain();
            }
        }
        return failure;
    }

    private String flush() {
        try {
            // Not synced: after a power failure, the machines upload whatever is missing.
            ledger.write(List.copyOf(entries), List.copyOf(prunings.values()), false);
            entries.clear();
            prunings.clear();
            registrations.write(machines);
            machines.clear();
            return "";
        } catch (StoreException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public void close() {
        try (ledger) {
            registrations.close();
        }
    }
}
