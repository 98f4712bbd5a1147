package dev.weft.agent.world;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** Virtual time, and what is to happen in it. */
final class Timeline {
    private static final int MAX_AT_ONCE = 1_000_000;

    private record Due(long millis, long number, Runnable action) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return millis == other.millis ? Long.compare(number, other.number) : Long.compare(millis, other.millis);
        }
    }

    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private long count;
    private int atOnce;
    long millis;

    void after(long delayMillis, Runnable action) {
        queue.add(new Due(millis + Math.max(0, delayMillis), count++, action));
    }

    /** Moves on to the next action, and runs it. */
    void step() {
        Due next = queue.poll();
        if (next == null) {
            throw new AssertionError("every thread waits for ever");
        }
        atOnce = next.millis > millis ? 0 : atOnce + 1;
        if (atOnce == MAX_AT_ONCE) {
            throw new AssertionError("time stands still");
        }
        millis = Math.max(millis, next.millis);
        next.action.run();
    }

    /** An action that is pending at most once. */
    final class Alarm {
        private final Runnable action;
        private final BooleanSupplier isHeld;
        private long dueMillis = Long.MAX_VALUE;

        Alarm(Runnable action) {
            this(action, () -> false);
        }

        /** @param isHeld whether it has to wait until it is postponed */
        Alarm(Runnable action, BooleanSupplier isHeld) {
            this.isHeld = isHeld;
            this.action = action;
        }

        void setTo(long atMillis) {
            if (atMillis != dueMillis && atMillis != Long.MAX_VALUE) {
                after(atMillis - millis, () -> {
                    if (dueMillis == atMillis && !isHeld.getAsBoolean()) {
                        cancel();
                        action.run();
                    }
                });
            }
            dueMillis = atMillis;
        }

        /** Keeps an earlier time. */
        void within(long delayMillis) {
            setTo(Math.min(dueMillis, millis + delayMillis));
        }

        void postpone(long byMillis) {
            if (dueMillis != Long.MAX_VALUE) {
                setTo(dueMillis + byMillis);
            }
        }

        void cancel() {
            dueMillis = Long.MAX_VALUE;
        }
    }
}
