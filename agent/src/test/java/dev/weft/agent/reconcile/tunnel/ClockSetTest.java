package dev.weft.agent.reconcile.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.wireguard.HandshakeTimes;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
        public long epochSeconds() {
            return Worlds.NOW_SECONDS + millis / 1_000 + setSeconds;
        }
    }

    private final Machine machine = new Machine();
    private final SteadyTime time = new SteadyTime(machine);
    private final HandshakeTimes handshakes = new HandshakeTimes();
    private final QuietWatch quiet = new QuietWatch();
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
        TunnelState shown = TunnelState.of(renewed, Optional.empty(), time.epochSeconds(), time.clockOffsetSeconds());
        assertThat(shown.latestHandshake().orElseThrow().getEpochSecond())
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

    @Test
    void noEndpointIsWrittenToATunnelThatWorks() {
        EndpointTries tries = new EndpointTries();
        DesiredPeer wanted = new DesiredPeer(
                KEY,
                "node2",
                new TreeSet<>(),
                List.of(Endpoint.parse("198.18.0.9:51820"), Endpoint.parse("198.18.0.2:51820")),
                25);
        PeerState before = observe();
        machine.setSeconds = 7_200;
        pass(30);
        assertThat(tries.next(wanted, observe(), time.epochSeconds(), time.monotonicMillis()))
                .isEmpty();
        assertThat(tries.next(wanted, before, machine.epochSeconds(), time.monotonicMillis()))
                .as("an age based on the system clock would have caused a write")
                .isNotEmpty();
    }

    /** Node 2 began the session, and its clock was set back since: what it sends to renew it is not answered. */
    @Test
    void overdueSessionIsRenewedByTheOtherEnd() {
        long renewedAfter = 0;
        for (long second = 0; second < 180 && renewedAfter == 0; second++) {
            if (!overdue().isEmpty()) {
                renewedAfter = second;
            }
            bytes += PING_BYTES;
            pass(1);
        }
        assertThat(renewedAfter).isBetween(OverdueSessions.LOWER_SECONDS, OverdueSessions.HIGHER_SECONDS);

        machine.setSeconds = -600;
        assertThat(overdue()).as("from here it would not be answered either").isEmpty();
        pass(601);
        assertThat(time.isCatchingUp()).as("until the clock has caught up").isFalse();
    }

    @Test
    void anIdleSessionMayEnd() {
        observe();
        quiet.observe(peers(), time.monotonicMillis());
        pass(176);
        assertThat(overdue()).isEmpty();
    }

    private Set<PublicKey32> overdue() {
        View view = Worlds.view(Worlds.member(1, MemberStatus.ALIVE), Worlds.member(2, MemberStatus.ALIVE));
        SortedMap<PublicKey32, PeerState> steady =
                handshakes.steady(peers(), time.epochSeconds(), time.clockOffsetSeconds());
        quiet.observe(steady, time.monotonicMillis());
        return OverdueSessions.of(view, Worlds.key(1), steady, quiet, new IdleTunnels(), time);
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
