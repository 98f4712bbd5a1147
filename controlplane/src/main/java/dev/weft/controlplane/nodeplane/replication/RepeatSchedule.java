package dev.weft.controlplane.nodeplane.replication;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the repeats of a broadcast. A one-hop broadcast misses peers whose datagram is lost, and gossip rounds take
 * a second to reach the last of them. That is fast enough for most entries, but a falsely accused node should show as
 * alive immediately, and this is so rare that sending six times costs nothing.
 *
 * @param <T> the item that is sent
 */
public final class RepeatSchedule<T> {
    /** The delays, counted from the first send. */
    public static final List<Long> REPEAT_DELAYS_MILLIS = List.of(100L, 200L, 300L, 500L, 700L);

    private @Nullable T subject;
    private long sentAt;
    private int next = REPEAT_DELAYS_MILLIS.size();

    /** Starts the schedule for an item that was just sent, replacing the previous item. */
    public void on(T value, long now) {
        subject = value;
        sentAt = now;
        next = 0;
    }

    void stop() {
        subject = null;
        next = REPEAT_DELAYS_MILLIS.size();
    }

    public long nextWakeMillis() {
        return next < REPEAT_DELAYS_MILLIS.size() ? sentAt + REPEAT_DELAYS_MILLIS.get(next) : Long.MAX_VALUE;
    }

    /** The item to send now, if any; overdue repeats are merged into one. */
    public Optional<T> due(long now) {
        if (now < nextWakeMillis()) {
            return Optional.empty();
        }
        while (now >= nextWakeMillis()) {
            next++;
        }
        return Optional.ofNullable(subject);
    }
}
