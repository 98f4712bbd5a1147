package dev.weft.lab;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/** A chat daemon that is about to be killed. Its process is looked up in advance so that the kill is immediate. */
record ChatVictim(int node, ProcessMark process) {
    private static final Duration END_LIMIT = Duration.ofSeconds(10);
    private static final long NAP_NANOS = 50_000;

    static ChatVictim of(Lab lab, int node) {
        return new ChatVictim(node, Objects.requireNonNull(lab.node(node).chat()));
    }

    /** Sends SIGKILL after {@code nanos} nanoseconds and waits for the process to exit. */
    void killAfter(long nanos) {
        long from = System.nanoTime();
        while (System.nanoTime() - from < nanos) {
            LockSupport.parkNanos(Math.min(NAP_NANOS, nanos));
        }
        ProcessTable.end(process, true);
        if (!Deadline.of(END_LIMIT).until(() -> !ProcessTable.runs(process))) {
            throw new AssertionError("the chat of node" + node + " outlives SIGKILL");
        }
    }
}
