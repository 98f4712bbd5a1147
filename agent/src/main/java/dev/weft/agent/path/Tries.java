package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.time.Backoff;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * When and where one search for a session tries next. An initiation is lost if the other end does not know this one
 * yet, and useless if both send one within a round trip, but WireGuard repeats it only after 5 s. So a search begins
 * with a few quick tries, two at each endpoint. Then the endpoints take turns at WireGuard's pace, and the best one's
 * turn doubles each time, so that both ends wait where the other is most likely to appear.
 */
final class Tries {
    /** Long enough for two of WireGuard's initiations. */
    static final long TURN_MILLIS = 11_000;

    static final long MAX_TURN_MILLIS = 300_000;

    /** @param answerMillis how long a handshake in progress is left alone */
    private record Pace(long answerMillis, List<Integer> quickMillis) {}

    /** Its wait is longer than most round trips on earth. */
    private static final Pace OF_FIRST_END = new Pace(450, List.of(150, 500, 1_200, 2_600, 7_000, 15_000, 31_000));

    /** It waits another round trip, so that the first end's try arrives before its own. */
    private static final Pace OF_SECOND_END = new Pace(850, List.of(300, 800, 1_800, 3_600, 9_000, 19_000, 37_000));

    private final Pace pace;
    private final long sinceMillis;
    private final Backoff bestTurns = new Backoff(TURN_MILLIS, MAX_TURN_MILLIS);
    private int made;
    private long progressMillis = Long.MIN_VALUE / 2;
    private long turnEndMillis;

    Tries(boolean isFirstEnd, long nowMillis) {
        pace = isFirstEnd ? OF_FIRST_END : OF_SECOND_END;
        sinceMillis = nowMillis;
        turnEndMillis = nowMillis + TURN_MILLIS;
    }

    long ageMillis(long nowMillis) {
        return nowMillis - sinceMillis;
    }

    boolean areQuick() {
        return made < pace.quickMillis.size();
    }

    void endQuick() {
        made = pace.quickMillis.size();
    }

    /** A message of a handshake has left or arrived. */
    void progressed(long nowMillis) {
        progressMillis = nowMillis;
    }

    /** The endpoint of the try that is due, which then counts as made even if there is none. */
    Optional<Endpoint> take(Supplier<List<Endpoint>> usable, Endpoint present, long nowMillis) {
        long dueMillis = areQuick() ? sinceMillis + pace.quickMillis.get(made) : turnEndMillis;
        if (nowMillis < Math.max(dueMillis, progressMillis + pace.answerMillis)) {
            return Optional.empty();
        }
        List<Endpoint> candidates = usable.get();
        boolean stays = areQuick() && made++ % 2 == 0 && candidates.contains(present);
        int next = (candidates.indexOf(present) + (stays ? 0 : 1)) % Math.max(1, candidates.size());
        turnEndMillis = nowMillis + (next == 0 && !areQuick() ? bestTurns.next() : TURN_MILLIS);
        return candidates.stream().skip(next).findFirst();
    }
}
