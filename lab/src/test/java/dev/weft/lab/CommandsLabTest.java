package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import java.io.BufferedReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two machines get into one network and out of it as a person would do it: by commands alone. */
@WithLab(nodes = 2, start = TestLab.Start.HOSTS)
class CommandsLabTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final List<Integer> BOTH = List.of(1, 2);

    @FromLab
    private static Lab lab;

    @Test
    void initInviteJoinDownAndLeaveWorkEndToEnd() {
        Mesh mesh = new Mesh(lab);
        weft(1, "", "init", "--network", "office");
        lab.start(List.of(1));
        String token = weft(1, "", "invite").output().strip();
        weft(2, token + "\n", "join", "-");
        lab.start(List.of(2));

        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(BOTH))).isTrue();
        assertThat(mesh.pingAllPairs(BOTH, LIMIT)).hasSize(4).allMatch(Mesh.Ping::answered);
        assertThat(weft(2, "", "members").output()).contains("node1").contains("alive");
        assertThat(weft(2, "", "plan", "--json").output()).contains("\"steps\" : [ ]");

        lab.end(List.of(2), true);
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.status(1, 2).equals("dead")))
                .isTrue();
        assertThat(weft(1, "", "explain", "node2").output())
                .contains(
                        "node1 pinged it, and ",
                        "node1 could not reach it (",
                        "node1 declared it dead, based on",
                        "node2 is dead");
        lab.start(List.of(2));
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.allAlive(BOTH))).isTrue();
        String returned = weft(1, "", "explain", "node2").output();
        assertThat(returned).contains("node1 declared it dead, based on", "it came back online");
        Figures.report(returned);

        weft(2, "", "down");
        assertThat(interfaceIsThere(2)).isFalse();
        assertThat(Deadline.of(LIMIT).eventually(() -> !lab.agents().runs(lab.node(2))))
                .isTrue();
        lab.start(List.of(2));
        assertThat(mesh.pingAllPairs(BOTH, LIMIT)).allMatch(Mesh.Ping::answered);

        weft(2, "", "leave", "--yes");
        assertThat(Deadline.of(LIMIT).eventually(() -> mesh.status(1, 2).equals("left")))
                .isTrue();
        assertThat(interfaceIsThere(2)).isFalse();
        assertThat(Deadline.of(LIMIT).eventually(() -> !lab.agents().runs(lab.node(2))))
                .isTrue();
        assertThat(weft(2, "", "down").output()).contains("There is no wg0");
        LabTool.Outcome asked = lab.attempt(2, List.of("weft", "status"));
        assertThat(asked.exitCode()).isEqualTo(1);
        assertThat(asked.errors())
                .containsPattern("left network office \\([a-z2-7]{26}\\) for good at 20[0-9T:-]+Z")
                .containsSubsequence("For a new token", "weft invite", "weft join");
    }

    @Test
    void commandInANodeInheritsNoFilesOrBlockedSignals() {
        LabTool.Outcome outcome = LabTool.attempt(
                List.of(
                        Launcher.find().program().toString(),
                        "lab",
                        "exec",
                        "--name",
                        lab.folder().name(),
                        "node1",
                        "--",
                        "bash",
                        "-c",
                        "grep SigBlk /proc/self/status; for file in /proc/$$/fd/*; do readlink $file; done"),
                "");
        assertThat(outcome.output().lines())
                .as(outcome.toString())
                .filteredOn(line -> !line.startsWith("pipe:"))
                .containsExactly("SigBlk:\t0000000000000000");
    }

    @Test
    @Timeout(30)
    void ctrlCReachesTheCommandRunningInANode() throws Exception {
        // The shell waits for a program that runs for certain: it may miss a Ctrl-C between two. 'exec': 'script' runs
        // the command by $SHELL or else by sh, and a dash in between ends with 130 itself. And whoever is started in
        // the background is often started deaf to Ctrl-C.
        String command = "exec env --default-signal=INT '%s' lab exec --name %s node1 -- bash -c"
                + " 'trap \"echo caught; exit 7\" INT; read -r line; sh -c \"echo then $line; exec sleep 60\"; exit 1'";
        Process terminal = new ProcessBuilder(
                        "script",
                        "--quiet",
                        "--return",
                        "--command",
                        command.formatted(
                                Launcher.find().program(), lab.folder().name()),
                        "/dev/null")
                .redirectErrorStream(true)
                .start();
        // Otherwise a reader would wait forever.
        CompletableFuture.delayedExecutor(LIMIT.toSeconds(), TimeUnit.SECONDS).execute(terminal::destroyForcibly);
        try (BufferedReader screen = terminal.inputReader(StandardCharsets.UTF_8)) {
            Writer keys = terminal.outputWriter(StandardCharsets.UTF_8);
            keys.append("typed\n").flush();
            assertThat(lineWith("then typed", screen)).isTrue();
            keys.append("\u0003").flush();
            assertThat(lineWith("caught", screen)).isTrue();
            assertThat(terminal.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(terminal.exitValue()).isEqualTo(7);
        } finally {
            terminal.destroyForcibly();
        }
    }

    /** Reads up to the line that has this text; false when the terminal is closed before. */
    private static boolean lineWith(String text, BufferedReader screen) {
        return screen.lines().anyMatch(line -> line.contains(text));
    }

    private static boolean interfaceIsThere(int node) {
        return lab.attempt(node, List.of("ip", "link", "show", "wg0")).exitCode() == 0;
    }

    private static LabTool.Outcome weft(int node, String input, String... arguments) {
        List<String> command = new java.util.ArrayList<>(List.of("weft"));
        command.addAll(List.of(arguments));
        LabTool.Outcome outcome = LabTool.attempt(lab.inNode(node, command), input, lab.environment());
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome.errors()).isZero();
        return outcome;
    }
}
