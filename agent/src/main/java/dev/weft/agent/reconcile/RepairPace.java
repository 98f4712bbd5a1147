package dev.weft.agent.reconcile;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Rate-limits immediate drift repairs. Otherwise a program that undoes every repair would keep itself and the agent
 * busy. Repairs over the limit wait for the slow poll.
 */
final class RepairPace {
    static final int MAX_AT_ONCE = 10;
    static final long WINDOW_MILLIS = 20_000;

    private final Deque<Long> repairs = new ArrayDeque<>(MAX_AT_ONCE);

    /** Whether another repair is allowed now; if so, it is counted. */
    boolean allows(long nowMillis) {
        while (!repairs.isEmpty() && nowMillis - repairs.getFirst() >= WINDOW_MILLIS) {
            repairs.removeFirst();
        }
        if (repairs.size() >= MAX_AT_ONCE) {
            return false;
        }
        repairs.addLast(nowMillis);
        return true;
    }
}
