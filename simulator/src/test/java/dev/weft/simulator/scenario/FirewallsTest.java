package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.reach.Firewalls;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A firewall of one member lets WireGuard through, and not all the rest. */
class FirewallsTest {
    private static final int NODES = 3;
    private static final long NOTICED_MILLIS = Firewalls.OUTSIDE.settledMillis() + Firewalls.OUTSIDE.noticedMillis();

    private final VirtualMesh mesh = new VirtualMesh(21, NODES, 0);
    private final SimulatedNode open = mesh.nodes.get(0);
    private final SimulatedNode closed = mesh.nodes.get(1);
    private final SimulatedNode other = mesh.nodes.get(2);

    @BeforeEach
    void connect() {
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(NODES), 60_000);
        mesh.tunnel(open, closed, true);
        mesh.tunnel(open, other, true);
        mesh.tunnel(closed, other, true);
        mesh.nodes.forEach(node -> mesh.see(node, Plain.dataPath(othersOf(node), new TreeSet<>(), new TreeSet<>())));
        mesh.run(5_000);
    }

    private SortedMap<NodeId, Endpoint> othersOf(SimulatedNode node) {
        SortedMap<NodeId, Endpoint> others = new TreeMap<>();
        mesh.nodes.stream()
                .filter(each -> each != node)
                .forEach(each -> others.put(each.id, Endpoint.of(each.address)));
        return others;
    }

    private static Set<NodeId> found(SimulatedNode node) {
        return node.core().reachability().closedPorts();
    }

    @Test
    void bothSidesDetectAPeerThatAnswersOnlyInsideTheTunnel() {
        mesh.cutOff(closed);
        mesh.run(NOTICED_MILLIS);
        assertThat(mesh.allShowAlive(NODES)).isTrue();
        assertThat(found(open)).containsExactly(closed.id);
        assertThat(found(closed)).containsExactlyInAnyOrder(open.id, other.id);

        mesh.heal();
        mesh.run(2 * Firewalls.OUTSIDE.closedMillis());
        assertThat(found(open)).isEmpty();
        assertThat(found(closed)).isEmpty();
    }

    @Test
    void openPortsCostAtMostOneIpv6CheckPerPeer() {
        long before = mesh.counted("sent.introduction");
        mesh.run(NOTICED_MILLIS);
        assertThat(mesh.counted("sent.introduction")).isLessThanOrEqualTo(before + NODES * (NODES - 1));
        assertThat(found(open)).isEmpty();
    }

    @Test
    void poweredOffMemberIsNotReportedAsFirewalled() {
        mesh.losePower(closed);
        mesh.run(NOTICED_MILLIS);
        assertThat(found(open)).isEmpty();
    }

    /** Replies to the machine's own traffic get in, as with most firewalls. */
    @Test
    void statefulIpv6FilterIsDetectedOnlyByTheBlockedSide() {
        mesh.tunnels().droppingIpv6.add(closed.index);
        mesh.tunnels().lettingAnswersIn = true;
        mesh.run(3 * Firewalls.IPV6.settledMillis());
        for (int i = 0; i < 10; i++) {
            mesh.run(Firewalls.IPV6.settledMillis() / 2);
            assertThat(open.core().reachability().reach().ipv4Only()).containsExactly(closed.id);
            assertThat(closed.core().reachability().reach().ipv4Only()).isEmpty();
        }
    }

    @Test
    void ipv6ThatIsDroppedInsideTheTunnelIsNoticedOnce() {
        mesh.tunnels().droppingIpv6.add(closed.index);
        mesh.run(Firewalls.IPV6.settledMillis() + 2 * Firewalls.IPV6.noticedMillis());
        assertThat(open.core().reachability().reach().ipv4Only()).containsExactly(closed.id);
        assertThat(closed.core().reachability().reach().ipv4Only()).containsExactlyInAnyOrder(open.id, other.id);
        assertThat(other.core().reachability().reach().ipv4Only()).containsExactly(closed.id);

        mesh.tunnels().droppingIpv6.clear();
        mesh.run(2 * Firewalls.IPV6.settledMillis());
        assertThat(mesh.nodes)
                .allMatch(node -> node.core().reachability().reach().ipv4Only().isEmpty());
    }
}
