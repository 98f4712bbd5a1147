package dev.weft.bench.membership;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The JVM command lines for the bench's nodes. Callers append the {@link BenchHost} arguments. */
final class JavaCommand {
    /** Large enough that garbage collection, which pauses all nodes at once, is rare. */
    private static final int MEBIBYTES_A_NODE = 24;

    private JavaCommand() {}

    /** Uses a small heap, as an agent does. */
    static List<String> ofOne() {
        return command("-Xmx64m");
    }

    static List<String> ofMany(int nodes) {
        int heap = MEBIBYTES_A_NODE * nodes;
        return command(
                "-Xms" + heap + "m",
                "-Xmx" + heap + "m",
                "-Xmn" + heap / 2 + "m",
                "-XX:SurvivorRatio=8",
                "-XX:+AlwaysPreTouch");
    }

    /** Passes on the bench's own JVM flags, which are those of an agent. */
    private static List<String> command(String... options) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), BenchHost.class.getName()));
        return command;
    }
}
