package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.nodeplane.step.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Stores a core's steps in order. While the store fails, what the node hears waits here, so that it can be enforced all
 * the same. What the node has signed never waits: sent and then forgotten, it would fork the feed.
 */
final class Backlog {
    /** Of entries and prunings. Beyond it nothing is stored until the next start, which fetches it all again. */
    static final int MAX_WAITING = 10_000;

    static final long RETRY_MILLIS = 5_000;

    private final FeedStore store;
    private final Deque<Step> steps = new ArrayDeque<>();
    private int waiting;
    private String failure = "";
    private long retryAt;

    Backlog(FeedStore store) {
        this.store = store;
    }

    /** Why the store is behind; empty if it holds everything. */
    String failure() {
        return failure;
    }

    /** Returns false if the step is signed and was not stored, so that nothing of it may be sent or shown. */
    boolean store(Step step, long now) {
        if (failure.isEmpty() && succeeds(() -> write(step), now)) {
            return true;
        } else if (step.isSigned()) {
            return false;
        } else if (size(step) > 0 && waiting <= MAX_WAITING) {
            steps.add(new Step(step.store(), step.prunings(), step.sync(), false, List.of(), List.of(), false));
            waiting += size(step);
            if (waiting > MAX_WAITING) {
                steps.clear();
                failure += " Too much has happened since to catch up: restart the agent once the disk works.";
            }
        }
        return true;
    }

    /** Stores what waits, if it is time to try. */
    void retry(long now) {
        if (!failure.isEmpty() && now >= retryAt && waiting <= MAX_WAITING && succeeds(this::catchUp, now)) {
            failure = "";
        }
    }

    private void catchUp() {
        while (!steps.isEmpty()) {
            write(steps.getFirst());
            waiting -= size(steps.removeFirst());
        }
        store.tryWrite();
    }

    private void write(Step step) {
        if (step.sync() && size(step) == 0) {
            store.tryWrite();
        } else {
            store.write(step.store(), step.prunings(), step.sync());
        }
    }

    private static int size(Step step) {
        return step.store().size() + step.prunings().size();
    }

    /** @throws StoreException if the store fails in a way that leaves open what it holds */
    private boolean succeeds(Runnable writing, long now) {
        try {
            writing.run();
            return true;
        } catch (StoreException e) {
            failure = String.valueOf(e.getMessage());
            retryAt = now + RETRY_MILLIS;
            return false;
        } catch (RuntimeException e) {
            throw new StoreException("cannot store ledger entries: " + e, e);
        }
    }
}
