package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.InstallHint;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real agent that cannot work says why and what to do, and changes nothing. */
@WithLab(nodes = 1, start = TestLab.Start.HOSTS)
class RefusedStartLabTest {

    @FromLab
    private static Lab lab;

    @BeforeAll
    static void makeHost() {
        assertThat(inNode("weft", "init").exitCode()).isZero();
    }

    @Test
    void agentRefusesToStartWithoutNetAdmin() {
        LabTool.Outcome outcome = inNode("setpriv", "--bounding-set", "-net_admin", "weft", "agent");
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.errors()).contains("CAP_NET_ADMIN").contains("sudo");
        assertNothingHasChanged();
    }

    @Test
    void agentRefusesToStartWithoutWg(@TempDir Path programs) throws IOException {
        for (Path folder : List.of(Path.of("/usr/bin"), Path.of("/usr/sbin"), Path.of("/bin"), Path.of("/sbin"))) {
            linkAllButWg(folder, programs);
        }
        LabTool.Outcome outcome = inNode(
                "env",
                "PATH=" + programs,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "WEFT_JAVA=" + System.getProperty("java.home") + "/bin/java",
                Launcher.find().program().toString(),
                "agent");
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.errors()).contains("wg is not installed").contains(InstallHint.of("wg"));
        assertNothingHasChanged();
    }

    @Test
    void agentRefusesAKeyFileThatOthersMayRead() {
        assertThat(inNode("chmod", "644", "/var/lib/weft/weft/keys/identity.key")
                        .exitCode())
                .isZero();
        try {
            LabTool.Outcome outcome = inNode("weft", "agent");
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.errors()).contains("identity.key").contains("chmod 600");
            assertNothingHasChanged();
        } finally {
            inNode("chmod", "600", "/var/lib/weft/weft/keys/identity.key");
        }
    }

    private static void linkAllButWg(Path folder, Path programs) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Path link = programs.resolve(file.getFileName().toString());
                if (!link.endsWith("wg") && !Files.exists(link, java.nio.file.LinkOption.NOFOLLOW_LINKS)) {
                    Files.createSymbolicLink(link, file);
                }
            }
        }
    }

    private static void assertNothingHasChanged() {
        assertThat(inNode("ip", "link", "show", "wg0").exitCode()).isNotZero();
        assertThat(inNode("test", "-e", "/run/weft/weft.sock").exitCode()).isNotZero();
    }

    private static LabTool.Outcome inNode(String... command) {
        return LabTool.attempt(lab.inNode(1, new ArrayList<>(List.of(command))), "", lab.environment());
    }
}
