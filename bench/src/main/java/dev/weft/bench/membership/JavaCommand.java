package dev.weft.bench.membership;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How the bench starts the Javas of its nodes; to be followed by a {@link BenchHost}'s arguments. */
final class JavaCommand {
    /** So much that the collector, which stops all nodes together, seldom has to run. */
    private static final int MEBIBYTES_A_NODE = 24;

    private JavaCommand() {}

    /** As an agent is started: small. */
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

    /** All get what the bench itself was given: the flags of an agent. */
    private static List<String> command(String... options) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), BenchHost.class.getName()));
        return command;
    }
}
