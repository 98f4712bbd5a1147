package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.reach.RelayChoice;
import dev.weft.controlplane.nodeplane.reach.TunnelProbes;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Nodes behind NATs, in virtual time: three that have addresses of their own, and two that do not. */
class NatTest {
    private static final int NODES = 5;
    /** The time until a tunnel with a short round trip counts as silent. */
    private static final long SILENT_MILLIS =
            TunnelProbe.SILENT_PROBES * (TunnelProbes.SHORTEST_TIMEOUT_MILLIS + TunnelProbes.CHECK_INTERVAL_MILLIS);

    private static final List<Service> RELAY = List.of(new Service(Service.RELAY, 51820, Map.of()));

    private final VirtualMesh mesh = new VirtualMesh(7, NODES, 0);
    private final SimulatedNode open = mesh.nodes.get(0);
    private final SimulatedNode one = mesh.nodes.get(3);
    private final SimulatedNode two = mesh.nodes.get(4);
    private final InetSocketAddress outsideOfOne = address("198.19.0.1:41821");
    private final InetSocketAddress outsideOfTwo = address("198.19.0.2:41821");

    @Test
    void aNodeBehindANatLearnsItsMappingAndAnnouncesIt() {
        joinBehindNats();
        assertThat(observedControl(one)).containsExactly(Endpoint.of(outsideOfOne));
        assertThat(observedControl(two)).containsExactly(Endpoint.of(outsideOfTwo));
        assertThat(observedControl(open))
                .as("a node that is seen at its announced endpoint")
                .isEmpty();

        Endpoint wireguard = Endpoint.parse("198.19.0.1:41820");
        mesh.see(open, sessions(Map.of(one.id, wireguard)));
        mesh.run(2_000);
        assertThat(one.core().reachability().reach().observed()).containsExactly(wireguard);

        mesh.announceObserved(one);
        mesh.announceObserved(two);
        mesh.run(2_000);
        assertThat(two.core()
                        .shownView()
                        .member(one.id)
                        .orElseThrow()
                        .endpoints()
                        .get(0))
                .isEqualTo(wireguard);
        long sightings = mesh.counted("sent.sighted");
        mesh.run(600_000);
        assertThat(mesh.counted("sent.sighted"))
                .as("an announced endpoint is not reported again")
                .isEqualTo(sightings);
    }

    @Test
    void nodesBehindNatsReachEachOtherAtAnnouncedEndpoints() {
        joinBehindNats();
        mesh.announceObserved(one);
        mesh.announceObserved(two);
        mesh.run(60_000);
        long indirect = mesh.counted("probes.indirect");
        long written = mesh.counted("suspicions.written");
        mesh.run(300_000);
        assertThat(mesh.counted("probes.indirect")).as("no helper is needed").isEqualTo(indirect);
        assertThat(mesh.counted("suspicions.written")).isEqualTo(written);
    }

    @Test
    void changedMappingIsDetectedWithoutAVerdict() {
        joinBehindNats();
        mesh.announceObserved(one);
        mesh.run(10_000);
        InetSocketAddress later = address("198.19.0.9:50000");
        mesh.putBehindNat(one, later);
        mesh.run(30_000);
        assertThat(observedControl(one)).containsExactly(Endpoint.of(later));
        assertThat(mesh.counted("verdicts.written")).isZero();
    }

    /** Two members relay, and both reach the two nodes that have no direct path to each other. */
    private Map<NodeId, Endpoint> joinWithTwoRelays() {
        mesh.nodes.get(1).services = RELAY;
        mesh.nodes.get(2).services = RELAY;
        joinBehindNats();
        Map<NodeId, Endpoint> relays = new TreeMap<>();
        for (int index = 1; index <= 2; index++) {
            SimulatedNode relay = mesh.nodes.get(index);
            relays.put(relay.id, Endpoint.of(relay.address));
            mesh.see(relay, sessions(Map.of(one.id, Endpoint.of(outsideOfOne), two.id, Endpoint.of(outsideOfTwo))));
        }
        return relays;
    }

    @Test
    void bothEndsChooseTheSameRelayAndDropItOnceTheyHaveAPath() {
        Map<NodeId, Endpoint> relays = joinWithTwoRelays();
        mesh.see(one, Plain.dataPath(new TreeMap<>(relays), new TreeSet<>(List.of(two.id)), new TreeSet<>()));
        mesh.run(200);
        assertThat(relay(two, one)).as("not before it has given up, too").isNull();
        mesh.see(two, Plain.dataPath(new TreeMap<>(relays), new TreeSet<>(List.of(one.id)), new TreeSet<>()));
        mesh.run(2_000);
        NodeId first = relay(one, two);
        assertThat(first).isNotNull().isEqualTo(relay(two, one));

        SimulatedNode carrier = mesh.nodes.stream()
                .filter(node -> node.id.equals(first))
                .findFirst()
                .orElseThrow();
        mesh.see(carrier, sessions(Map.of(one.id, Endpoint.of(outsideOfOne))));
        mesh.run(RelayChoice.LEASE_MILLIS + RelayChoice.RENEW_MILLIS);
        assertThat(relay(one, two))
                .as("the other one")
                .isNotNull()
                .isNotEqualTo(first)
                .isEqualTo(relay(two, one));

        Map<NodeId, Endpoint> direct = new TreeMap<>(relays);
        direct.put(two.id, Endpoint.of(outsideOfTwo));
        mesh.see(one, sessions(direct));
        assertThat(relay(one, two)).isNull();
    }

