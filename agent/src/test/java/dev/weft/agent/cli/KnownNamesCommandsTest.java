package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.agent.hosts.NamedHost;
import dev.weft.agent.http.AgentServer;
import dev.weft.agent.path.TunnelState;
import dev.weft.agent.routing.ForwardingFaults;
import dev.weft.agent.testing.FakeAgentNode;
import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.SamplePaths;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.Ranges;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that are given the name of a guest or a host. The lab tests send the pings. */
class KnownNamesCommandsTest {
    private static final Offer LAN = new Offer(Ranges.parse("192.168.1.0/24"), Ranges.parse("192.168.1.0/24"), true);

    private final FakeAgentNode agent = new FakeAgentNode();
    private final MadeUpMesh mesh = new MadeUpMesh("lab", "node1", SampleLedger.START);
    private final int router = mesh.join("node2");
    private final Path folder;

    @AutoClose
    final AgentServer server;

    KnownNamesCommandsTest(@TempDir Path folder) {
        this.folder = folder;
        addPhone(null);
        mesh.state(1, GivenNames.TOPIC, "nas", new NamedHost("nas", GivenNames.addresses(List.of("192.168.1.20"))));
        agent.tunnels = Map.of(mesh.wireguardKey(router), SamplePaths.direct(TunnelState.Status.DOWN));
        server = AgentServer.start(agent, folder.resolve("run/weft.sock"));
    }

    private void addPhone(@Nullable Instant expires) {
        mesh.add(new Guest("phone", Samples.key(9), 7, mesh.id(router), expires, List.of("visitors"), false));
    }

    /** All that the command prints, whatever the width of the screen. */
    private String run(String line) {
        agent.controlPlane.follow(mesh);
        CommandRun run = CommandRun.in(folder, line.split(" ", -1));
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @CsvSource({
        "NODE2.weft, node2 is alive",
        "node2.lab.weft., node2 is alive",
        "Phone.Weft, guest phone",
        "NAS.lab.weft, host nas",
        "node2.elsewhere.weft, no member is called",
        "phoen, did you mean 'phone'?",
        "nsa.weft, did you mean 'nas'?",
        "ndoe2, did you mean 'node2'?",
    })
    void everyNameIsFoundInAnySpellingOrSuggested(String typed, String answer) {
        assertThat(run("explain " + typed)).contains(answer);
    }

    @Test
    void guestIsExplainedWithItsTermsAndItsGateway() {
        mesh.applyRules("tag family = phone");

        assertThat(run("explain phone"))
                .contains(
                        "added or last changed by node1",
                        "state valid",
                        "tags family, visitors",
                        "expires never",
                        "through its gateway node2; the tunnel to it is down");
    }

    @Test
    void expiredGuestIsNotPinged() {
        addPhone(Instant.ofEpochSecond(agent.routing.epochSeconds()));

        assertThat(run("explain phone")).contains("state expired", "weft guest set phone --expires");
        assertThat(run("ping phone")).contains("Weft has no path to phone: the guest phone has expired");
    }

    @Test
    void givenNameIsExplainedWithWhatItsRouteLacks() {
        assertThat(run("ping nas")).contains("Weft has no path to nas: no member offers a route");

        mesh.state(router, Offer.OFFERED, LAN.key(), LAN);
        assertThat(run("explain nas")).contains("192.168.1.20", "weft route approve node2 192.168.1.0/24");

        mesh.route(router, LAN);
        assertThat(run("explain nas")).contains("through node2, which routes 192.168.1.0/24; the tunnel to it is down");

        mesh.state(
                router,
                ForwardingFaults.TOPIC,
                ForwardingFaults.KEY,
                new ForwardingFaults(Map.of("route4", ForwardingFaults.FILTER)));
        assertThat(run("explain nas")).contains("none: node2 does not carry 192.168.1.0/24, because its firewall");
    }

    @Test
    void commandForMembersSaysWhatElseANameIs() {
        assertThat(run("ledger --author phone")).contains("'phone' is a guest, not a member", "weft guest");
        assertThat(run("ledger --author nas")).contains("has given to a host", "weft name remove nas");
    }

    @Test
    void givenNameWinsOverAMemberWhichCanStillBeRevokedByIt() {
        int claimant = mesh.join("nas");

        assertThat(run("explain nas")).contains("host nas");
        assertThat(run("explain nas-" + mesh.id(claimant).shortText())).contains("nas is alive");
        assertThat(run("revoke nas --dry-run")).contains(mesh.id(claimant).shortText());
    }
}
