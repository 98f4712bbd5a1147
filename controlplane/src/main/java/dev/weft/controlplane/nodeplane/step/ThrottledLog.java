package dev.weft.controlplane.nodeplane.step;

import dev.weft.controlplane.collection.LruMap;

/** Limits a recurring event to one log line a minute: a rejected node retries every second for as long as it runs. */
public final class ThrottledLog {
    public static final long REPEAT_INTERVAL_MILLIS = 60_000;

    /** Maximum events whose last log time is tracked. */
    private static final int MAX_REMEMBERED = 256;

    private final CoreClock clock;
    private final LruMap<String, Long> loggedAt = new LruMap<>(MAX_REMEMBERED);

    public ThrottledLog(CoreClock clock) {
        this.clock = clock;
    }

    /** Whether the event should be logged now. */
    public boolean isDue(String what) {
        Long last = loggedAt.get(what);
        if (last != null && clock.millis() - last < REPEAT_INTERVAL_MILLIS) {
            return false;
        }
        loggedAt.put(what, clock.millis());
        return true;
    }
}
