package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A machine whose disk, clock and settings are as its owner left them. */
@WithLab(nodes = 2)
class OwnMachineLabTest {
    /** Where programs put such files by themselves, and where the lab has them put theirs. */
    private static final List<String> TEMPORARY = List.of("/tmp", "/run/tmp");

    private static final List<Integer> BOTH = List.of(1, 2);

    @FromLab
    private static Lab lab;

    @FromLab
    private static Mesh mesh;

    /**
     * Programs may not run from /tmp, where libraries like to unpack their native code. The clock was ahead when
     * somebody else last began to write the hosts file. And the interface has another name in the settings than before.
     */
    @Test
    void agentRecoversAfterItsMachineWasReconfigured() throws IOException {
        lab.end(List.of(2), false);
        forbidProgramsInTemporaryFolders();
        List<String> temporaryFiles = temporaryFiles();
        run("sed", "-i", "/weft/d", "/etc/hosts");
        run("touch", "-d", "+3 years", "/etc/.hosts.weft");
        Path settings = lab.folder().node("node2").config().resolve("weft.toml");
        Files.writeString(settings, "interface = \"mesh7\"\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);

        lab.start(List.of(2));

        LabWait.await(lab, 2, "both are alive", () -> mesh.allAlive(BOTH) && mesh.sameView(BOTH));
        LabWait.await(lab, 2, "the name of node1 works", () -> isDone("ping", "-c1", "-W1", "node1.weft"));
        assertThat(isDone("ip", "link", "show", "mesh7")).isTrue();
        LabWait.await(lab, 2, "the former interface is gone", () -> !isDone("ip", "link", "show", "wg0"));
        assertThat(temporaryFiles()).isEqualTo(temporaryFiles);
        assertThat(Files.readString(lab.folder().node("node2").agentLog())).doesNotContain("UnsatisfiedLinkError");
    }

    /** The clone, which holds the agent's program, may itself be under /tmp: it is mounted again where it was. */
    private static void forbidProgramsInTemporaryFolders() throws IOException {
        String clone = Path.of("..").toRealPath().toString();
        run("mkdir", "/run/clone");
        run("mount", "--rbind", clone, "/run/clone");
        for (String folder : TEMPORARY) {
            run("mount", "-t", "tmpfs", "-o", "noexec,mode=1777", "weft-lab", folder);
        }
        run("mkdir", "-p", clone);
        run("mount", "--rbind", "/run/clone", clone);
    }

    private static List<String> temporaryFiles() {
        return TEMPORARY.stream()
                .map(folder -> lab.attempt(2, List.of("ls", "-A", folder)).output())
                .toList();
    }

    private static boolean isDone(String... command) {
        return lab.attempt(2, List.of(command)).exitCode() == 0;
    }

    private static void run(String... command) {
        LabTool.Outcome outcome = lab.attempt(2, List.of(command));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
    }
}
