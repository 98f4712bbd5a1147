package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What somebody learns who records the datagrams of members. */
class OnlookerTest {
    private static final int NODES = 3;

    private final VirtualMesh mesh = started();

    private static VirtualMesh started() {
        VirtualMesh fresh = new VirtualMesh(1, NODES, 0, Ipv4Range.DEFAULT, new BouncyCastleCrypto());
        fresh.nodes.forEach(node -> node.announcesLevel = true);
        fresh.bootAll();
        fresh.run(20_000);
        assertThat(fresh.allShowAlive(NODES)).isTrue();
        return fresh;
    }

    private List<String> record() {
        List<String> seen = new ArrayList<>();
        mesh.watch(step -> step.sends().forEach(send -> seen.add(HexFormat.of().formatHex(send.datagram()))));
        return seen;
    }

    @Test
    void noDatagramShowsWhoSendsIt() {
        List<String> seen = record();
        SimulatedNode laptop = mesh.nodes.get(2);
        laptop.halt();
        mesh.run(20_000);
        mesh.boot(laptop);
        mesh.run(20_000);

        assertThat(mesh.allShowAlive(NODES)).isTrue();
        assertThat(seen).hasSizeGreaterThan(100);
        for (SimulatedNode node : mesh.nodes) {
            String beginningOfId = HexFormat.of().formatHex(node.id.toBytes(), 0, 4);
            assertThat(seen).noneMatch(datagram -> datagram.contains(beginningOfId));
        }
    }

    /** Two that were sealed with one key and nonce would begin alike. */
    @Test
    void theDatagramsOfARestoredSnapshotCannotBeComparedWithTheFirstOnes() {
        List<String> first = record();
        mesh.command(mesh.nodes.get(2), (core, at) -> core.announce(changedFacts(mesh.nodes.get(2), 1), at));
        mesh.run(5_000);
        List<String> again = record();
        SimulatedNode restored = mesh.restore(2, started(), false, false);
        mesh.command(restored, (core, at) -> core.announce(changedFacts(restored, 2), at));
        mesh.run(5_000);

        assertThat(again).isNotEmpty();
        for (String datagram : again) {
            String beginning = datagram.substring(0, 18);
            assertThat(first).noneMatch(other -> other.startsWith(beginning) && !other.equals(datagram));
        }
    }

    private static LocalFacts changedFacts(SimulatedNode node, int times) {
        for (int time = 0; time < times; time++) {
            node.changeFacts();
        }
        return node.facts();
    }
}
