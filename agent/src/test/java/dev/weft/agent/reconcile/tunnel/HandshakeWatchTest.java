package dev.weft.agent.reconcile.tunnel;

import static dev.weft.agent.reconcile.Worlds.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HandshakeWatchTest {
    private static final PublicKey32 PEER = key(5);

    @Test
    void aPeerWithoutHandshakeIsAddedAgainAFewTimes() {
        HandshakeWatch watch = new HandshakeWatch(key(1));
        watch.added(Set.of(PEER), 0);
        int attempts = 0;
        for (long now = 0; now < 60_000; now += HandshakeWatch.POLL_MILLIS) {
            attempts += watch.due(peers(0, 0), now).size();
        }
        assertThat(attempts).isEqualTo(7);
        assertThat(watch.isEmpty()).isTrue();
    }

    @Test
    void theTwoSidesTryAtDifferentTimesAndNotWithinALongRoundTrip() {
        assertThat(firstAttempt(1, Map.of(), 0, 0)).isEqualTo(600);
        assertThat(firstAttempt(9, Map.of(), 0, 0)).isEqualTo(1_000);
    }

    @Test
    void aPeerToWhichWireGuardHasSentNothingNewIsAddedAgainSoon() {
        assertThat(firstAttempt(1, peers(0, 0), 0, 0)).isEqualTo(200);
        assertThat(firstAttempt(9, peers(0, 0), 0, 0)).isEqualTo(300);
    }

    @Test
    void aHandshakeEndsTheWatchAndOneUnderWayIsLeftAlone() {
        HandshakeWatch watch = new HandshakeWatch(key(1));
        watch.added(Set.of(PEER), 0);

        assertThat(watch.due(peers(0, 0), 100)).isEmpty();
        assertThat(watch.due(peers(0, 148), 500)).isEmpty();
        assertThat(watch.due(peers(0, 148), 900)).isEmpty();
        assertThat(watch.due(peers(Worlds.NOW_SECONDS, 180), 1_000)).isEmpty();
        assertThat(watch.isEmpty()).isTrue();
    }

    @Test
    void oneWaySessionIsRestarted() {
        assertThat(firstAttempt(1, Map.of(), Worlds.NOW_SECONDS, HandshakeWatch.CROSSED_BYTES))
                .isEqualTo(600);
    }

    private static long firstAttempt(
            int ownKey, Map<PublicKey32, PeerState> before, long handshakeSeconds, long receivedBytes) {
        HandshakeWatch watch = new HandshakeWatch(key(ownKey));
        watch.added(Set.of(PEER), before, 0);
        return LongStream.iterate(100, now -> now < 5_000, now -> now + 100)
                .filter(now ->
                        !watch.due(peers(handshakeSeconds, receivedBytes), now).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theOtherSidesFirstMessageMayStillFollowAnAnswer() {
        HandshakeWatch watch = new HandshakeWatch(key(1));
        watch.added(Set.of(PEER), 0);
        assertThat(watch.due(peers(Worlds.NOW_SECONDS, HandshakeWatch.ANSWER_BYTES), 100))
                .isEmpty();
        assertThat(watch.due(peers(Worlds.NOW_SECONDS, HandshakeWatch.CROSSED_BYTES), 200))
                .isEmpty();
        assertThat(watch.due(peers(Worlds.NOW_SECONDS, HandshakeWatch.CROSSED_BYTES), 700))
                .containsExactly(PEER);
    }

    @Test
    void responseWithoutFurtherTrafficEndsTheWatchSoon() {
        HandshakeWatch watch = new HandshakeWatch(key(1));
        watch.added(Set.of(PEER), 0);
        for (long now = 100; now <= 100 + HandshakeWatch.MAY_CROSS_MILLIS; now += HandshakeWatch.POLL_MILLIS) {
            assertThat(watch.isEmpty()).isFalse();
            assertThat(watch.due(peers(Worlds.NOW_SECONDS, HandshakeWatch.ANSWER_BYTES), now))
                    .isEmpty();
        }
        assertThat(watch.isEmpty()).isTrue();
    }

    @Test
    void aPeerThatIsGoneIsForgotten() {
        HandshakeWatch watch = new HandshakeWatch(key(1));
        watch.added(Set.of(PEER), 0);
        assertThat(watch.due(new TreeMap<>(), 100)).isEmpty();
        assertThat(watch.isEmpty()).isTrue();
    }

    private static SortedMap<PublicKey32, PeerState> peers(long handshakeSeconds, long receivedBytes) {
        return new TreeMap<>(Map.of(
                PEER,
                new PeerState(PEER, Optional.empty(), new TreeSet<>(), handshakeSeconds, receivedBytes, 148, 25)));
    }
}
