package dev.weft.simulator.engine;

import java.util.PriorityQueue;

/** A virtual clock and its event queue. */
public final class Schedule {
    private final PriorityQueue<Planned> queue = new PriorityQueue<>();
    private final Trace trace;
    private long now;
    private long planned;
    private long events;

    /** A scheduled event. Simultaneous events run in the order they were scheduled. */
    private record Planned(long at, long order, Runnable action) implements Comparable<Planned> {
        @Override
        public int compareTo(Planned other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    public Schedule(Trace trace) {
        this.trace = trace;
    }

    public long now() {
        return now;
    }

    public long events() {
        return events;
    }

    public void in(long delayMillis, Runnable action) {
        queue.add(new Planned(now + delayMillis, planned++, action));
    }

    public void runUntil(long end) {
        while (!queue.isEmpty() && queue.peek().at() <= end) {
            Planned next = queue.poll();
            now = next.at();
            events++;
            trace.add(now);
            next.action().run();
        }
        now = end;
    }
}
