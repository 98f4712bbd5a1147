package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.TunnelReport.State;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.reach.TunnelSurvey;
import dev.weft.simulator.mesh.SimulatedNode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Members report on their tunnels only on request. */
class TunnelSurveyTest {
    private static final int NODES = 5;

    private final VirtualMesh mesh = new VirtualMesh(11, NODES, 0);
    private final SimulatedNode asking = mesh.nodes.get(0);
    private final SimulatedNode lonely = mesh.nodes.get(3);

    private void joinWithTunnels() {
        mesh.bootAll();
        assertThat(mesh.runUntil(() -> mesh.allShowAlive(NODES), 10_000)).isLessThan(10_000);
        for (SimulatedNode node : mesh.nodes) {
            SortedMap<NodeId, Endpoint> sessions = new TreeMap<>();
            mesh.nodes.stream()
                    .filter(other -> other != node && other != lonely && node != lonely)
                    .forEach(other -> sessions.put(other.id, Endpoint.of(other.address)));
            List<NodeId> unreached = node == lonely
                    ? mesh.nodes.stream()
                            .filter(other -> other != node)
                            .map(other -> other.id)
                            .toList()
                    : List.of(lonely.id);
            mesh.see(node, Plain.dataPath(sessions, new TreeSet<>(unreached), new TreeSet<>()));
        }
    }

    @Test
    void surveyReportsTheTunnelsOfEveryMember() {
        joinWithTunnels();
        assertThat(mesh.survey(asking)).containsOnlyKeys(asking.id);
        mesh.run(100);
        Map<NodeId, TunnelReport> reports = mesh.survey(asking);
        assertThat(reports).hasSize(NODES);
        assertThat(reports).containsEntry(lonely.id, new TunnelReport(State.DOWN, new TreeMap<>(), new TreeMap<>()));
        assertThat(reports.get(mesh.nodes.get(1).id))
                .isEqualTo(new TunnelReport(State.UP, new TreeMap<>(Map.of(lonely.id, State.DOWN)), new TreeMap<>()));
    }

    @Test
    void unresponsiveMemberIsSurveyedWithBackoff() {
        joinWithTunnels();
        mesh.breakLink(asking, mesh.nodes.get(1));
        for (int poll = 0; poll < 60; poll++) {
            mesh.survey(asking);
            mesh.run(TunnelSurvey.ASK_AGAIN_MILLIS);
        }
        assertThat(mesh.survey(asking)).hasSize(NODES - 1);
        assertThat(mesh.counted("sent.tunnels-request")).isBetween(60L * 3 + 6, 60L * 3 + 12);
    }

    @Test
    void surveyRunsOnlyOnDemandAndIsRateLimited() {
        joinWithTunnels();
        mesh.run(300_000);
        assertThat(mesh.counted("sent.tunnels-request")).isZero();
        for (int poll = 0; poll < 20; poll++) {
            mesh.survey(asking);
            mesh.run(100);
        }
        assertThat(mesh.counted("sent.tunnels-request")).isEqualTo(NODES - 1);
        assertThat(mesh.counted("sent.tunnels")).isEqualTo(NODES - 1);
        mesh.run(TunnelSurvey.ASK_AGAIN_MILLIS);
        mesh.survey(asking);
        assertThat(mesh.counted("sent.tunnels-request")).isEqualTo(2 * (NODES - 1));
    }
}
