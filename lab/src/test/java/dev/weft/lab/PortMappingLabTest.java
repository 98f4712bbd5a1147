package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.LogTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three machines behind symmetric NATs, with no setting and no public member. Only the founder's router maps ports. */
@Tag("lab")
class PortMappingLabTest {
    private static final int HOME = 1;
    private static final int LAPTOP = 2;
    private static final int OFFICE = 3;
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final LabFolder folder = TestLabs.folder("mapping");
    private final Lab lab = LabUp.bareHosts(folder, OFFICE, line -> {});
    private final Mesh mesh = new Mesh(lab);

    @TempDir
    private Path scratch;

    @AfterEach
    void down() {
        LabDown.run(folder);
    }

    @Test
    void aHomeServerIsReachedThroughItsMappingAndRelaysByDefault() throws IOException {
        Stream.of(HOME, LAPTOP, OFFICE).forEach(node -> lab.connect(node, Uplink.SYMMETRIC));
        Miniupnpd home = new Miniupnpd(lab, HOME, scratch);
        String outside = home.goPublic();
        home.restart("enable_upnp=yes", "secure_mode=yes");
        Miniupnpd office = new Miniupnpd(lab, OFFICE, scratch);
        office.goPublic();
        office.restart("enable_natpmp=yes");
        decline(OFFICE, "portMapping");
        weft(HOME, "init");
        lab.start(List.of(HOME));
        await(() -> mesh.member(HOME, HOME).stream()
                .flatMap(self -> self.endpoints().stream())
                .anyMatch(endpoint -> endpoint.startsWith(outside + ":")));

        LabTool.Outcome invite = weft(HOME, "invite", "--uses", "2");
        assertThat(invite.errors()).doesNotContain("local network");
        weft(LAPTOP, "join", invite.output().strip());
        weft(OFFICE, "join", invite.output().strip());
        lab.start(List.of(LAPTOP, OFFICE));

        await(() -> mesh.pings(LAPTOP, HOME) && mesh.pings(LAPTOP, OFFICE));
        await(() -> weft(LAPTOP, "members").output().contains("relayed (node1)"));
        await(() -> lab.attempt(HOME, List.of("weft", "doctor"))
                .output()
                .replaceAll("\\s+", " ")
                .contains("by UPnP, and a peer has got through"));
        assertThat(weft(HOME, "status").output()).contains("[relays-by-default]");
        assertThat(office.forwards()).as("its router is not asked").isEmpty();

        assertThat(home.forwards()).hasSize(2);
        weft(HOME, "down");
        assertThat(home.forwards()).isEmpty();
    }

    @Test
    void aRouterThatCallsALeaseAnInvalidArgumentGetsPermanentMappings() throws IOException {
        lab.connect(HOME, Uplink.SYMMETRIC);
        Miniupnpd home = new Miniupnpd(lab, HOME, scratch);
        home.goPublic();
        Process front = home.restartRefusingLeases();
        try {
            weft(HOME, "init");
            lab.start(List.of(HOME));
            LabWait.await(
                    lab, HOME, "both ports are forwarded", () -> home.forwards().size() == 2);

            weft(HOME, "down");
            assertThat(home.forwards()).isEmpty();
        } finally {
            front.destroy();
            home.stop();
        }
    }

    private void decline(int node, String key) throws IOException {
        Files.writeString(folder.node("node" + node).config().resolve("weft.toml"), key + " = false\n");
    }

    private LabTool.Outcome weft(int node, String... arguments) {
        List<String> command = new ArrayList<>(List.of("weft"));
        command.addAll(List.of(arguments));
        LabTool.Outcome outcome = lab.attempt(node, command);
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome;
    }

    private void await(BooleanSupplier condition) {
        assertThat(Deadline.of(LIMIT).eventually(condition))
                .as(() -> lab.state().nodes().stream()
                        .map(node -> "\n== " + node.name() + "\n"
                                + LogTail.of(folder.node(node.name()).agentLog()))
                        .collect(Collectors.joining()))
                .isTrue();
    }
}