    @Test
    void deadRelayIsReplacedByAnother() {
        Map<NodeId, Endpoint> relays = joinWithTwoRelays();
        mesh.see(one, Plain.dataPath(new TreeMap<>(relays), new TreeSet<>(List.of(two.id)), new TreeSet<>()));
        mesh.see(two, Plain.dataPath(new TreeMap<>(relays), new TreeSet<>(List.of(one.id)), new TreeSet<>()));
        mesh.run(2_000);
        NodeId first = relay(one, two);
        SimulatedNode carrier = mesh.nodes.stream()
                .filter(node -> node.id.equals(first))
                .findFirst()
                .orElseThrow();
        carrier.halt();
        assertThat(mesh.runUntil(() -> mesh.allShow(carrier, MemberStatus.DEAD), 20_000))
                .isLessThan(20_000);
        mesh.run(3_000);
        assertThat(relay(one, two)).isNotNull().isNotEqualTo(first).isEqualTo(relay(two, one));
    }

    @Test
    void relayingContinuesWhileAnAgentIsDown() {
        SimulatedNode relay = mesh.nodes.get(1);
        relay.services = RELAY;
        joinBehindNats();
        DataPath toBoth = sessions(Map.of(one.id, Endpoint.of(outsideOfOne), two.id, Endpoint.of(outsideOfTwo)));
        SortedMap<NodeId, Endpoint> toRelay = new TreeMap<>(Map.of(relay.id, Endpoint.of(relay.address)));
        mesh.see(relay, toBoth);
        mesh.see(one, Plain.dataPath(toRelay, new TreeSet<>(List.of(two.id)), new TreeSet<>()));
        mesh.see(two, Plain.dataPath(toRelay, new TreeSet<>(List.of(one.id)), new TreeSet<>()));
        mesh.run(2_000);
        assertThat(relay(one, two)).isEqualTo(relay.id);

        relay.halt();
        assertThat(mesh.runUntil(() -> mesh.allShow(relay, MemberStatus.DEAD), 20_000))
                .isLessThan(20_000);
        mesh.run(10 * RelayChoice.LEASE_MILLIS);
        assertThat(relay(one, two)).as("its kernel carries on").isEqualTo(relay.id);
        assertThat(relay(two, one)).isEqualTo(relay.id);
        mesh.boot(relay);
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES) || relay(one, two) == null, 10_000))
                .isLessThan(10_000);
        assertThat(relay(one, two)).as("also while its agent comes back").isEqualTo(relay.id);
        mesh.see(relay, toBoth);

        two.halt();
        assertThat(mesh.runUntil(() -> mesh.allShow(two, MemberStatus.DEAD), 20_000))
                .isLessThan(20_000);
        mesh.run(10 * RelayChoice.LEASE_MILLIS);
        assertThat(relay(one, two)).as("the relay reaches it").isEqualTo(relay.id);
        mesh.see(relay, sessions(Map.of(one.id, Endpoint.of(outsideOfOne))));
        mesh.run(RelayChoice.LEASE_MILLIS + RelayChoice.RENEW_MILLIS);
        assertThat(relay(one, two)).as("and does not any more").isNull();
    }

    @Test
    void suspectTunnelThatStopsAnsweringIsSilentWithinSeconds() {
        SimulatedNode near = mesh.nodes.get(1);
        DataPath path = sessions(Map.of(near.id, Endpoint.of(near.address)));
        bootWithTunnelTo(near, path);
        assertThat(silent(open)).isEmpty();

        mesh.tunnel(open, near, false);
        mesh.see(open, Plain.dataPath(path.sessions(), new TreeSet<>(), new TreeSet<>(List.of(near.id))));
        assertThat(mesh.runUntil(() -> !silent(open).isEmpty(), 20_000)).isLessThanOrEqualTo(SILENT_MILLIS);
        assertThat(silent(open)).containsExactly(near.id);

        mesh.tunnel(open, near, true);
        assertThat(mesh.runUntil(() -> silent(open).isEmpty(), TunnelProbes.PERIOD_MILLIS))
                .as("it answers again")
                .isLessThan(TunnelProbes.PERIOD_MILLIS);
    }

    @Test
    void pausedAgentHasNoSilentTunnelAfterItResumes() {
        SimulatedNode near = mesh.nodes.get(1);
        DataPath path = sessions(Map.of(near.id, Endpoint.of(near.address)));
        bootWithTunnelTo(near, path);

        near.halt();
        mesh.see(open, Plain.dataPath(path.sessions(), new TreeSet<>(), new TreeSet<>(List.of(near.id))));
        assertThat(mesh.runUntil(() -> mesh.allShow(near, MemberStatus.DEAD), 20_000))
                .isLessThan(20_000);
        mesh.run(20_000);
        assertThat(silent(open)).as("the member is dead, not its tunnel").isEmpty();
        mesh.boot(near);
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        assertThat(mesh.runUntil(() -> !silent(open).isEmpty(), 20_000))
                .as("and it answers again")
                .isEqualTo(20_000);
    }

    @Test
    void aTunnelThatNeverAnsweredIsNotCalledSilent() {
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        SimulatedNode near = mesh.nodes.get(1);
        mesh.see(open, sessions(Map.of(near.id, Endpoint.of(near.address))));
        mesh.run(2 * TunnelProbes.PERIOD_MILLIS);
        assertThat(open.core().reachability().tunnelProbes().get(near.id))
                .satisfies(probe -> assertThat(probe.isSilent()).isTrue());
        assertThat(silent(open)).as("a firewall may let no probe through").isEmpty();
    }

    @Test
    void peerThatMovesOrRequestsARelayIsProbedAtOnce() {
        mesh.nodes.get(2).services = RELAY;
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        SimulatedNode near = mesh.nodes.get(1);
        SimulatedNode relay = mesh.nodes.get(2);
        mesh.tunnel(open, near, true);
        Map<NodeId, Endpoint> all = Map.of(near.id, Endpoint.of(near.address), relay.id, Endpoint.of(relay.address));
        mesh.see(open, sessions(all));
        mesh.see(relay, sessions(Map.of(open.id, Endpoint.of(open.address), near.id, Endpoint.of(near.address))));
        // A request that closely follows a routine probe causes no further one.
        mesh.run(TunnelProbes.PERIOD_MILLIS + 2 * TunnelProbes.MIN_GAP_MILLIS);

        mesh.tunnel(open, near, false);
        mesh.see(
                near,
                Plain.dataPath(
                        new TreeMap<>(Map.of(relay.id, Endpoint.of(relay.address))),
                        new TreeSet<>(List.of(open.id)),
                        new TreeSet<>()));
        assertThat(mesh.runUntil(() -> silent(open).contains(near.id), 20_000))
                .as("the relay reported that the other end asks for a path")
                .isLessThan(SILENT_MILLIS + RelayChoice.RENEW_MILLIS);

        mesh.tunnel(open, near, true);
        mesh.see(near, DataPath.NONE);
        mesh.runUntil(() -> silent(open).isEmpty(), TunnelProbes.PERIOD_MILLIS);
        mesh.run(TunnelProbes.MIN_GAP_MILLIS);
        mesh.tunnel(open, near, false);
        LocalFacts facts = near.facts();
        near.core()
                .announce(
                        new LocalFacts(
                                facts.name(),
                                facts.wireguardKey(),
                                List.of(Endpoint.parse("192.0.2.9:51820")),
                                facts.controlEndpoints(),
                                facts.services()),
                        mesh.clock());
        mesh.see(near, DataPath.NONE);
        assertThat(mesh.runUntil(() -> silent(open).contains(near.id), 20_000))
                .as("it says that it is elsewhere")
                .isLessThan(SILENT_MILLIS + 2_000);
    }

    private void bootWithTunnelTo(SimulatedNode near, DataPath path) {
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        mesh.tunnel(open, near, true);
        mesh.see(open, path);
        mesh.run(TunnelProbes.PERIOD_MILLIS);
    }

    private static SortedSet<NodeId> silent(SimulatedNode node) {
        return node.core().reachability().reach().silent();
    }

    private void joinBehindNats() {
        mesh.putBehindNat(one, outsideOfOne);
        mesh.putBehindNat(two, outsideOfTwo);
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        mesh.run(3_000);
    }

    private static DataPath sessions(Map<NodeId, Endpoint> sessions) {
        return Plain.dataPath(new TreeMap<>(sessions), new TreeSet<>(), new TreeSet<>());
    }

    private static List<Endpoint> observedControl(SimulatedNode node) {
        return node.core().reachability().reach().observedControl();
    }

    private static @org.jspecify.annotations.Nullable NodeId relay(SimulatedNode node, SimulatedNode peer) {
        return node.core().reachability().reach().relays().get(peer.id);
    }

    private static InetSocketAddress address(String text) {
        return Endpoint.parse(text).toSocketAddress();
    }
}
