package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.FakeKernel;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Polls that find nothing new end early, and the others act as soon as a whole pass would. */
class QuietPollTest {
    private static final Endpoint FIRST = Endpoint.parse("198.18.0.2:51820");
    private static final Endpoint SECOND = Endpoint.parse("198.18.0.22:51820");

    private final FakeKernel kernel = FakeKernel.withTwoNetworks();
    private final TestAgent agent;
    private DataPath path = DataPath.NONE;

    QuietPollTest(@TempDir Path folder) {
        agent = new TestAgent(kernel.machine(), folder, Set.of());
        agent.pass.paths().onReport(reported -> path = reported.path());
    }

    private void startWithPeer(MemberStatus status) {
        Member peer = LargeViews.current(Worlds.member(2, status)).withEndpoints(List.of(FIRST, SECOND));
        agent.snapshot = Worlds.snapshot(1, agent.snapshot.view().members().get(0), peer);
        agent.run(1);
    }

    private void startWithSession() {
        startWithPeer(MemberStatus.ALIVE);
        kernel.setCounters("wg0", Worlds.key(2), agent.pass.access().epochSeconds(), 1_000, 1_000);
        agent.poll(3);
    }

    private PeerState peer() {
        return Objects.requireNonNull(
                kernel.machine().wireguard("wg0").read().peers().get(Worlds.key(2)));
    }

    private void carry(long receivedBytes, long sentBytes) {
        PeerState peer = peer();
        kernel.setCounters(
                "wg0",
                peer.key(),
                peer.latestHandshakeSeconds(),
                peer.receivedBytes() + receivedBytes,
                peer.sentBytes() + sentBytes);
    }

    private void assertThatPollEndsEarly() {
        InterfaceStatus before = agent.pass.status().status();
        agent.poll(1);
        assertThat(agent.pass.status().status()).isSameAs(before);
    }

    @Test
    void answeredTrafficNeedsNoPassAndHidesNoDrift() {
        startWithSession();
        carry(500, 500);
        assertThatPollEndsEarly();

        carry(500, 500);
        kernel.type("wg set wg0 peer " + Worlds.key(2) + " allowed-ips 0.0.0.0/0");
        agent.poll(1);
        assertThat(peer().allowedIps()).hasSize(2);
    }

    @Test
    void unansweredTrafficIsReportedAfterThreeSeconds() {
        startWithSession();
        carry(0, 500);
        agent.poll(1);
        assertThat(path.quiet()).isEmpty();
        agent.poll(1);
        assertThat(path.quiet()).containsExactly(Role.SECOND);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTRICTING", "ROUTER", "GATEWAY", "EXIT", "EXIT_USER"})
    void machineWithRulesIsNeverAtRest(Role role) {
        agent.run(1).shakeHands(kernel);
        agent.poll(3);
        assertThat(agent.pass.isAtRest()).isTrue();

        agent.assume(Set.of(role)).run(1).shakeHands(kernel);
        agent.poll(3);
        assertThat(agent.pass.paths().core().isAtRest()).isTrue();
        assertThat(agent.pass.isAtRest()).isFalse();
    }

    @Test
    void silentPeerNeedsAPassOnlyForItsNextEndpointOrAnAnswer() {
        startWithPeer(MemberStatus.DEAD);
        agent.poll(50);
        assertThat(peer().allowedIps()).isEmpty();
        Optional<Endpoint> before = peer().endpoint();

        for (int poll = 0; poll < 200 && peer().endpoint().equals(before); poll++) {
            agent.poll(1);
        }
        assertThat(peer().endpoint()).isNotEqualTo(before);
        assertThat(agent.pass.nextLookMillis()).isEqualTo(Long.MAX_VALUE);
        carry(0, PeerState.INITIATION_BYTES);
        assertThatPollEndsEarly();

        kernel.setCounters("wg0", Worlds.key(2), agent.pass.access().epochSeconds(), 92, peer().sentBytes());
        agent.poll(1);
        assertThat(peer().allowedIps()).hasSize(2);
    }
}
