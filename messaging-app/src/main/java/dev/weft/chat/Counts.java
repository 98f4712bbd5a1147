package dev.weft.chat;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counters since the daemon started; they survive a failed session. Owner thread only. */
final class Counts {
    private static final String STORE_FAILED = "store.failed";

    private final Map<String, Long> earlier = new TreeMap<>(Map.of(STORE_FAILED, 0L));

    /** The store could not be opened, read or written. */
    void storeFailed() {
        earlier.merge(STORE_FAILED, 1L, Long::sum);
    }

    /** Keeps the counts of a session that has ended. */
    void keep(Session over) {
        addAll(earlier, over);
    }

    /** The totals, including the current session's counts so far. */
    Map<String, Long> with(@Nullable Session current) {
        Map<String, Long> all = new TreeMap<>(earlier);
        if (current != null) {
            addAll(all, current);
        }
        return all;
    }

    private static void addAll(Map<String, Long> to, Session session) {
        session.core().counters().forEach((name, count) -> to.merge(name, count, Long::sum));
        session.network().closures().forEach((reason, count) -> to.merge("closed." + reason, count, Long::sum));
    }
}
