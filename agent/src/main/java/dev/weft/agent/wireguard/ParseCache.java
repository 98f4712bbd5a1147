package dev.weft.agent.wireguard;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Caches the parsed values of strings that recur in every round. The cache stays close to the size of the last round.
 *
 * @param <T> the type of a parsed value
 */
final class ParseCache<T> {
    /** The maximum cache size, as a multiple of the lookups in one round. */
    private static final int MAX_ROUNDS = 2;

    private final Function<String, T> reader;
    private final Map<String, T> known = new HashMap<>();
    private int asked;

    ParseCache(Function<String, T> reader) {
        this.reader = reader;
    }

    /** @throws IllegalArgumentException if the reader throws it */
    T of(String text) {
        asked++;
        return known.computeIfAbsent(text, reader);
    }

    /** Clears the cache if too many of its strings went unused in this round. */
    void endRound() {
        if (known.size() > MAX_ROUNDS * asked) {
            known.clear();
        }
        asked = 0;
    }

    int size() {
        return known.size();
    }
}
