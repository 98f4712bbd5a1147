package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.util.List;

/** A program in a node that a test kills and restarts. It writes to the host's log, and ends with the lab. */
final class NodeDaemon {
    private final Lab lab;
    private final int node;
    private final List<String> command;
    private ProcessMark process;

    /** Starts it. */
    NodeDaemon(Lab lab, int node, List<String> command) {
        this.lab = lab;
        this.node = node;
        this.command = command;
        start();
    }

    void start() {
        process = LabTool.background(
                lab.inNode(node, command),
                lab.environment(),
                lab.folder().node("node" + node).hostLog());
    }

    void kill() {
        ProcessTable.end(process, true);
        assertThat(Deadline.of(LabWait.SOON).until(() -> !ProcessTable.runs(process)))
                .isTrue();
    }

    void signal(String name) {
        LabTool.run(List.of("kill", "-" + name, Long.toString(process.pid())), "");
    }
}
