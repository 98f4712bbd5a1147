package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.admission.EndpointChangeBackoff;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A machine whose addresses come and go. */
class FlappingPlacesTest {
    private static final int NODES = 3;

    private final VirtualMesh mesh = new VirtualMesh(1, NODES, 0);
    private final SimulatedNode flapping = mesh.nodes.get(1);

    @BeforeEach
    void settle() {
        mesh.bootAll();
        mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000);
        mesh.run(5_000);
    }

    @Test
    void flappingEndpointsAreAnnouncedWithBackoff() {
        long before = entries();
        change(40);
        assertThat(entries() - before).isBetween(3L, 8L);
        mesh.run(EndpointChangeBackoff.MAX_GAP_MILLIS);
        assertThat(shownPlaces())
                .as("the last endpoints are eventually announced")
                .isEqualTo(places(40));
    }

    @Test
    void singleEndpointChangeAndOtherNewsAreAnnouncedAtOnce() {
        change(20);
        mesh.run(EndpointChangeBackoff.MAX_GAP_MILLIS + EndpointChangeBackoff.CALM_MILLIS);
        mesh.announce(flapping, facts(21, List.of()));
        mesh.run(100);
        assertThat(shownPlaces()).isEqualTo(places(21));

        mesh.announce(flapping, facts(22, List.of()));
        mesh.announce(flapping, facts(23, List.of(new Service("web", 80, Map.of()))));
        mesh.run(100);
        assertThat(shownPlaces()).as("with a new service").isEqualTo(places(23));
    }

    @Test
    void oneNewOuterAddressFollowsAChangeAtOnce() {
        change(20);
        long before = entries();
        LocalFacts own = flapping.facts();
        for (int host = 1; host <= 5; host++) {
            List<Endpoint> outer = List.of(Endpoint.parse("192.0.2." + host + ":51820"));
            mesh.announce(flapping, new LocalFacts(own.name(), own.wireguardKey(), outer, places(20), List.of()));
            mesh.run(100);
            assertThat(entries()).isEqualTo(before + 1);
        }
    }

    private void change(int times) {
        for (int i = 1; i <= times; i++) {
            mesh.announce(flapping, facts(i, List.of()));
            mesh.run(1_000);
        }
    }

    private long entries() {
        return mesh.nodes.get(0).core().ledger().feeds().headSequence(flapping.id);
    }

    private List<Endpoint> shownPlaces() {
        return mesh.nodes
                .get(0)
                .core()
                .ledger()
                .record(flapping.id)
                .map(NodeRecord::controlEndpoints)
                .orElse(List.of());
    }

    private LocalFacts facts(int number, List<Service> services) {
        LocalFacts own = flapping.facts();
        return new LocalFacts(own.name(), own.wireguardKey(), own.endpoints(), places(number), services);
    }

    private List<Endpoint> places(int number) {
        return Stream.concat(
                        flapping.facts().controlEndpoints().stream(),
                        Stream.of(Endpoint.parse("10.99.0." + number + ":51821")))
                .toList();
    }
}
