package dev.weft.controlplane.detector;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** The Fisher–Yates shuffle with a given random source. */
public final class Shuffle {
    private Shuffle() {}

    /**
     * Returns a uniform sample of up to {@code maximum} elements, in random order. The cost depends on the size of the
     * sample, not of the list.
     */
    public static <T> List<T> some(List<T> list, int maximum, RandomGenerator random) {
        // The same shuffle from the front, on a virtual copy that stores only the positions that differ from the list.
        Map<Integer, Integer> moved = new HashMap<>();
        List<T> some = new ArrayList<>();
        for (int next = 0; next < list.size() && some.size() < maximum; next++) {
            int drawn = next + random.nextInt(list.size() - next);
            some.add(list.get(moved.getOrDefault(drawn, drawn)));
            moved.put(drawn, moved.getOrDefault(next, next));
        }
        return some;
    }
}
