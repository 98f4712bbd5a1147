package dev.weft.agent.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody sets the machine's clock while tunnels carry traffic, in virtual time. */
class ClockSetTest {
    private static final PublicKey32 KEY = Worlds.key(2);
    private static final long PING_BYTES = 128;

    /** The machine's clocks: one passes, the other one can be set, too. */
    private static final class Machine implements Clock {
        private long millis = 5_000_000;
        private long setSeconds;

        @Override
        public long monotonicMillis() {
            return millis;
        }

        @Override
        public long wallMillis() {
            return 1_000 * (Worlds.NOW_SECONDS + setSeconds) + millis;
        }
    }

    private final Machine machine = new Machine();
    private final SteadyTime time = new SteadyTime(machine);
    private final HandshakeTimes handshakes = new HandshakeTimes();
    private long reportedSeconds = machine.epochSeconds();
    private long bytes = 1_000;

    @ParameterizedTest
    @ValueSource(longs = {600, 86_400, -600, -86_400})
    void aLiveTunnelStaysUpAndADeadOneDown(long setSeconds) {
        assertThat(observe().hasSession(time.epochSeconds())).isTrue();
        machine.setSeconds = setSeconds;
        pass(100);
        assertThat(observe().hasSession(time.epochSeconds())).isTrue();
        pass(100);
        assertThat(observe().hasSession(time.epochSeconds())).as("200 s old").isFalse();

        reportedSeconds = machine.epochSeconds();
        PeerState renewed = observe();
        assertThat(renewed.hasSession(time.epochSeconds())).isTrue();
        assertThat(renewed.latestHandshakeSeconds() + time.clockOffsetSeconds())
                .as("for people, who read the machine's clock")
                .isEqualTo(reportedSeconds);
        machine.setSeconds = 0;
        pass(10);
        assertThat(observe().hasSession(time.epochSeconds())).isTrue();
    }

    @Test
    void agentStartedAfterAClockChangeTrustsTheTraffic() {
        reportedSeconds -= 3_600;
        assertThat(observe().hasSession(time.epochSeconds())).isFalse();
        bytes += PING_BYTES;
        pass(1);
        assertThat(observe().hasSession(time.epochSeconds())).isTrue();
    }

    private void pass(long seconds) {
        machine.millis += seconds * 1_000;
    }

    private PeerState observe() {
        return Objects.requireNonNull(handshakes
                .steady(peers(), time.epochSeconds(), time.clockOffsetSeconds())
                .get(KEY));
    }

    private SortedMap<PublicKey32, PeerState> peers() {
        SortedMap<PublicKey32, PeerState> peers = new TreeMap<>();
        peers.put(
                KEY,
                new PeerState(
                        KEY,
                        Optional.of(Endpoint.parse("198.18.0.2:51820")),
                        new TreeSet<>(),
                        reportedSeconds,
                        bytes,
                        bytes,
                        25));
        return peers;
    }
}
