package dev.weft.bench.fleet;

import dev.weft.lab.Lab;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.ProcessMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Delays a lab's links with VDE's wirefilter, which also works where the kernel has no netem. */
final class DelayedLinks {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private DelayedLinks() {}

    /** Delays each direction of each node's link, and drops packets on it. A round trip crosses four such links. */
    static void lay(Lab lab, int delayMillis, int jitterMillis, int lossPercent) {
        LabState state = lab.state();
        ProcessMark bridge = Objects.requireNonNull(state.switchHost());
        Path log = lab.folder().path().resolve("cables.log");
        for (LabState.Node node : state.nodes()) {
            int number = node.number();
            LabTool.run(Namespaces.inNetwork(bridge, List.of("ip", "-batch", "-")), """
                    tuntap add dev near%1$d mode tap
                    tuntap add dev far%1$d mode tap
                    link add cable%1$d type bridge stp_state 0 mcast_snooping 0
                    link set p%1$d master cable%1$d
                    link set near%1$d master cable%1$d up
                    link set far%1$d master br0 up
                    link set cable%1$d up
                    """.formatted(number));
            Path socket = lab.folder().path().resolve("cable" + number);
            start(lab, log, "vde_switch", "--hub", "--tap", "near" + number, "--sock", socket.toString());
            if (!Deadline.of(LIMIT).until(() -> Files.exists(socket.resolve("ctl")))) {
                throw new LabException("vde_switch does not start: " + LogTail.of(log));
            }
            start(
                    lab,
                    log,
                    "wirefilter",
                    "-v",
                    socket + ":tap://far" + number,
                    "-d",
                    delayMillis + "+" + jitterMillis,
                    "-l",
                    Integer.toString(lossPercent));
        }
    }

    /** VDE's programs end with their input, so they get a pipe, which stays open as long as the bench runs. */
    private static void start(Lab lab, Path log, String... command) {
        ProcessMark bridge = Objects.requireNonNull(lab.state().switchHost());
        ProcessBuilder builder = new ProcessBuilder(Namespaces.inNetwork(bridge, List.of(command)))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(lab.environment());
        try {
            builder.start();
        } catch (IOException e) {
            throw new LabException("cannot start " + command[0], e);
        }
    }
}
