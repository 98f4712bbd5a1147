package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine that has left its network founds another. */
class AnotherNetworkTest {
    private final Path folder;

    AnotherNetworkTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void stateOfTheFormerNetworkIsPutAside() throws Exception {
        assertThat(CommandRun.in(folder, "init", "--network", "first").exitCode())
                .isZero();
        assertThat(CommandRun.in(folder, "init").err()).contains("already");
        NodePlaneConfig loopback = NodePlaneConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (NodePlane plane = NodePlane.open(folder.resolve("state"), loopback)) {
            plane.start(new LocalFacts("node1", plane.wireguardPublicKey(), List.of(), List.of(), List.of()));
            plane.leave().get(10, TimeUnit.SECONDS);
        }

        CommandRun second = CommandRun.in(folder, "init", "--network", "second");

        assertThat(second.exitCode()).as(second.err()).isZero();
        assertThat(second.out()).contains("Founded network second", "put aside", ".state.old");
        assertThat(folder.resolve(".state.old/keys/identity.key")).exists();
    }

    @Test
    void networkIsNamedAfterItsInstance() {
        CommandRun run = CommandRun.in(
                folder,
                "--instance",
                "lab",
                "init",
                "--state",
                folder.resolve("state").toString());

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("Founded network lab (", "weft --instance lab --state ");
    }
}
