package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LogTail;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition. On timeout, the failure message includes the tail of the node's agent log. */
final class LabWait {
    static final Duration SOON = Duration.ofSeconds(30);

    private LabWait() {}

    static void await(Lab lab, int node, String what, BooleanSupplier condition) {
        assertThat(Deadline.of(SOON).eventually(condition))
                .as(() -> what + "\n"
                        + LogTail.of(lab.folder().node("node" + node).agentLog()))
                .isTrue();
    }
}
