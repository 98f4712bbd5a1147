package dev.weft.simulator.engine;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.MemoryFeedStore;
import dev.weft.controlplane.feed.Pruning;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Models a node's store as SQLite with a write-ahead log. A process crash loses nothing that was committed; a power
 * loss drops all transactions from some point after the last sync. Transactions are atomic.
 */
public final class SimulatedDisk {
    private final List<Transaction> transactions = new ArrayList<>();
    private int synced;

    private record Transaction(List<Entry> added, List<Pruning> prunings) {}

    public void append(List<Entry> entries, boolean sync) {
        write(entries, List.of(), sync);
    }

    public void write(List<Entry> entries, List<Pruning> prunings, boolean sync) {
        if (!entries.isEmpty() || !prunings.isEmpty()) {
            transactions.add(new Transaction(List.copyOf(entries), List.copyOf(prunings)));
        }
        if (sync) {
            synced = transactions.size();
        }
    }

    /** Simulates a power loss and returns the number of transactions lost. */
    public int losePower(RandomGenerator random) {
        int before = transactions.size();
        int survive = synced + random.nextInt(before - synced + 1);
        transactions.subList(survive, before).clear();
        synced = survive;
        return before - survive;
    }

    /** Simulates a power loss that only synced transactions survive. */
    public void loseWhatIsNotSynced() {
        transactions.subList(synced, transactions.size()).clear();
    }

    /** Reverts the disk to a random earlier state and returns the number of transactions lost. */
    public int rollBack(RandomGenerator random) {
        int before = transactions.size();
        transactions.subList(1 + random.nextInt(before), before).clear();
        synced = transactions.size();
        return before - synced;
    }

    public SimulatedDisk copy() {
        SimulatedDisk copy = new SimulatedDisk();
        copy.transactions.addAll(transactions);
        copy.synced = synced;
        return copy;
    }

    /** Loads the entries and makes them durable, as the real store does when it is opened. */
    public List<Entry> open() {
        synced = transactions.size();
        return load();
    }

    public List<Entry> load() {
        MemoryFeedStore store = new MemoryFeedStore();
        transactions.forEach(transaction -> store.write(transaction.added(), transaction.prunings(), true));
        return store.load();
    }
}
