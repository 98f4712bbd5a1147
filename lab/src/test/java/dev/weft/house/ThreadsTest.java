package dev.weft.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table on {@code AgentLauncher} names the threads that an agent can have, and no others. */
class ThreadsTest {
    private static final Path LAUNCHER = Path.of("../agent/src/main/java/dev/weft/agent/daemon/AgentLauncher.java");
    private static final Pattern ROW = Pattern.compile("^ \\* ([a-z0-9, -]+?) {2,}\\S", Pattern.MULTILINE);
    private static final Pattern MADE = Pattern.compile(
            "(?:\\.(?:worker|pool|threads|start|startLasting|onSignal|setName)\\(\\s*|new Thread\\([\\w:]+, )\"([a-z0-9-]+)\"");

    /** Commands and the coordinator's server are other processes. */
    private static final Pattern ELSEWHERE = Pattern.compile("/(cli|doctor|coordinator/service|embedded)/");

    @Test
    void theLauncherNamesEveryThread() throws IOException {
        Set<String> made = new TreeSet<>(Set.of("main"));
        for (String module : List.of("agent", "controlplane")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (!ELSEWHERE.matcher(file.toString()).find()) {
                        MADE.matcher(Files.readString(file)).results().forEach(name -> made.add(name.group(1)));
                    }
                }
            }
        }
        assertThat(ROW.matcher(Files.readString(LAUNCHER))
                        .results()
                        .flatMap(row -> Stream.of(row.group(1).split(", ", -1))))
                .containsExactlyInAnyOrderElementsOf(made);
    }
}
