package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.reach.TunnelProbes;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the probes say of a tunnel, against what it does. Both nodes are passive, as under a coordinator. */
class TunnelProbesTest {
    private final VirtualMesh mesh = new VirtualMesh(3, 2, 0);
    private final SimulatedNode one = mesh.nodes.get(0);
    private final SimulatedNode other = mesh.nodes.get(1);

    @BeforeEach
    void connect() {
        mesh.bootAll();
        mesh.run(5_000);
        mesh.nodes.forEach(node -> mesh.setPassive(node, true));
        mesh.tunnel(one, other, true);
        see();
        mesh.run(2_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {800, 1_200, 1_800, 2_000, 3_000})
    void aTunnelThatBecomesSlowIsNeverSilentAndShowsItsRoundTrip(long millis) {
        mesh.putFarAway(other, millis / 2);
        for (long passed = 0; passed < 3 * TunnelProbes.PERIOD_MILLIS; passed += 250) {
            mesh.run(250);
            assertThat(probe().isSilent()).isFalse();
        }
        assertThat(probe().roundTripMillis().orElseThrow()).isBetween(millis, millis + 20);
    }

    @Test
    void aSlowTunnelThatBreaksIsSilentUntilItWorksAgain() {
        mesh.putFarAway(other, 1_000);
        mesh.run(60_000);
        mesh.tunnel(one, other, false);
        mesh.run(70_000);
        assertThat(probe().isSilent()).isTrue();
        // More probes than are awaited.
        mesh.run(70_000);

        mesh.tunnel(one, other, true);
        mesh.run(13_000);
        assertThat(probe().isSilent()).isFalse();
    }

    @Test
    void onlyAnswersAfterAReportedDeathShowThatTheAgentRuns() {
        see(other.id);
        assertThat(probe().isSinceDeath()).isTrue();
        assertThat(probe().roundTripMillis()).isEmpty();
        mesh.run(1_000);
        assertThat(probe().roundTripMillis()).isPresent();

        mesh.losePower(other);
        mesh.run(16_000);
        assertThat(probe().isSilent()).isTrue();
        assertThat(one.core().reachability().reach().silent())
                .as("tunnels to give up")
                .isEmpty();

        see();
        assertThat(probe().isSilent()).as("once it is reported alive").isFalse();
    }

    @Test
    void agentOfADeadMemberIsAskedAsSoonAsItsTunnelAnswersAgain() {
        mesh.tunnel(one, other, false);
        see(Set.of(other.id), other.id);
        mesh.runUntil(() -> probe().unansweredProbes() > TunnelProbe.BLOCKED_PROBES, 60_000);
        mesh.run(1_000);

        mesh.tunnel(one, other, true);
        see(other.id);
        mesh.run(1_000);

        assertThat(probe().unansweredProbes()).isZero();
    }

    @Test
    void anIndirectTunnelIsProbedAlthoughNoRelayOffersToCarryIt() {
        TreeSet<NodeId> peer = new TreeSet<>(Set.of(other.id));
        mesh.see(one, new DataPath(new TreeMap<>(), peer, peer, new TreeSet<>(), 0, Set.of(), Set.of()));
        mesh.run(60_000);
        assertThat(one.core().reachability().reach().relays()).isEmpty();
        assertThat(probe().isAnswered()).isTrue();

        mesh.tunnel(one, other, false);
        mesh.run(55_000);
        assertThat(one.core().reachability().reach().silent()).containsExactly(other.id);
    }

    private void see(NodeId... dead) {
        see(Set.of(), dead);
    }

    private void see(Set<NodeId> quiet, NodeId... dead) {
        mesh.see(
                one,
                new DataPath(
                        new TreeMap<>(Map.of(other.id, Endpoint.of(other.address))),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(quiet),
                        0,
                        Set.of(),
                        Set.of(dead)));
    }

    private TunnelProbe probe() {
        return Objects.requireNonNull(one.core().reachability().tunnelProbes().get(other.id));
    }
}
