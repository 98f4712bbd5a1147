package dev.weft.agent.reconcile.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.DesiredInterface;
import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** How the paths to other members affect the interface. */
class PathsTest {
    private static final Endpoint OUTSIDE = Endpoint.parse("192.0.2.1:41820");
    private static final Endpoint NEAR = Endpoint.parse("198.19.7.2:51820");
    private static final Endpoint FAR = Endpoint.parse("203.0.113.7:51820");
    private static final List<IpPrefix> ON_LINK = List.of(IpPrefix.parse("198.19.7.0/24"));

    @Test
    void neighbourIsTriedOnTheLocalNetworkFirst() {
        Paths open = new Paths(Reach.NONE, new TreeSet<>(), ON_LINK);
        assertThat(open.order(List.of(FAR, NEAR))).containsExactly(NEAR, FAR);

        Paths behindTheSame = new Paths(seenAt("192.0.2.1:50000"), new TreeSet<>(), ON_LINK);
        assertThat(behindTheSame.order(List.of(OUTSIDE, NEAR))).containsExactly(NEAR, OUTSIDE);
    }

    @Test
    void sameSubnetBehindAnotherNatIsNotANeighbour() {
        Paths behindAnother = new Paths(seenAt("192.0.2.9:41820"), new TreeSet<>(), ON_LINK);
        assertThat(behindAnother.order(List.of(OUTSIDE, NEAR))).containsExactly(OUTSIDE, NEAR);
    }

    @Test
    void keepalivesAreSentWhereTheyAreNeeded() {
        InterfaceConfig needed = config(InterfaceConfig.KEEPALIVE_WHERE_NEEDED);
        assertThat(keepalive(needed, Paths.NONE)).isZero();
        assertThat(keepalive(needed, new Paths(seenAt("192.0.2.9:41820"), new TreeSet<>(), List.of())))
                .isEqualTo(25);
        assertThat(keepalive(needed, new Paths(Reach.NONE, new TreeSet<>(Set.of(Worlds.node(2))), List.of())))
                .as("an unreached peer is tried")
                .isEqualTo(25);
        assertThat(keepalive(config(7), Paths.NONE)).as("set").isEqualTo(7);
        assertThat(keepalive(config(0), new Paths(seenAt("192.0.2.9:41820"), new TreeSet<>(), List.of())))
                .as("switched off")
                .isZero();
    }

    @Test
    void aRelayWithoutAPortGetsNoAddressOfThePeer() {
        assertThat(relayed(Map.of(Worlds.node(2), Worlds.node(3)))).isEqualTo(direct());
    }

    private static Reach seenAt(String endpoint) {
        return Plain.reach(List.of(Endpoint.parse(endpoint)), List.of(), new TreeMap<>(), new TreeSet<>());
    }

    private static InterfaceConfig config(int keepaliveSeconds) {
        InterfaceConfig config = Worlds.config(1);
        return new InterfaceConfig(
                config.name(),
                config.listenPort(),
                config.privateKeyFile(),
                config.mtu(),
                config.ownKey(),
                keepaliveSeconds,
                false);
    }

    private static int keepalive(InterfaceConfig config, Paths paths) {
        return peer(MeshInterface.of(view(), Worlds.node(1), config, Set.of(), paths), 2)
                .keepaliveSeconds();
    }

    private static DesiredPeer peer(DesiredInterface desired, int number) {
        return Objects.requireNonNull(desired.peers().get(Worlds.key(number)));
    }

    private static DesiredInterface direct() {
        return relayed(Map.of());
    }

    private static DesiredInterface relayed(Map<NodeId, NodeId> relays) {
        Paths paths = new Paths(
                Plain.reach(List.of(), List.of(), new TreeMap<>(relays), new TreeSet<>()), new TreeSet<>(), List.of());
        return MeshInterface.of(view(), Worlds.node(1), Worlds.config(1), Set.of(), paths);
    }

    private static View view() {
        Member[] members = {
            Worlds.member(1, MemberStatus.ALIVE),
            Worlds.member(2, MemberStatus.ALIVE),
            Worlds.member(3, MemberStatus.ALIVE)
        };
        return Worlds.view(members);
    }
}
