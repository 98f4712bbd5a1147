package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.TunnelReport.State;
import dev.weft.controlplane.identity.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The connectivity matrix, in a small mesh and in one that is too large for names. */
@Tag("lab")
class AgentPageReachTest extends PageInBrowser {
    private static final int MEMBERS = 300;

    /** Two sites of 30 are cut off from each other; one member is reached through a relay by all. */
    private Map<NodeId, TunnelReport> reports(List<Member> members) {
        NodeId relay = members.get(0).id();
        NodeId relayed = members.get(1).id();
        Map<NodeId, TunnelReport> reports = new HashMap<>();
        for (int from = 0; from < MEMBERS - 1; from++) {
            SortedMap<NodeId, State> others = new TreeMap<>();
            int other = from >= 200 && from < 230 ? 100 : from >= 100 && from < 130 ? 200 : MEMBERS;
            members.stream().skip(other).limit(30).forEach(to -> others.put(to.id(), State.DOWN));
            reports.put(
                    members.get(from).id(),
                    new TunnelReport(State.UP, others, new TreeMap<>(from < 2 ? Map.of() : Map.of(relayed, relay))));
        }
        return reports;
    }

    @Test
    void aSmallMeshHasNamesAndALegend() throws Exception {
        show(office(), Map.of());
        Map<String, NodeId> ids = agent.controlPlane.snapshot.view().members().stream()
                .collect(Collectors.toMap(Member::name, Member::id));
        Map<NodeId, TunnelReport> reports = new HashMap<>();
        ids.values().forEach(id -> reports.put(id, new TunnelReport(State.UP, new TreeMap<>(), new TreeMap<>())));
        reports.remove(ids.get("build-2"));
        reports.put(
                ids.get("mail"),
                new TunnelReport(
                        State.UP,
                        new TreeMap<>(Map.of(ids.get("camera"), State.DOWN)),
                        new TreeMap<>(Map.of(ids.get("wiki"), ids.get("gate")))));
        agent.controlPlane.tunnelReports = reports;
        open("");
        browser.click("#who");

        browser.awaitText("#grid [title='mail → camera: Down']", "Down");
        assertThat(browser.text("#grid [title='mail → wiki: Relayed via gate']"))
                .isEqualTo("Relayed");
        assertThat(browser.text("#grid thead")).contains("mail", "camera", "laptop-ana");
        assertThat(browser.text("#legend")).contains("Direct", "Relayed", "Down", "No report");
        browser.picture("agent-reach");
        browser.window(390, 780, true);
        browser.picture("agent-reach-phone");
    }

    @Test
    void threeHundredMembersFitIntoTheGridAndExceptionsAreListed() throws Exception {
        MadeUpMesh mesh = new MadeUpMesh("plant", "gate", Instant.now().minus(Duration.ofDays(9)));
        for (int number = 2; number <= MEMBERS; number++) {
            mesh.join("sensor-" + number);
        }
        show(mesh, Map.of());
        List<Member> members = agent.controlPlane.snapshot.view().members();
        agent.controlPlane.tunnelReports = reports(members);
        open("");
        assertThat(agent.controlPlane.surveys)
                .as("no survey before the view is opened")
                .hasValue(0);
        browser.click("#who");
        browser.awaitText("#told", "299 of 300 members reported");
        browser.awaitText(
                "#unreached",
                members.get(1).name() + " is relayed via " + members.get(0).name() + " for ");
        browser.awaitText("#unreached", "and 27 more are unreachable from sensor-");
        browser.run("const box = document.getElementById('matrix').getBoundingClientRect();"
                + "document.getElementById('matrix').dispatchEvent(new PointerEvent('pointermove',"
                + " {clientX: box.x + 5, clientY: box.y + 1, bubbles: true}))");
        browser.awaitText("#pointed", " → sensor-");
        browser.picture("agent-reach-300");
        browser.dark(true);
        browser.window(390, 780, true);
        browser.picture("agent-reach-300-phone-dark");
        assertThat(browser.run("return document.documentElement.scrollWidth").asInt())
                .isLessThanOrEqualTo(390);
        browser.click("#who");
        int before = agent.controlPlane.surveys.get();
        browser.await("await new Promise(done => setTimeout(done, 3500))");
        assertThat(agent.controlPlane.surveys)
                .as("no survey after the view is closed")
                .hasValue(before);
        assertThat(browser.console()).isEmpty();
    }
}
