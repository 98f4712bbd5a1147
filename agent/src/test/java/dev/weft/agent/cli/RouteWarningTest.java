package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands say where a route may lead past a member's rules. The server announces 198.18.0.4. */
class RouteWarningTest {
    private static final String LAN = "198.18.0.0/24";
    private static final String[] WARNING = {"server may be the host 198.18.0.4", "'deny all to 198.18.0.4'"};

    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int router = mesh.join("router");
    private final Path folder;

    @AutoClose
    final AgentServer server;

    RouteWarningTest(@TempDir Path folder) {
        this.folder = folder;
        mesh.join("server");
        mesh.join("contractor");
        mesh.applyRules("deny contractor to server");
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private String print(String line) {
        agent.controlPlane.follow(mesh);
        return CommandRun.print(folder, line.split(" ", -1)).replaceAll("\\s+", " ");
    }

    @Test
    void anOwnersOfferWarnsBeforeAndAfter() {
        assertThat(print("route add " + LAN + " --dry-run")).contains(WARNING);
        assertThat(print("route add " + LAN)).contains(WARNING);
    }

    @Test
    void anApprovalWarnsBeforeAndAfter() {
        mesh.state(router, Offer.OFFERED, LAN, new Offer(Ranges.parse(LAN), Ranges.parse(LAN), true));
        assertThat(print("route")).doesNotContain(WARNING);

        assertThat(print("route approve router " + LAN + " --dry-run")).contains(WARNING);
        assertThat(print("route approve router " + LAN)).contains(WARNING);
    }
}
