package dev.weft.agent.dns;

import java.util.HashMap;
import java.util.Map;

/** Shares out a number of places. Each holder gets two thirds of what the others leave, so none can take them all. */
final class Quota<K> {
    private final Map<K, Integer> held = new HashMap<>();
    private int free;

    Quota(int places) {
        free = places;
    }

    /** Returns false if there is no place for this holder. */
    boolean take(K holder) {
        if (held.getOrDefault(holder, 0) >= 2 * free) {
            return false;
        }
        free--;
        held.merge(holder, 1, Integer::sum);
        return true;
    }

    void release(K holder) {
        free++;
        held.computeIfPresent(holder, (same, count) -> count == 1 ? null : count - 1);
    }
}
