package dev.weft.agent.path.simulated;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** Virtual time, and what is to happen in it. */
final class Timeline {
    private record Due(long millis, long number, Runnable action) {}

    private final PriorityQueue<Due> queue =
            new PriorityQueue<>(Comparator.comparingLong(Due::millis).thenComparingLong(Due::number));
    private long count;
    long millis;

    void after(long delayMillis, Runnable action) {
        queue.add(new Due(millis + Math.max(0, delayMillis), count++, action));
    }

    void run(long forMillis) {
        long end = millis + forMillis;
        while (!queue.isEmpty() && queue.element().millis <= end) {
            Due next = queue.remove();
            millis = Math.max(millis, next.millis);
            next.action.run();
        }
        millis = end;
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
