package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.MemberStatus;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All members have announced unreachable endpoints, and were then restarted. */
class LostPlacesTest {
    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void meshReconnectsAfterAllAnnouncedUnreachableEndpoints(int nodes) {
        VirtualMesh mesh = new VirtualMesh(1, nodes, 0);
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(nodes), 10_000);
        mesh.nodes.forEach(node -> mesh.announce(node, astray(node.facts(), node.index)));
        mesh.run(5_000);
        mesh.nodes.forEach(SimulatedNode::halt);
        mesh.run(1_000);
        mesh.bootAll();
        // At first each believes what it knew last.
        SimulatedNode one = mesh.nodes.get(1);
        mesh.runUntil(() -> one.core().shownView().count(MemberStatus.DEAD) > 0, 15_000);
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(nodes), 60_000)).isLessThan(30_000);
    }

    /** The maximum number of endpoints, all of them unreachable. */
    private static LocalFacts astray(LocalFacts facts, int index) {
        List<Endpoint> nowhere = IntStream.range(0, LocalFacts.MAX_ENDPOINTS)
                .mapToObj(i -> Endpoint.parse("10." + (200 + i) + "." + index + ".1:51821"))
                .toList();
        return new LocalFacts(facts.name(), facts.wireguardKey(), nowhere, nowhere, facts.services());
    }
}
