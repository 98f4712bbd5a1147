package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Runs the commands of a page of the manual, so that the page shows none that does not work. */
final class HowTo {
    private final LivingNetwork network;
    private final Set<String> shown = new LinkedHashSet<>();
    private final Set<String> run = new HashSet<>();

    HowTo(LivingNetwork network, String page) throws IOException {
        this.network = network;
        boolean isCode = false;
        for (String line : Files.readAllLines(Path.of("../docs/3-how-to", page))) {
            isCode ^= line.startsWith("```");
            if (isCode && line.startsWith("weft ")) {
                shown.add(line.replaceFirst("\\s+#.*", ""));
            }
        }
    }

    /** Runs a command of the page in the node's {@code /run}, and returns all that it prints. */
    String run(int node, String command) {
        assertThat(shown).contains(command);
        run.add(command);
        LabTool.Outcome outcome = network.lab.attempt(node, List.of("sh", "-c", "cd /run && " + command));
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        return outcome.errors() + outcome.output();
    }

    void assertAllRun() {
        assertThat(run).containsAll(shown);
    }
}
