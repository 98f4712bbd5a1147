package dev.weft.agent.http;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.http.connection.ListenAddresses;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.chat.browser.Browser;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The agent's page in a real browser, backed by a fake agent that the test controls. */
abstract class PageInBrowser {
    static final int WIDE = 1_360;

    @TempDir
    static Path folder;

    static Browser browser;

    final FakeAgentNode agent = new FakeAgentNode();
    AgentServer server;
    String url;

    /** It works once, and the browser then has its session. */
    private String link = "";

    @BeforeAll
    static void startBrowser() throws IOException {
        browser = Browser.start(folder);
    }

    @AfterAll
    static void endBrowser() {
        browser.close();
    }

    @BeforeEach
    void startAgent() throws IOException {
        InetAddress loopback = Endpoint.parseAddress("127.0.0.1");
        InetSocketAddress local;
        try (ServerSocket probe = new ServerSocket(0, 1, loopback)) {
            local = new InetSocketAddress(loopback, probe.getLocalPort());
        }
        Path socket = folder.resolve("run/weft.sock");
        server = AgentServer.start(agent, new ListenAddresses(socket, local, 0));
        url = "http://127.0.0.1:" + local.getPort() + "/";
        link = CommandRun.in(folder, "page").out().strip();
        browser.window(WIDE, 860, false);
        browser.dark(false);
        browser.console();
    }

    @AfterEach
    void stopAgent() {
        browser.open("about:blank");
        server.close();
    }

    /** Nine machines: one is dead, one died and came back, and one left. */
    static MadeUpMesh office() {
        Instant start = Instant.now().minus(Duration.ofDays(3)).truncatedTo(ChronoUnit.SECONDS);
        MadeUpMesh mesh = new MadeUpMesh("office", "gate", start);
        for (String name : List.of("mail", "build-1", "build-2", "backup", "printer", "camera", "laptop-ana", "wiki")) {
            mesh.after(Duration.ofMinutes(7)).join(name);
        }
        mesh.after(Duration.ofHours(20)).kill(2, 5);
        mesh.after(Duration.ofMinutes(3)).announce(5, "backup");
        mesh.after(Duration.ofHours(9)).leave(6);
        mesh.after(Duration.ofHours(40)).kill(1, 4);
        return mesh;
    }

    /**
     * Makes the agent show the mesh's ledger. Tunnels to live members are up, unless {@code tunnels} overrides them by
     * name.
     */
    void show(MadeUpMesh mesh, Map<String, String> tunnels) {
        show(mesh.copy(), mesh.now(), tunnels);
    }

    void show(LedgerCopy ledger, Instant handshakes, Map<String, String> tunnels) {
        agent.controlPlane.ledger = ledger;
        Map<NodeId, TunnelProbe> probes = new HashMap<>();
        Set<NodeId> unreached = new HashSet<>();
        Map<PublicKey32, TunnelState> all = new HashMap<>();
        List<Member> members = agent.controlPlane.ledger.view().members();
        long number = 0;
        for (Member member : members) {
            number++;
            boolean isDead = member.status() == MemberStatus.DEAD;
            String state = tunnels.getOrDefault(member.name(), isDead ? TunnelJson.DOWN : TunnelJson.UP);
            if (member.status() != MemberStatus.LEFT && member.status() != MemberStatus.REVOKED) {
                boolean isRelayed = state.equals(TunnelJson.RELAYED);
                all.put(
                        member.wireguardKey(),
                        new TunnelState(
                                TunnelState.Status.valueOf(state.toUpperCase(Locale.ROOT)),
                                Optional.of(handshakes),
                                Optional.empty(),
                                ledger.view()
                                        .member(ledger.self())
                                        .map(Member::wireguardKey)
                                        .filter(key -> isRelayed),
                                isRelayed,
                                false,
                                number * number * number * 7_919,
                                number * number * 104_729,
                                List.of()));
                if (state.equals(TunnelJson.UP)) {
                    probes.put(
                            member.id(),
                            new TunnelProbe(OptionalLong.of(1 + number * number % 40), 0, OptionalInt.empty(), false));
                } else if (state.equals(TunnelJson.DOWN)) {
                    unreached.add(member.id());
                }
            }
        }
        agent.probes = probes;
        agent.unreached = unreached;
        agent.tunnels = all;
        agent.controlPlane.change(SampleLedger.snapshot(agent.controlPlane.ledger), List.of());
    }

    void open(String path) {
        browser.open(url + path + link.replace(url, ""));
        link = "";
        browser.awaitText("#freshness", "Live");
    }
}
