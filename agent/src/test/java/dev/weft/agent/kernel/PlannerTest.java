package dev.weft.agent.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What the planner does with peers. {@code ConvergenceTest} covers whole states. */
class PlannerTest {
    private static final Ownership OWN = new Ownership(List.of(new Footprint("wg0")), List.of(), List.of());
    private static final InterfaceConfig CONFIG = Worlds.config(200);
    private static final String ANNOUNCED = "198.18.0.1:51820";
    private static final String ROAMED = "203.0.113.9:4000";
    private static final SortedSet<IpPrefix> ADDRESSES = new TreeSet<>(List.of(IpPrefix.parse("10.86.1.1")));

    @Test
    void roamedPeerKeepsItsEndpointWhileItsSessionLives() {
        assertThat(plan(1, roamed(Worlds.NOW_SECONDS - 180)).steps()).isEmpty();
    }

    @Test
    void memberWithANewKeyIsTriedWhereItsFormerKeyWasReached() {
        assertThat(plan(2, roamed(Worlds.NOW_SECONDS)).describe())
                .containsExactly(
                        "remove peer " + Worlds.key(1),
                        "add peer " + Worlds.key(2) + " (node1) with allowed-ips 10.86.1.1/32 at " + ROAMED);
    }

    @Test
    void peersComeBeforeTheLinkGoesUp() {
        assertThat(plan(1, ActualInterface.ABSENT).steps())
                .extracting(Step::word)
                .containsExactly("create-interface", "set-key-and-port", "add-peer", "set-mtu", "link-up");
    }

    /** An interface whose one peer has the first key, and is somewhere else than it has announced. */
    private static ActualInterface roamed(long handshakeSeconds) {
        PeerState peer = new PeerState(
                Worlds.key(1), Optional.of(Endpoint.parse(ROAMED)), ADDRESSES, handshakeSeconds, 0, 0, 25);
        WireGuardState state = new WireGuardState(
                Optional.of(CONFIG.ownKey()), CONFIG.listenPort(), new TreeMap<>(Map.of(peer.key(), peer)), List.of());
        return new ActualInterface(true, true, CONFIG.mtu(), true, new TreeSet<>(), new TreeSet<>(), state, "");
    }

    private static Plan plan(int wantedKey, ActualInterface actual) {
        DesiredPeer peer =
                new DesiredPeer(Worlds.key(wantedKey), "node1", ADDRESSES, List.of(Endpoint.parse(ANNOUNCED)), 25);
        DesiredInterface mesh = DesiredInterface.of(CONFIG, new TreeMap<>(Map.of(peer.key(), peer)));
        return Planner.plan(
                new KernelState(
                        Map.of("wg0", mesh), Map.of(), new TreeSet<>(), Map.of(), new TreeSet<>(), Set.of(), Set.of()),
                new ActualKernel(
                        Map.of("wg0", actual),
                        Map.of(),
                        new ActualKernel.Routing(new TreeSet<>(), List.of(), Set.of(), Map.of(), new TreeSet<>()),
                        List.of()),
                OWN,
                key -> "");
    }
}
