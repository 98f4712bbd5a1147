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
 *
 * <p>On a slow path, a quick try cuts short a handshake that would have succeeded, and may leave the peer with a
 * session that only it has. So once a try has cut one of the peer's short, each gets time for the slowest round trip,
 * and the second end yields to the first.
 */
final class Tries {
    /** Long enough for two of WireGuard's initiations. */
    static final long TURN_MILLIS = 11_000;

    static final long MAX_TURN_MILLIS = 300_000;

    /** Longer than a round trip through a relay whose legs take 2 s each. */
    static final long SLOW_MILLIS = 4_500;

    /** Enough for a try of each end on the slowest path. If answers help no sooner, they may not get there at all. */
    static final long MAX_YIELD_MILLIS = 3 * SLOW_MILLIS;

    private static final long LONG_AGO = Long.MIN_VALUE / 2;
    private static final long NEVER = Long.MAX_VALUE;

    /** @param answerMillis how long a handshake in progress is left alone */
    private record Pace(long answerMillis, List<Integer> quickMillis) {}

    /** Its wait is longer than most round trips on earth. */
    private static final Pace OF_FIRST_END = new Pace(450, List.of(150, 500, 1_200, 2_600, 7_000, 15_000, 31_000));

    /** It waits another round trip, so that the first end's try arrives before its own. */
    private static final Pace OF_SECOND_END = new Pace(850, List.of(300, 800, 1_800, 3_600, 9_000, 19_000, 37_000));

    private final boolean isFirstEnd;
    private final Pace pace;
    private final long sinceMillis;
    private final Backoff bestTurns = new Backoff(TURN_MILLIS, MAX_TURN_MILLIS);
    private int made;
    private long progressMillis = LONG_AGO;
    private long turnEndMillis;

    /** When a try first cut a handshake of the peer short. */
    private long slowSinceMillis = NEVER;

    /** The last quick try since then. */
    private long slowTryMillis = LONG_AGO;

    Tries(boolean isFirstEnd, long nowMillis) {
        this.isFirstEnd = isFirstEnd;
        pace = isFirstEnd ? OF_FIRST_END : OF_SECOND_END;
        sinceMillis = nowMillis;
        turnEndMillis = nowMillis + TURN_MILLIS;
    }

    /** A path stays slow when its search begins anew amid the quick tries. */
    void follow(Tries earlier) {
        if (earlier.areQuick()) {
            slowSinceMillis = earlier.slowSinceMillis;
            slowTryMillis = earlier.slowTryMillis;
        }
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

    /** Whether a try that cuts the peer's handshake short should go to where that came from. */
    boolean staysWithPeer(long nowMillis) {
        return areQuick() && nowMillis - MAX_YIELD_MILLIS < slowSinceMillis;
    }

    /**
     * The endpoint of the try that is due, which then counts as made even if there is none.
     *
     * @param isAnswering whether this end has answered a handshake of the peer, which may still succeed
     */
    Optional<Endpoint> take(Supplier<List<Endpoint>> usable, Endpoint present, boolean isAnswering, long nowMillis) {
        if (nowMillis < Math.max(dueMillis(isAnswering), progressMillis + pace.answerMillis)) {
            return Optional.empty();
        }
        if (areQuick() && (isAnswering || slowSinceMillis != NEVER)) {
            slowSinceMillis = Math.min(slowSinceMillis, nowMillis);
            slowTryMillis = nowMillis;
        }
        List<Endpoint> candidates = usable.get();
        boolean stays = areQuick() && made++ % 2 == 0 && candidates.contains(present);
        int next = (candidates.indexOf(present) + (stays ? 0 : 1)) % Math.max(1, candidates.size());
        turnEndMillis = nowMillis + (next == 0 && !areQuick() ? bestTurns.next() : TURN_MILLIS);
        return candidates.stream().skip(next).findFirst();
    }

    private long dueMillis(boolean isAnswering) {
        if (!areQuick()) {
            return turnEndMillis;
        } else if (isAnswering && isFirstEnd) {
            // If the handshakes have crossed, both WireGuards would repeat theirs together again.
            return sinceMillis;
        }
        return Math.max(
                sinceMillis + pace.quickMillis.get(made),
                slowTryMillis + (isAnswering ? MAX_YIELD_MILLIS : SLOW_MILLIS));
    }
}
