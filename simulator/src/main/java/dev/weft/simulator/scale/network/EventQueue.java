package dev.weft.simulator.scale.network;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/**
 * A timing wheel with one slot per virtual millisecond, so that scheduling and dequeuing take constant time. Events in
 * the same millisecond run in the order they were scheduled.
 */
public final class EventQueue {
    /** How far ahead the wheel reaches; later events wait in a queue. */
    private static final int SLOTS = 1 << 13;

    private final List<List<Event>> slots = new ArrayList<>(SLOTS);
    private final PriorityQueue<Late> late = new PriorityQueue<>();
    private long now;
    private long lateOrder;
    private long happened;

    /** A scheduled action. */
    interface Event {
        void happen(long now);
    }

    private record Late(long at, long order, Event event) implements Comparable<Late> {
        @Override
        public int compareTo(Late other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    EventQueue() {
        for (int i = 0; i < SLOTS; i++) {
            slots.add(new ArrayList<>(0));
        }
    }

    long now() {
        return now;
    }

    /** How many events have happened. */
    public long happened() {
        return happened;
    }

    void at(long time, Event event) {
        if (time < now) {
            throw new IllegalArgumentException("planned for " + time + ", and it is " + now);
        }
        if (time - now < SLOTS) {
            slot(time).add(event);
        } else {
            late.add(new Late(time, lateOrder++, event));
        }
    }

    /** Runs all events scheduled up to and including {@code end}. */
    void runUntil(long end) {
        while (now <= end) {
            List<Event> due = slot(now);
            // An event may schedule more events for the same millisecond.
            for (int i = 0; i < due.size(); i++) {
                due.get(i).happen(now);
            }
            happened += due.size();
            due.clear();
            now++;
            while (!late.isEmpty() && late.element().at - now < SLOTS) {
                Late next = late.remove();
                slot(next.at).add(next.event);
            }
        }
    }

    private List<Event> slot(long time) {
        return slots.get((int) (time & (SLOTS - 1)));
    }
}
