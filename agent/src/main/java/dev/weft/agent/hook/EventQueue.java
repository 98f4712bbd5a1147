package dev.weft.agent.hook;

import dev.weft.agent.http.json.EventJson;
import java.util.ArrayList;
import java.util.List;

/**
 * Queues events for the program and schedules its runs. Related events are batched into one run, since a cut cable
 * takes down many members at once.
 */
final class EventQueue {
    static final int MAX_EVENTS = 64;
    /** The delay from the first event to the run that reports it. */
    static final long GATHER_MILLIS = 2_000;
    /** The minimum time between the starts of two runs. */
    static final long MIN_INTERVAL_MILLIS = 10_000;

    private final List<EventJson> waiting = new ArrayList<>();
    private long notBeforeMillis = Long.MIN_VALUE;
    private long dueMillis;
    private long missed;

    /**
     * The input of one run.
     *
     * @param missed how many earlier events were dropped from the full queue
     */
    record Batch(List<EventJson> events, long missed) {}

    /** A full queue keeps the newest events, since they reflect the current state. */
    void add(EventJson event, long nowMillis) {
        if (waiting.isEmpty()) {
            dueMillis = Math.max(nowMillis + GATHER_MILLIS, notBeforeMillis);
        }
        if (waiting.size() == MAX_EVENTS) {
            waiting.remove(0);
            missed++;
        }
        waiting.add(event);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** How much longer the queued events must wait; 0 when the program may run now. */
    long waitMillis(long nowMillis) {
        return Math.max(0, dueMillis - nowMillis);
    }

    /** Drains the queue for a run that starts now. */
    Batch take(long nowMillis) {
        Batch batch = new Batch(List.copyOf(waiting), missed);
        waiting.clear();
        missed = 0;
        notBeforeMillis = nowMillis + MIN_INTERVAL_MILLIS;
        return batch;
    }
}
