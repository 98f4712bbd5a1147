package dev.weft.agent.cli.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.CommandRun;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.nodeplane.StoredContacts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A join that no member has answered is repeated. */
class JoinAgainTest {
    private final Path folder;

    JoinAgainTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void rejoiningWithTheSameInviteKeepsTheIdentity() throws Exception {
        String token = token("founder");
        assertThat(CommandRun.in(folder, "join", token).exitCode()).isZero();
        StoredContacts contacts = new StoredContacts(folder.resolve("state"));
        assertThat(contacts.get()).isSameAs(contacts.get());
        String key = Files.readString(folder.resolve("state/keys/identity.key"));

        CommandRun again =
                CommandRun.in(folder, "join", TokenReach.through(token, PublicEndpoint.parse("203.0.113.7"), 51821));

        assertThat(again.out()).as(again.err()).contains("keeps its identity");
        assertThat(folder.resolve("state/keys/identity.key")).hasContent(key);
        assertThat(contacts.get().get(0).endpoints()).startsWith(Endpoint.parse("203.0.113.7:51821"));
    }

    @Test
    void rejoiningWithAnotherInviteStartsOver() throws Exception {
        assertThat(CommandRun.in(folder, "join", token("first")).exitCode()).isZero();

        CommandRun again = CommandRun.in(folder, "join", token("second"));

        assertThat(again.out()).as(again.err()).contains("Ready to join", "put aside");
        assertThat(Enrolment.network(folder.resolve("state"))).isEqualTo(Enrolment.network(folder.resolve("second")));
    }

    @Test
    void aMemberKeepsItsNetworkAgainstAForeignToken() throws Exception {
        assertThat(CommandRun.in(folder, "init").exitCode()).isZero();

        assertThat(CommandRun.in(folder, "join", token("other")).err()).contains("already in network");
        assertThat(Enrolment.contacts(folder.resolve("state"))).isEmpty();
    }

    @Test
    void theEndpointIsSavedAmongTheOtherSettings() throws Exception {
        Path file = Files.writeString(folder.resolve("weft.toml"), "# mine\n[rules]\ndeny = [\"printer\"]\n");
        String token = token("founder");

        assertThat(CommandRun.in(folder, "join", token, "--endpoint", "203.0.113.7")
                        .exitCode())
                .isZero();
        assertThat(CommandRun.in(folder, "join", token, "--endpoint", "[2001:db8::7]:4000")
                        .exitCode())
                .isZero();

        assertThat(file).hasContent("publicEndpoint = \"[2001:db8::7]:4000\"\n# mine\n[rules]\ndeny = [\"printer\"]\n");
    }

    private String token(String name) throws Exception {
        Path state = folder.resolve(name);
        Enrolment.found(state, name, Ipv4Range.DEFAULT);
        NodePlaneConfig loopback = NodePlaneConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (NodePlane plane = NodePlane.open(state, loopback)) {
            plane.start(new LocalFacts(name, plane.wireguardPublicKey(), List.of(), List.of(), List.of()));
            return plane.invite(new InviteRequest(Duration.ofHours(1), 1, false))
                    .get(10, TimeUnit.SECONDS);
        }
    }
}
