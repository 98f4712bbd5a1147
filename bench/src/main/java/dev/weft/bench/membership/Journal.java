package dev.weft.bench.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** All sightings reported by the nodes of one network, in order of arrival. */
final class Journal {
    private static final int MAX_SIGHTINGS = 5_000_000;
    private static final long POLL_MILLIS = 20;

    private final List<Sighting> sightings = new ArrayList<>();

    synchronized void add(Sighting sighting) {
        if (sightings.size() >= MAX_SIGHTINGS) {
            throw new IllegalStateException("the nodes reported more than " + MAX_SIGHTINGS + " things");
        }
        sightings.add(sighting);
    }

    synchronized int size() {
        return sightings.size();
    }

    /** Returns the sightings added since the journal had the given size. */
    synchronized List<Sighting> since(int size) {
        return List.copyOf(sightings.subList(size, sightings.size()));
    }

    /** Waits until the sightings from index {@code since} on satisfy the condition; returns false on timeout. */
    boolean await(int since, Duration limit, Predicate<List<Sighting>> condition) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        do {
            if (condition.test(since(since))) {
                return true;
            }
            pause(Duration.ofMillis(POLL_MILLIS));
        } while (System.nanoTime() < deadline);
        return condition.test(since(since));
    }

    /** Sleeps while the nodes keep running. */
    static void pause(Duration duration) throws InterruptedException {
        Object nobody = new Object();
        long deadline = System.nanoTime() + duration.toNanos();
        synchronized (nobody) {
            for (long left = deadline - System.nanoTime(); left > 0; left = deadline - System.nanoTime()) {
                nobody.wait(left / 1_000_000, (int) (left % 1_000_000));
            }
        }
    }
}
