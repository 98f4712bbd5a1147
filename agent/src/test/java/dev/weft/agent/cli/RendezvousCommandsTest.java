package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.event.FactKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owners' switch. The ledger is real, node1 is its only owner, and no agent acts on it. */
class RendezvousCommandsTest {
    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int second = mesh.join("node2");
    private final Path folder;

    @AutoClose
    final AgentServer server;

    RendezvousCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        mesh.run(FeatureLevel.CURRENT, 1, second);
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private String print(String... arguments) {
        agent.controlPlane.follow(mesh);
        return CommandRun.print(folder, arguments);
    }

    private String refusal(int node, String... arguments) {
        agent.controlPlane.follow(mesh, node);
        CommandRun run = CommandRun.in(folder, arguments);
        assertThat(run.exitCode()).as(run.out()).isNotZero();
        assertThat(Rendezvous.in(mesh.view())).isEmpty();
        return run.err();
    }

    @Test
    void previewSaysWhatStrangersSeeAndSignsNothing() {
        assertThat(print("rendezvous", "on", "--dry-run"))
                .contains("rendezvous: off -> in the public DHT, anchored at node1", "public addresses");
        assertThat(Rendezvous.in(mesh.view())).isEmpty();
    }

    @Test
    void whatIsNotNamedIsKept() {
        assertThat(print("rendezvous", "on", "--bootstrap", " DHT.test:6881, 192.0.2.1:7\r"))
                .contains("Anchors: node1. Bootstrap nodes: dht.test:6881, 192.0.2.1:7.");
        assertThat(print("rendezvous", "on", "node2")).contains("Anchors: node2. Bootstrap nodes: dht.test:6881");
        assertThat(print("rendezvous", "on", "--bootstrap", "Public"))
                .contains("Anchors: node2. Bootstrap nodes: public.");
        assertThat(print("rendezvous")).contains("is on").containsPattern("node2 +published +192.0.2.2:41821 +in 3 s");
        assertThat(print("rendezvous", "off")).contains("is off");
        assertThat(print("ledger")).contains("switched on the rendezvous", "switched off the rendezvous");
    }

    @Test
    void onlyAnOwnerDecidesAndAnAnchorMustUnderstandIt() {
        assertThat(refusal(second, "rendezvous", "on")).contains("only an owner");
    }

    @Test
    void mistypedBootstrapNodeNeverMeansThePublicDht() {
        for (String typed : List.of(
                "",
                ",",
                "dht.test",
                "dht.test:0",
                "udp://dht.test:1",
                "[2001:db8::1]:1",
                "public,a.test:1",
                "1.2.3:4")) {
            assertThat(refusal(1, "rendezvous", "on", "--bootstrap", typed))
                    .as(typed)
                    .contains("bootstrap");
            assertThat(refusal(1, "init", "--rendezvous", "--bootstrap", typed))
                    .as(typed)
                    .contains("bootstrap");
        }
        assertThat(refusal(1, "init", "--bootstrap", "dht.test:1")).contains("needs --rendezvous");
    }

    @Test
    void revokingTheLastAnchorShowsInThePreview() {
        assertThat(print("rendezvous", "on", "node2", "--bootstrap", "dht.test:1"))
                .contains("is on");
        assertThat(print("revoke", "node2", "--dry-run")).contains("-> without an anchor", "weft rendezvous on MEMBER");
    }

    @Test
    void decisionsMadeApartMeetInTheStricterOne() {
        Map<String, String> both = fields("a.test:1", 1, second);
        Map<String, String> one = fields("a.test:1", second);
        assertThat(FactKind.RENDEZVOUS.stricter(Rendezvous.KEY, both, one)).isEqualTo(one);
        for (Map<String, String> other :
                List.of(fields("public", second), fields("a.test:1", 1), Map.<String, String>of())) {
            assertThat(FactKind.RENDEZVOUS.stricter(Rendezvous.KEY, one, other)).isEmpty();
        }
    }

    private Map<String, String> fields(String bootstrap, int... anchors) {
        return Rendezvous.TOPIC
                .writer()
                .apply(new Rendezvous(
                        IntStream.of(anchors).mapToObj(mesh::id).toList(), BootstrapNode.parseAll(List.of(bootstrap))));
    }
}
